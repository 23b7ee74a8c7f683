# Sourced by test.sh: what the tiers build, and the tiers that need only the SDK. A test with the trait Area belongs to that area, and any
# other to the quick tier. Suites that only compute take every core, so none of them runs beside a suite with servers and timeouts.
# shellcheck disable=SC2034,SC2153,SC2154 # test.sh, programs.sh and suites.sh have the other variables.

readonly SOLUTION=PaxosOperator.sln
readonly WITHOUT_AREA='Area!=slow&Area!=node&Area!=kubernetes'
readonly SLOW_WITH_SERVERS=(Paxos.Node.Tests Paxos.Swarm.Tests)
# For what only computes: one collection for each 128 MiB. Nodes read these variables too, and must be tested without them.
readonly FEW_COLLECTIONS=(DOTNET_gcConcurrent=0 DOTNET_GCgen0size=8000000)

# Whether any of these tiers runs.
has_tier() {
  local tier
  for tier in "$@"; do
    [[ " ${tiers[*]} " != *" $tier "* ]] || return 0
  done
  return 1
}

has_area() {
  has_tier core "${AREAS[@]}"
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
  if has_tier quick slow core; then
    echo "$SOLUTION"
    return
  fi
  ! has_tier node || names+=(Node.Tests Operator.Tests Simulator.Tests Chaos)
  ! has_tier etcd || names+=(Etcd.Tests)
  ! has_tier kubernetes || names+=(Operator.Tests Operator.Runtime.Tests Operator.EndToEnd.Tests)
  ! has_tier swarm packages || names+=(Bench)
  ! has_tier packages || names+=(ControlPlane)
  ! has_tier aging || names+=(Chaos)
  printf '{"solution": {"path": "../%s", "projects": [%s]}}\n' "$SOLUTION" \
    "$(printf '%s\n' "${names[@]}" | sed 's|.*|"tests/Paxos.&/Paxos.&.csproj"|' | sort -u | paste -sd ,)" > "$filter"
  echo "$filter"
}

# Runs a function that starts suites, with one suite for each core.
compute() {
  local at_once wrapper=(env "${FEW_COLLECTIONS[@]}")
  at_once=$(nproc)
  "$@"
  finish_all
}

# Another build may have replaced the files of one that has passed, so none is skipped. Arguments: its name, and those of build.sh.
start_build() {
  continues='' start "build-$1" tests/Shared/build.sh "${@:2}"
}

# The areas test the programs as they are shipped. That build is the longest and often leaves a core idle, so the others run beside it.
start_builds() {
  if has_tier core kubernetes packages; then
    start_build native native-with-operator
  elif has_area; then
    start_build native native
  fi
  start_build tests managed "$(projects_to_build)"
  finish build-tests
  ! has_tier node || start_build planted-bugs managed tests/Paxos.Simulator.Planted
  # A test that had to wait for these could be taken for hung.
  ! has_tier core node || start_build last-node last-release node
  if has_tier kubernetes && is_long; then
    start_build last-native last-release native
    start_build last-operator last-release operator
  fi
}

# Starts an xunit suite. One in which no test ends for ten minutes is ended, and the running tests are named.
# Arguments: the tier, the project, a filter if it has tests of other tiers, and further options of 'dotnet test'.
start_tests() {
  local name=$1-$2
  start "$name" "$DOTNET" test "$(assembly_of "$2")" --nologo ${3:+--filter "$3"} --logger 'console;verbosity=quiet' \
    --blame-hang-timeout "${hang_timeout:-10m}" --blame-hang-dump-type none \
    --logger "trx;LogFileName=$name.trx" --results-directory "$RESULTS/$name" "${@:4}"
}

assembly_of() {
  echo "tests/$1/bin/Release/net10.0/$1.dll"
}

# Each preset of the simulator has its share of a round. Arguments: how many rounds to run, how many to skip, and the tier.
start_seeds() {
  local preset first=$((1 + (PAXOS_SEED - 1) % 900000))
  for preset in mixed:70 faults:4 changes:4 users:2 views:1 quotas:1 values:2 slow:2 leases:2 archive:4 watches:6 flow:4 distance:6 \
    replicas:4 gray:6 thin:1 health:4 pair:6; do
    start "$3-simulator-${preset%:*}" "$DOTNET" "$(assembly_of Paxos.Simulator)" \
      --preset "${preset%:*}" --seeds $(($1 * ${preset#*:})) --first-seed $((first + $2 * ${preset#*:}))
  done
}

# Arguments: the suite's name, and options.
start_chaos() {
  start "$1" "$DOTNET" "$(assembly_of Paxos.Chaos)" --seed "$PAXOS_SEED" "${@:2}"
}

start_quick_computing() {
  local name
  for name in Operator Protocol Simulator Parsers Linearizability; do
    start_tests quick "Paxos.$name.Tests" "$WITHOUT_AREA"
  done
  start_seeds 1 0 quick
}

test_quick() {
  local name
  compute start_quick_computing
  start_chaos quick-chaos --duration 15s --topology combined --signals-only
  for name in Node Swarm Operator.Runtime; do
    start_tests quick "Paxos.$name.Tests" "$WITHOUT_AREA"
  done
  finish_all
}

suites_with_slow_tests() {
  grep -rlF --include '*.cs' 'Trait("Area", "slow")' tests/*.Tests | cut -d / -f 2 | sort -u
}

start_slow_computing() {
  local name
  for name in $(suites_with_slow_tests); do
    [[ " ${SLOW_WITH_SERVERS[*]} " == *" $name "* ]] || start_tests slow "$name" Area=slow
  done
}

test_slow() {
  local name
  compute start_slow_computing
  for name in "${SLOW_WITH_SERVERS[@]}"; do
    start_tests slow "$name" Area=slow
  done
  finish_all
}

run_tiers() {
  local name
  choose_seed
  take_fingerprint
  ! has_tier text || run text tests/checks/checks.sh
  { has_tier quick slow || has_area; } && goes_on || return 0
  [[ ${PAXOS_STRICT:-} == 1 ]] || omissions+=("The analyzers did not run. The gate runs them, and so does --strict.")
  if ! { find_dotnet && export_dotnet_root; }; then
    fail_suite "the build"
    return
  fi
  compute start_builds
  for name in "${started[@]}"; do
    [[ $name != build-* ]] || grep -qs '^0 ' "$RESULTS/$name.status" || return 0
  done
  export TESTS_ARE_BUILT=true
  ! has_tier quick || test_quick
  ! { has_tier slow && goes_on; } || test_slow
  ! { has_area && goes_on; } || test_areas
}
