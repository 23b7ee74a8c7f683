# Sourced by test.sh: what each tier builds and runs, and what runs beside what. A test with the trait Area belongs to that area, and any
# other to the quick tier.
# shellcheck disable=SC2034,SC2153,SC2154 # test.sh, programs.sh and suites.sh have the other variables.

readonly SOLUTION=PaxosOperator.sln
readonly COMPILER=paxos-$$-tests
readonly WITHOUT_AREA='Area!=slow&Area!=node&Area!=kubernetes'
# The slow tests of these suites have servers and timeouts, so only work of a low priority may run beside them.
readonly SLOW_WITH_SERVERS=(Paxos.Node.Tests Paxos.Swarm.Tests)
# For what only computes: one collection for each 128 MiB. Nodes read these variables too, and must be tested without them.
readonly FEW_COLLECTIONS=(DOTNET_gcConcurrent=0 DOTNET_GCgen0size=8000000)

has_tier() {
  [[ " ${tiers[*]} " == *" $1 "* ]]
}

has_area() {
  local area
  for area in "${AREAS[@]}"; do
    ! has_tier "$area" || return 0
  done
  return 1
}

is_long() {
  [[ ${PAXOS_LONG_TESTS:-} == 1 ]]
}

# A long run is there to find all that it can. Any other ends after the first tier that fails.
goes_on() {
  [[ $failed -eq 0 ]] || is_long
}

# The gate always has the same seeds, so that it fails only for the change under test.
choose_seed() {
  if is_long; then
    [[ -z $continues || ! -s $RESULTS/seed ]] || : "${PAXOS_SEED:=$(< "$RESULTS/seed")}"
    export PAXOS_SEED=${PAXOS_SEED:-$((1 + (RANDOM * 32768 + RANDOM) % 999999999))}
    echo "$PAXOS_SEED" > "$RESULTS/seed"
    say "PAXOS_SEED=$PAXOS_SEED repeats the seeds of this run."
  fi
  : "${PAXOS_SEED:=1}"
}

