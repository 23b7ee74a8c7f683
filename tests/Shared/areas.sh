# Sourced by test.sh: the suites of each area, and those of them that make up the tier core.
# shellcheck disable=SC2034,SC2153,SC2154 # test.sh, programs.sh and suites.sh have the other variables.

# Parts of the tests' full names. Each list selects one suite and is excluded from another, so every test is in exactly one.
readonly OF_RELEASES=(.Tests.Released.)
readonly WITH_BROWSER_OR_S3=(.Tests.Observability.Pages. .SeaweedStoreTests. .MinioStoreTests.)
readonly OF_DRAWN_LOADS=(.DrawnLoadTests.)
readonly OF_ETCD_API=(.Tests.{Differential,Transcripts,Clients,Commands}.)
readonly KUBERNETES_STORY=(.WholeClusterTests.)
readonly OF_STRANGERS=(.Tests.Strangers.)

any_of() {
  echo "($(printf 'FullyQualifiedName~%s\n' "$@" | paste -sd '|'))"
}

none_of() {
  printf 'FullyQualifiedName!~%s\n' "$@" | paste -sd '&'
}

# A container that starts meanwhile would keep a copy of each disk that the tests have mounted. Arguments: what starts a suite.
with_own_mounts() {
  local wrapper=(unshare --mount --propagation private)
  "$@"
}

# Arguments: the tier, the filter, and options of hosts.sh.
start_on_hosts() {
  local wrapper=(tests/hosts/hosts.sh run "${@:3}") options=()
  # A long run enforces limits on durations, which four clusters at once miss on few cores.
  if is_long && (($(nproc) < 8)); then
    options=(-- "xUnit.MaxParallelThreads=$((($(nproc) + 1) / 2))")
  fi
  start_tests "$1" Paxos.Operator.EndToEnd.Tests "$2" "${options[@]}"
}

# The longest come first, so that both places are in use until the end.
start_core() {
  local processes
  processes="Area=node&$(none_of "${OF_RELEASES[@]}" "${WITH_BROWSER_OR_S3[@]}" "${OF_DRAWN_LOADS[@]}")"
  ! has_tier core node || with_own_mounts start_tests processes Paxos.Node.Tests "$processes"
  ! has_tier core swarm || start swarm-engine tests/swarm/engine.sh
  ! has_tier core node || start_tests released Paxos.Node.Tests "Area=node&$(any_of "${OF_RELEASES[@]}")"
  ! has_tier core kubernetes || start_on_hosts story "$(any_of "${KUBERNETES_STORY[@]}")"
  ! has_tier core kubernetes || start_tests strangers Paxos.Operator.Tests "$(any_of "${OF_STRANGERS[@]}")"
  ! has_tier core etcd || start_tests api Paxos.Etcd.Tests "$(any_of "${OF_ETCD_API[@]}")"
}

start_area_computing() {
  local rounds=2
  ! is_long || rounds=200
  ! has_tier packages || start packaging tests/packages/prepare.sh
  ! has_tier etcd || start sample-linters tests/samples/lint.sh
  if has_tier node; then
    start mutations "$DOTNET" "$(assembly_of Paxos.Simulator.Planted)" --mutations --known-seeds tests/Paxos.Simulator/Caught.txt
    start_tests node Paxos.Simulator.Tests Area=node
    start models tests/models/check.sh
    start_seeds "$rounds" 1 node
  fi
}

# One at a time, because each of these may choose a subnet for its network namespaces.
test_node() {
  local at_once=1
  start_tests node Paxos.Node.Tests "Area=node&$(any_of "${WITH_BROWSER_OR_S3[@]}")"
  start_tests loads Paxos.Node.Tests "Area=node&$(any_of "${OF_DRAWN_LOADS[@]}")"
  start_tests node Paxos.Operator.Tests Area=node
  start_chaos chaos-apart --duration 30s --topology apart
  start_chaos chaos-workers --duration 30s --topology combined --no-cache --workers 16
  if is_long; then
    start_chaos chaos-long --duration 4m
    start_chaos chaos-long-workers --duration 2m --workers 16
    start chaos-planted-bugs "$DOTNET" "$(assembly_of Paxos.Chaos)" --planted-bugs
  fi
  finish_all
}

test_swarm_changes() {
  local name
  for name in acceptors archive combined day-two hosts lost-swarm monitoring rebuild tls; do
    run "swarm-$name" "tests/swarm/$name.sh"
  done
}

test_etcd_and_control_plane() {
  if has_tier etcd; then
    start_tests etcd Paxos.Etcd.Tests "Suite!=owner&$(none_of "${OF_ETCD_API[@]}")"
    # Its long test takes an hour.
    hang_timeout=100m start_tests owner Paxos.Etcd.Tests Suite=owner
    start patroni tests/applications/patroni.sh
    start manual tests/applications/manual.sh
    start etcd-recovery tests/applications/etcd-recovery.sh
  fi
  if has_tier kubernetes; then
    start alerts tests/applications/alerts.sh
    # Each of these has a control plane, which takes a core.
    run control-plane tests/applications/control-plane.sh
    start_tests kubernetes Paxos.Operator.Tests "Area=kubernetes&$(none_of "${OF_STRANGERS[@]}")"
    finish kubernetes-Paxos.Operator.Tests
    start_tests kubernetes Paxos.Operator.Runtime.Tests Area=kubernetes
  fi
  finish_all
}

# Tests that lose hosts run one at a time and mostly wait, so they get their own Kubernetes beside the others'.
test_end_to_end() {
  run hosts tests/hosts/check.sh
  start_on_hosts exclusive Hosts=exclusive
  # With != in place of !~, the runner would also leave out the tests that lack the trait.
  start_on_hosts kubernetes "Hosts!~exclusive&Hosts!~ipv6&$(none_of "${KUBERNETES_STORY[@]}")"
  start_on_hosts ipv6 Hosts=ipv6 --ipv6 --hosts 2
  finish_all
}

test_packages() {
  run packages tests/packages/packages.sh
  if is_long; then
    run packages-on-hosts tests/packages/on-hosts.sh
    run operator-image tests/operator/image.sh
    run oldest-sdk tests/packages/oldest-sdk.sh
  fi
}

test_aging() {
  local duration=5m SUITE_SECONDS_MAX=10800
  ! is_long || duration=2h
  start_chaos aging --aging --duration "$duration"
  finish_all
}

# Real nodes wait for half of the time, so two suites run at once. A long run has limits on durations, which need the whole machine.
test_areas() {
  local at_once=2
  ! is_long || at_once=1
  build_programs "$PWD"
  export NODE_UNDER_TEST=$PROGRAMS/paxos-node/paxos-node
  start_core
  finish_all
  ! goes_on || compute start_area_computing
  ! { has_tier node && goes_on; } || with_own_mounts test_node
  ! { has_tier swarm && is_long; } || test_swarm_changes
  ! goes_on || test_etcd_and_control_plane
  ! { has_tier kubernetes && goes_on; } || test_end_to_end
  ! { has_tier packages && goes_on; } || test_packages
  ! { has_tier aging && goes_on; } || test_aging
}
