#!/usr/bin/env bash
# Runs tiers of tests, and ends with the line "N passed, N failed". A suite that leaves no result counts as one failed. The exit code is 0
# only when something passed and nothing failed.
set -uo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")" || exit

readonly USAGE='Usage: ./test.sh [--install] [--strict] [--long] [--continue] [--all | TIER…]
Without a tier it runs text and quick, which need only the .NET SDK. It stops after the first tier that fails.
  text              linters, the limits of the code, and the links of the manual; builds nothing
  quick             a build, the tests within one process, simulated clusters, and real nodes under kills
  slow              the tests within one process that take seconds each; needs only the SDK
  core              what the gate runs of the tiers below: releases, processes, the API of etcd, one story on kubelets and one on Swarm
  node              real processes, disks, memory limits and networks; the web page in a browser; chaos; a rolling upgrade
  etcd              the same requests and commands to a real etcd and to this store; the samples, the README and the tutorial
  kubernetes        the operator, the chart and the plugin on a real control plane and real kubelets
  swarm             the stack on a real Docker engine
  packages          every package, installed and used
  aging             one cluster through every release, and then under faults: five minutes, or two hours with --long
  --strict          builds with the analyzers, and fails on any warning, as the gate does; so does PAXOS_STRICT=1
  --long            adds the long tests, fresh seeds and the limits on durations, and goes on after a failure; PAXOS_SEED=N repeats a run
  --all             every tier with --long
  --continue        skips the suites that have passed with the same sources and options, and keeps the seeds of the last long run
  --install         installs the programs that are missing, as root on Debian or Ubuntu; so does CI=true'
readonly AREAS=(node etcd kubernetes swarm packages aging)
readonly RESULTS=artifacts/test-results

tiers=()
installs=${CI:-}
continues=
for word in "$@"; do
  if [[ $word == --all ]]; then
    tiers+=(text quick slow "${AREAS[@]}")
    export PAXOS_LONG_TESTS=1
  elif [[ $word == --long ]]; then
    export PAXOS_LONG_TESTS=1
  elif [[ $word == --strict ]]; then
    export PAXOS_STRICT=1
  elif [[ $word == --continue ]]; then
    continues=true
  elif [[ $word == --install ]]; then
    installs=true
  elif [[ $word == --help || $word == -h ]]; then
    echo "$USAGE"
    exit
  elif [[ $word != *' '* && " text quick slow core ${AREAS[*]} " == *" $word "* ]]; then
    tiers+=("$word")
  else
    printf "'%s' is no tier and no option.\n%s\n" "$word" "$USAGE" >&2
    exit 2
  fi
done
[[ ${#tiers[@]} -gt 0 ]] || tiers=(text quick)
if [[ ! ${PAXOS_SEED:-1} =~ ^[1-9][0-9]{0,8}$ ]]; then
  echo "PAXOS_SEED must be a number from 1 to 999999999. It is '$PAXOS_SEED'." >&2
  exit 2
fi

# Compilers and tests run too briefly to gain from being compiled a third time, and no core is free for threads that spin.
export DOTNET_TieredPGO=0 DOTNET_ThreadPool_UnfairSemaphoreSpinLimit=0
source build/programs.sh
source tests/Shared/suites.sh
source tests/Shared/needs.sh
source tests/Shared/tiers.sh
source tests/Shared/areas.sh

: "${HOME:=$PWD/artifacts/home}"
export HOME
mkdir -p "$RESULTS" "$HOME"
trap end_suites EXIT
[[ -z $installs ]] || install_needs "${tiers[@]}"
check_needs "${tiers[@]}" && run_tiers
goes_on || say "A tier has failed, so no later one was started."
report
