# Sourced by test.sh: what each tier builds and runs, and what runs beside what. A test with the trait Area belongs to that area, and any
# other to the quick tier.
# shellcheck disable=SC2034,SC2153,SC2154 # tiers and RESULTS are test.sh's, PROGRAMS is programs.sh's, and priority is for suites.sh.

readonly SOLUTION=PaxosOperator.sln
readonly COMPILER=paxos-$$-tests
readonly WITHOUT_AREA='Area!=node&Area!=kubernetes'
# For what only computes: one collection for each 128 MiB. Nodes read these variables too, and must be tested without them.
readonly FEW_COLLECTIONS=(DOTNET_gcConcurrent=0 DOTNET_GCgen0size=8000000)

has_tier() {
  [[ " ${tiers[*]} " == *" $1 "* ]]
}

has_area() {
  [[ ${tiers[*]} != quick ]]
}

is_long() {
  [[ ${PAXOS_LONG_TESTS:-} == 1 ]]
}

# Prints the solution, or a filter of it with the projects that the areas run.
projects_to_build() {
  local names=() filter=artifacts/areas.slnf
  if has_tier quick; then
    echo "$SOLUTION"
    return
  fi
  ! has_tier node || names+=(Node.Tests Simulator.Tests Chaos)
  ! has_tier etcd || names+=(Etcd.Tests)
  ! has_tier kubernetes || names+=(Operator.Tests Operator.Runtime.Tests Operator.EndToEnd.Tests)
  ! { has_tier swarm || has_tier packages; } || names+=(Bench)
  ! has_tier packages || names+=(ControlPlane)
  printf '{"solution": {"path": "../%s", "projects": [%s]}}\n' "$SOLUTION" \
    "$(printf '%s\n' "${names[@]}" | sed 's|.*|"tests/Paxos.&/Paxos.&.csproj"|' | paste -sd ,)" > "$filter"
  echo "$filter"
}

# The areas test the programs as they are shipped. Both builds run at once, because each alone leaves a core idle at times.
build() {
  local programs status projects
  local -x "${FEW_COLLECTIONS[@]}"
  projects=$(projects_to_build)
  say "Restoring"
  bounded 600 "$DOTNET" restore "$projects" --locked-mode -v quiet || return 1
  say "Building"
  { ! has_area || build_programs "$PWD"; } &
  programs=$!
  bounded 1200 "$DOTNET" build "$projects" --configuration Release --no-restore --nologo -v quiet \
    -p:UseSharedCompilation=true "-p:SharedCompilationId=$COMPILER"
  status=$?
  end_compiler "$COMPILER"
  wait "$programs" && [[ $status -eq 0 ]]
}

# Starts an xunit suite. One in which no test ends for ten minutes is ended, and the running tests are named.
# Arguments: the tier, the project, and a filter if it has tests of other tiers.
start_tests() {
  local name=$1-$2
  rm -rf "${RESULTS:?}/$name"
  start "$name" "$DOTNET" test "$(assembly_of "$2")" --nologo ${3:+--filter "$3"} --logger 'console;verbosity=quiet' \
    --blame-hang-timeout 10m --blame-hang-dump-type none --logger "trx;LogFileName=$name.trx" --results-directory "$RESULTS/$name"
}

run_tests() {
  start_tests "$@"
  finish "$1-$2"
}

assembly_of() {
  echo "tests/$1/bin/Release/net10.0/$1.dll"
}

# Arguments: how many times 32 seeds, and the tier.
start_seeds() {
  local simulator=("$DOTNET" "$(assembly_of Paxos.Simulator)")
  start "$2-simulator" "${simulator[@]}" --seeds $(($1 * 10))
  start "$2-simulator-changes" "${simulator[@]}" --seeds $(($1 * 10)) --first-seed 1000001
  start "$2-simulator-users" "${simulator[@]}" --seeds $(($1 * 4)) --first-seed 2000001
  start "$2-simulator-views" "${simulator[@]}" --seeds $(($1 * 2)) --first-seed 3000001
  start "$2-simulator-quotas" "${simulator[@]}" --seeds $(($1 * 2)) --first-seed 4000001
  start "$2-simulator-values" "${simulator[@]}" --seeds $(($1 * 4)) --first-seed 5000001
}