# Uncommitted changes count, so that the parts of a continued run have all tested the same.
take_fingerprint() {
  local sources
  if git ls-files --error-unmatch test.sh > /dev/null 2>&1; then
    sources=$(git ls-files -z --cached --others --exclude-standard | sort -z | xargs -0 sha256sum 2> /dev/null | sha256sum)
    fingerprint="${sources%% *} seed=$PAXOS_SEED long=${PAXOS_LONG_TESTS:-} strict=${PAXOS_STRICT:-}"
  fi
  if [[ -n $continues ]] && ! { [[ -n $fingerprint ]] && grep -qsxF "0 $fingerprint" "$RESULTS"/*.status; }; then
    say "No suite has passed in this git checkout with the same sources and options, so all of them run."
  fi
}

# Prints the solution, or a filter of it with the projects that the areas run.
projects_to_build() {
  local names=() filter=artifacts/areas.slnf
  if has_tier quick || has_tier slow; then
    echo "$SOLUTION"
    return
  fi
  ! has_tier node || names+=(Node.Tests Operator.Tests Simulator.Tests Chaos)
  ! has_tier etcd || names+=(Etcd.Tests)
  ! has_tier kubernetes || names+=(Operator.Tests Operator.Runtime.Tests Operator.EndToEnd.Tests)
  ! { has_tier swarm || has_tier packages; } || names+=(Bench)
  ! has_tier packages || names+=(ControlPlane)
  printf '{"solution": {"path": "../%s", "projects": [%s]}}\n' "$SOLUTION" \
    "$(printf '%s\n' "${names[@]}" | sed 's|.*|"tests/Paxos.&/Paxos.&.csproj"|' | paste -sd ,)" > "$filter"
  echo "$filter"
}

compile() {
  bounded 1200 "$DOTNET" build "$@" --configuration Release --nologo -v quiet \
    -p:UseSharedCompilation=true "-p:SharedCompilationId=$COMPILER"
}

# The areas test the programs as they are shipped. Their build leaves a core idle much of the time, so the tests' own build runs beside it,
# and then all that only computes.
build() {
  local programs status projects
  local -x "${FEW_COLLECTIONS[@]}"
  projects=$(projects_to_build)
  say "Restoring"
  bounded 600 "$DOTNET" restore "$projects" --locked-mode -v quiet || return 1
  say "Building"
  { ! has_area || build_programs "$PWD"; } &
  programs=$!
  compile "$projects" --no-restore && { ! has_tier node || compile tests/Paxos.Simulator.Planted -p:RestoreLockedMode=true; }
  status=$?
  end_compiler "$COMPILER"
  [[ $status -ne 0 ]] || has_tier quick || start_computing
  wait "$programs" && [[ $status -eq 0 ]]
}

# Starts an xunit suite. One in which no test ends for ten minutes is ended, and the running tests are named.
# Arguments: the tier, the project, a filter if it has tests of other tiers, and further options of 'dotnet test'.
start_tests() {
  local name=$1-$2
  start "$name" "$DOTNET" test "$(assembly_of "$2")" --nologo ${3:+--filter "$3"} --logger 'console;verbosity=quiet' \
    --blame-hang-timeout "${hang_timeout:-10m}" --blame-hang-dump-type none \
    --logger "trx;LogFileName=$name.trx" --results-directory "$RESULTS/$name" "${@:4}"
}

run_tests() {
  start_tests "$@"
  finish "$1-$2"
}

assembly_of() {
  echo "tests/$1/bin/Release/net10.0/$1.dll"
}

# Each preset of the simulator has its share of a round. Arguments: how many rounds to run, how many to skip, and the tier.
start_seeds() {
  local preset first=$((1 + (PAXOS_SEED - 1) % 900000))
  for preset in faults:10 changes:10 users:4 views:2 quotas:2 values:4 slow:4 leases:4 archive:8 watches:16 flow:8 distance:16 \
    replicas:16 mixed:10 gray:16 thin:2 health:8; do
    start "$3-simulator-${preset%:*}" "$DOTNET" "$(assembly_of Paxos.Simulator)" \
      --preset "${preset%:*}" --seeds $(($1 * ${preset#*:})) --first-seed $((first + $2 * ${preset#*:}))
  done
}

# Arguments: the suite's name, and options.
run_chaos() {
  run "$1" "$DOTNET" "$(assembly_of Paxos.Chaos)" --seed "$PAXOS_SEED" "${@:2}"
}

# The suites that are started next run at a low priority, one after another. Argument: the name of their queue.
queue_in() {
  queue=$1
  priority=(nice -n 19 env "${FEW_COLLECTIONS[@]}")
}

leave_queue() {
  queue=
  priority=()
}

# Suites with servers mostly wait for timers, so those that only compute run beside them. Two queues leave no core idle.
test_quick() {
  local name
  queue_in first
  for name in Operator Protocol Linearizability; do
    start_tests quick "Paxos.$name.Tests" "$WITHOUT_AREA"
  done
  queue_in second
  start_tests quick Paxos.Simulator.Tests "$WITHOUT_AREA"
  start_seeds 1 0 quick
  leave_queue
  run_chaos quick-chaos --duration 15s --topology combined --signals-only
  for name in Node Parsers Swarm Operator.Runtime; do
    run_tests quick "Paxos.$name.Tests" "$WITHOUT_AREA"
  done
  finish_all
}

# A long run has limits on durations, so what it tests next needs the machine to itself.
wait_if_long() {
  ! is_long || finish_all
}

# A test that had to wait for this build could be taken for hung. Argument: which build; see released-node.sh.
start_last_release() {
  local version
  version=$(basename --multiple tests/Paxos.Node.Tests/Released/*/ | sort --version-sort | tail -n 1)
  start "last-release-$1" sh -c "tests/Shared/released-node.sh $version $1 && echo '1 passed, 0 failed'"
}

