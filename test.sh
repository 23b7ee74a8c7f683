#!/usr/bin/env bash
# Runs the quick tests or those of some areas, and ends with the line "N passed, N failed". A suite that leaves no result counts as one
# failed. The exit code is 0 only when something passed and nothing failed.
set -uo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")" || exit

readonly USAGE='Usage: ./test.sh [--install] [--all | AREA…]
  without an area   linters, a build, the tests within one process, simulated clusters, and real nodes under kills; needs the .NET SDK
  node              real processes, disks, memory limits and networks; the web page in a browser; chaos
  etcd              the same requests and commands to a real etcd and to this store; the samples, the README and the tutorial
  kubernetes        the operator, the chart and the plugin on a real control plane
  swarm             the stack on a real Docker engine
  packages          every package, installed and used
  --all             all of these, and what takes too long for every change
  --install         installs the programs that are missing, as root on Debian or Ubuntu; so does CI=true'
readonly AREAS=(node etcd kubernetes swarm packages)
readonly RESULTS=artifacts/test-results

tiers=()
installs=${CI:-}
for word in "$@"; do
  if [[ $word == --all ]]; then
    tiers+=(quick "${AREAS[@]}")
    export PAXOS_EVERY_CRASH=1 PAXOS_LONG_TESTS=1
  elif [[ $word == --install ]]; then
    installs=true
  elif [[ $word == --help || $word == -h ]]; then
    echo "$USAGE"
    exit
  elif [[ $word != *' '* && " ${AREAS[*]} " == *" $word "* ]]; then
    tiers+=("$word")
  else
    printf "'%s' is no area and no option.\n%s\n" "$word" "$USAGE" >&2
    exit 2
  fi
done
[[ ${#tiers[@]} -gt 0 ]] || tiers=(quick)

# Compilers and tests run too briefly to gain from being compiled a third time, and no core is free for threads that spin.
export DOTNET_TieredPGO=0 DOTNET_ThreadPool_UnfairSemaphoreSpinLimit=0
source build/programs.sh
source tests/Shared/suites.sh
source tests/Shared/needs.sh
source tests/Shared/tiers.sh

: "${HOME:=$PWD/artifacts/home}"
export HOME
if ! find_dotnet; then
  fail_suite "no .NET SDK"
  report
fi
export_dotnet_root
mkdir -p "$RESULTS" "$HOME"
trap 'kill "${running[@]}" 2> /dev/null; end_compiler "$COMPILER"' EXIT
[[ -z $installs ]] || install_needs "${tiers[@]}"
check_needs "${tiers[@]}" && run_tiers
report