# The suites that are started next run at a low priority, one after another. Argument: the name of their queue.
queue_in() {
  priority=(flock --close "$RESULTS/$1.queue" nice -n 19 env "${FEW_COLLECTIONS[@]}")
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
  start_seeds 2 quick
  start mutations "$DOTNET" "$(assembly_of Paxos.Simulator)" --mutations --known-seeds tests/Paxos.Simulator/Caught.txt
  priority=()
  run quick-chaos "$DOTNET" "$(assembly_of Paxos.Chaos)" --duration 30s --topology combined --signals-only
  for name in Node Parsers Swarm Operator.Runtime; do
    run_tests quick "Paxos.$name.Tests" "$WITHOUT_AREA"
  done
  finish_all
}

test_node() {
  if is_long && ! { LAST_NODE=$(released_node 0.4.0) && FIRST_NODE=$(released_node 0.1.0) && export LAST_NODE FIRST_NODE; }; then
    fail_suite "the released versions could not be built"
  fi
  run_tests node Paxos.Node.Tests Area=node
  run chaos "$DOTNET" "$(assembly_of Paxos.Chaos)" --duration 1m
  run chaos-no-cache "$DOTNET" "$(assembly_of Paxos.Chaos)" --duration 30s --topology combined --no-cache
  run chaos-planted-bugs "$DOTNET" "$(assembly_of Paxos.Chaos)" --planted-bugs
}

test_etcd() {
  run sample-linters tests/samples/lint.sh
  run manual tests/applications/manual.sh
  start patroni tests/applications/patroni.sh
  run_tests etcd Paxos.Etcd.Tests
  finish patroni
}

test_kubernetes() {
  run alerts tests/applications/alerts.sh
  start control-plane tests/applications/control-plane.sh
  run_tests kubernetes Paxos.Operator.Tests Area=kubernetes
  finish control-plane
  run_tests kubernetes Paxos.Operator.Runtime.Tests Area=kubernetes
  run_tests kubernetes Paxos.Operator.EndToEnd.Tests
}

# Prints the path of a released version's node, which it builds from this repository's history unless it has done so before.
released_node() {
  local commit folder=$PWD/artifacts/released/$1
  commit=$(< "tests/Paxos.Node.Tests/Released/$1/commit.txt")
  if [[ ! -d $folder ]]; then
    say "Building version $1" >&2
    rm -rf "$folder.sources" && mkdir -p "$folder.sources" || return 1
    if ! git archive "$commit" | tar -x -C "$folder.sources"; then
      echo "This clone lacks commit $commit, which is version $1. Get it by: git fetch --unshallow" >&2
      return 1
    fi
    bounded 900 "$DOTNET" build "$folder.sources/node/Paxos.Node" --configuration Release --nologo -v quiet -p:RunAnalyzers=false \
      -p:UseSharedCompilation=false >&2 && mv "$folder.sources/node/Paxos.Node/bin/Release/net10.0" "$folder" || return 1
    rm -rf "$folder.sources"
  fi
  echo "$folder/paxos-node"
}

# The stack on a real engine mostly waits for its nodes. So the packages are compiled, and more seeds are simulated, in the time that it
# leaves idle. All other suites have real processes, networks and disks, and need the machine to themselves.
test_areas() {
  local area
  build_programs "$PWD"
  export NODE_UNDER_TEST=$PROGRAMS/paxos-node/paxos-node
  ! has_tier swarm || start swarm-engine tests/swarm/engine.sh
  priority=(chrt --idle 0 env "${FEW_COLLECTIONS[@]}")
  ! has_tier packages || start packaging tests/packages/prepare.sh
  queue_in first
  ! has_tier node || start_seeds 30 node
  ! has_tier node || start_tests node Paxos.Simulator.Tests Area=node
  priority=()
  finish_all
  for area in node etcd kubernetes; do
    ! has_tier "$area" || "test_$area"
  done
  ! has_tier packages || run packages tests/packages/packages.sh
  if is_long; then
    run operator-image tests/operator/image.sh
    run swarm-acceptors tests/swarm/acceptors.sh
    run swarm-hosts tests/swarm/hosts.sh
    run swarm-tls tests/swarm/tls.sh
  fi
}

run_tiers() {
  local built
  ! has_tier quick || start checks tests/checks/checks.sh
  build
  built=$?
  ! has_tier quick || finish checks
  if [[ $built -ne 0 ]]; then
    fail_suite "the build"
    return
  fi
  ! has_tier quick || test_quick
  ! has_area || test_areas
}
