#!/usr/bin/env bash
# Installs what the tests need, builds everything, runs every suite, and ends with the line "N passed, N failed".
# A suite that leaves no result counts as one failed. The exit code is 0 only when something passed and nothing failed.
# --all adds what takes too long for every change: the operator's image on a real engine, an operator that dies after each of its writes,
# etcdctl's minute of load, the longer changes of acceptors and certificates, the other processor's packages, and builds from a git URL.
set -uo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")" || exit

readonly SOLUTION=PaxosOperator.sln
readonly RESULTS=artifacts/test-results
readonly SEEDS=300
readonly CHAOS=2m
# Suites with real processes, networks and disks, which need the machine to themselves. All others only compute.
readonly PROCESS_SUITES=(Paxos.ApiServer.Tests Paxos.Etcd.Tests Paxos.Node.Tests)
# It comes after the packages, whose operator it runs.
readonly END_TO_END=Paxos.Operator.EndToEnd.Tests
# For what only computes: one collection for each 128 MiB. Nodes read these variables too, and must be tested without them.
readonly FEW_COLLECTIONS=(DOTNET_gcConcurrent=0 DOTNET_GCgen0size=8000000)

readonly scope=${1:-}
if [[ $# -gt 1 || ($# -eq 1 && $scope != --all) ]]; then
  echo "Usage: ./test.sh [--all]; it was called with '$*'." >&2
  exit 2
fi
if [[ $scope == --all ]]; then
  export PAXOS_EVERY_CRASH=1 PAXOS_LONG_TESTS=1
fi
# Compilers and tests run too briefly to gain from being compiled a third time, and no core is free for threads that spin.
export DOTNET_TieredPGO=0 DOTNET_ThreadPool_UnfairSemaphoreSpinLimit=0
source build/programs.sh
source tests/Shared/suites.sh
source tests/Shared/install.sh

# Builds the solution and, at the same time, the programs as they are shipped, which the tests start: each build alone leaves a core idle at
# times.
build() {
  local programs status
  local -x "${FEW_COLLECTIONS[@]}"
  say "Restoring"
  bounded 600 "$DOTNET" restore "$SOLUTION" --locked-mode -v quiet || return 1
  say "Building"
  build_programs "$PWD" &
  programs=$!
  bounded 900 "$DOTNET" build "$SOLUTION" --configuration Release --no-restore --nologo -v quiet
  status=$?
  wait "$programs" && build_programs "$PWD" && [[ $status -eq 0 ]] || return 1
  export NODE_UNDER_TEST=$PROGRAMS/paxos-node/paxos-node
}

# Runs xunit suites. A suite in which no test ends for ten minutes is ended, and the running tests are named.
run_tests() {
  local name
  for name in "$@"; do
    run "$name" "$DOTNET" test "tests/$name" --configuration Release --no-build --nologo -v quiet \
      --blame-hang-timeout 10m --blame-hang-dump-type none \
      --logger "trx;LogFileName=$name.trx" --results-directory "$RESULTS/$name"
  done
}

run_program() {
  local name=$1 project=$2
  shift 2
  run "$name" "$DOTNET" run --configuration Release --no-build --project "tests/$project" -- "$@"
}

computing_suites() {
  find tests -maxdepth 1 -name '*.Tests' -printf '%f\n' | sort | grep -vxF "$(printf '%s\n' "${PROCESS_SUITES[@]}" "$END_TO_END")"
}

run_all() {
  local computing
  mapfile -t computing < <(computing_suites)
  # The stack on a real engine mostly waits for its nodes, so the suites that only compute run beside it, at a lower priority.
  start swarm-engine tests/swarm/engine.sh
  # The packages are compiled in the time that the suites leave idle.
  priority=(chrt --idle 0 env "${FEW_COLLECTIONS[@]}")
  start packaging tests/packages/prepare.sh
  priority=(nice -n 19 env "${FEW_COLLECTIONS[@]}")
  run_tests "${computing[@]}"
  run_program simulator Paxos.Simulator --seeds "$SEEDS"
  run_program simulator-changes Paxos.Simulator --seeds "$SEEDS" --first-seed 1000001
  run_program simulator-users Paxos.Simulator --seeds 100 --first-seed 2000001
  run_program simulator-views Paxos.Simulator --seeds 60 --first-seed 3000001
  run_program mutations Paxos.Simulator --mutations --known-seeds tests/Paxos.Simulator/Caught.txt
  finish swarm-engine
  priority=()
  run_tests "${PROCESS_SUITES[@]}"
  finish packaging
  run_tests "$END_TO_END"
  start packages tests/packages/packages.sh
  run_program chaos Paxos.Chaos --duration "$CHAOS"
  finish packages
  if [[ $scope == --all ]]; then
    run operator-image tests/operator/image.sh
    run swarm-acceptors tests/swarm/acceptors.sh
    run swarm-hosts tests/swarm/hosts.sh
    run swarm-tls tests/swarm/tls.sh
  fi
}

: "${HOME:=$PWD/artifacts/home}"
export HOME
if ! find_dotnet; then
  fail_suite "no .NET SDK"
  report
fi
export_dotnet_root
rm -rf "$RESULTS"
mkdir -p "$RESULTS" "$HOME"
trap 'kill "${running[@]}" 2> /dev/null' EXIT
install_what_is_missing
start checks tests/checks/checks.sh
build
built=$?
finish checks
if [[ $built -eq 0 ]]; then
  run_all
else
  fail_suite "the build"
fi
report