suites_with_slow_tests() {
  grep -rlF --include '*.cs' 'Trait("Area", "slow")' tests/*.Tests | cut -d / -f 2 | sort -u
}

# Whatever the areas have to compile or simulate takes the time that real nodes leave idle.
start_computing() {
  local name seeds=2
  ! is_long || seeds=300
  priority=(env "${FEW_COLLECTIONS[@]}")
  idle_priority=true
  ! has_tier packages || start packaging tests/packages/prepare.sh
  ! has_tier node || start_last_release node
  ! { has_tier kubernetes && is_long; } || start_last_release native
  ! { has_tier kubernetes && is_long; } || start_last_release operator
  idle_priority=
  queue_in first
  if has_tier slow; then
    start released-api tests/api/check.sh
    for name in $(suites_with_slow_tests); do
      [[ " ${SLOW_WITH_SERVERS[*]} " == *" $name "* ]] || start_tests slow "$name" Area=slow
    done
  fi
  ! has_tier etcd || start sample-linters tests/samples/lint.sh
  if has_tier node; then
    start models tests/models/check.sh
    start_seeds "$seeds" 1 node
    start mutations "$DOTNET" "$(assembly_of Paxos.Simulator.Planted)" --mutations --known-seeds tests/Paxos.Simulator/Caught.txt
    start_tests node Paxos.Simulator.Tests Area=node
  fi
  leave_queue
}

test_slow_with_servers() {
  local name
  for name in "${SLOW_WITH_SERVERS[@]}"; do
    run_tests slow "$name" Area=slow
  done
}

test_node() {
  # A container that starts meanwhile would keep a copy of each disk that the tests have mounted.
  priority=(unshare --mount --propagation private)
  run_tests node Paxos.Node.Tests Area=node
  run_tests node Paxos.Operator.Tests Area=node
  run_chaos chaos-apart --duration 30s --topology apart
  run_chaos chaos-workers --duration 30s --topology combined --no-cache --workers 16
  if is_long; then
    run_chaos chaos-long --duration 4m
    run_chaos chaos-long-workers --duration 2m --workers 16
    run chaos-planted-bugs "$DOTNET" "$(assembly_of Paxos.Chaos)" --planted-bugs
  fi
  priority=()
}

test_node_and_swarm() {
  ! has_tier swarm || start swarm-engine tests/swarm/engine.sh
  wait_if_long
  ! has_tier node || test_node
  if has_tier swarm && is_long; then
    run swarm-acceptors tests/swarm/acceptors.sh
    run swarm-archive tests/swarm/archive.sh
    run swarm-combined tests/swarm/combined.sh
    run swarm-hosts tests/swarm/hosts.sh
    run swarm-tls tests/swarm/tls.sh
  fi
}

test_etcd_and_kubernetes() {
  if has_tier kubernetes; then
    queue=first
    start alerts tests/applications/alerts.sh
    start control-plane tests/applications/control-plane.sh
    start_tests kubernetes Paxos.Operator.Tests Area=kubernetes
    start_tests kubernetes Paxos.Operator.Runtime.Tests Area=kubernetes
    leave_queue
  fi
  wait_if_long
  if has_tier etcd; then
    start patroni tests/applications/patroni.sh
    start_tests etcd Paxos.Etcd.Tests 'Suite!=owner'
    wait_if_long
    # Its long test takes an hour.
    hang_timeout=100m start_tests owner Paxos.Etcd.Tests Suite=owner
    wait_if_long
    queue=first
    start manual tests/applications/manual.sh
    start etcd-recovery tests/applications/etcd-recovery.sh
    leave_queue
  fi
}

# Tests that lose hosts run one at a time and mostly wait, so they get their own Kubernetes beside the others'.
test_end_to_end() {
  local options=()
  # A long run enforces limits on durations, which four clusters at once miss on few cores.
  if is_long && (($(nproc) < 8)); then
    options=(-- "xUnit.MaxParallelThreads=$((($(nproc) + 1) / 2))")
  fi
  # Nothing can be built on the hosts, which have no route out.
  build_program "$PWD" paxos-operator > /dev/null || fail_suite "the operator's build"
  run hosts tests/hosts/check.sh
  priority=(tests/hosts/hosts.sh run)
  start_tests exclusive Paxos.Operator.EndToEnd.Tests Hosts=exclusive
  wait_if_long
  # With != in place of !~, the runner would also leave out the tests that lack the trait.
  run_tests kubernetes Paxos.Operator.EndToEnd.Tests 'Hosts!~exclusive&Hosts!~ipv6' "${options[@]}"
  priority+=(--ipv6 --hosts 2)
  run_tests ipv6 Paxos.Operator.EndToEnd.Tests Hosts=ipv6
  priority=()
  finish_all
}

# One after the other: the pods of several clusters take both cores, and the packages' checks expect a status that is current.
test_pods_and_packages() {
  ! has_tier kubernetes || test_end_to_end
  if has_tier packages && goes_on; then
    run packages tests/packages/packages.sh
    ! is_long || run packages-on-hosts tests/packages/on-hosts.sh
    ! is_long || run operator-image tests/operator/image.sh
    ! is_long || run oldest-sdk tests/packages/oldest-sdk.sh
  fi
}

# Real nodes mostly wait, so the areas run in pairs that share no fixed port and no Docker engine.
test_areas() {
  build_programs "$PWD"
  export NODE_UNDER_TEST=$PROGRAMS/paxos-node/paxos-node
  ! goes_on || test_node_and_swarm
  # Only the last pair needs the packages, so they are made in the idle time of the first two.
  finish_all_but packaging
  ! goes_on || test_etcd_and_kubernetes
  finish_all
  ! goes_on || test_pods_and_packages
}

run_tiers() {
  choose_seed
  take_fingerprint
  ! has_tier text || run text tests/checks/checks.sh
  { has_tier quick || has_tier slow || has_area; } && goes_on || return 0
  [[ ${PAXOS_STRICT:-} == 1 ]] || omissions+=("The analyzers did not run. The gate runs them, and so does --strict.")
  if ! { find_dotnet && export_dotnet_root && build; }; then
    fail_suite "the build"
    return
  fi
  if has_tier quick; then
    test_quick
    goes_on || return 0
    start_computing
  fi
  ! has_tier slow || test_slow_with_servers
  ! has_area || test_areas
  finish_all
}
