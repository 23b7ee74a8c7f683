#!/usr/bin/env bash
# The longer changes of the acceptors, beside writers, on a swarm of one. It uses the engine and ends as engine.sh does.
set -uo pipefail
root=$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)
cd "$root" || exit
source tests/swarm/tools.sh

# The blank container must outlive its health checks: it is the one that votes in the end.
is_replaced() {
  docker service scale --detach "${STACK}_acceptor2=0" && within 60 delete_volume "${STACK}_acceptor2" \
    && docker service scale --detach "${STACK}_acceptor2=1" && within 60 has_new_container acceptor2 "" \
    && without_restart within 90 has_acceptors 3 3 && within 10 is_ready 8005
}

grows_after_an_interruption() {
  local process
  "$PROGRAMS/paxosctl/paxosctl" swarm scale acceptors=5 -f "$resource" &
  process=$!
  within 60 has_new_container acceptor4 ""
  kill -KILL "$process"
  ! wait "$process" && scales_to 5 4
}

finds_its_acceptors() {
  perl -0pe 's/(  acceptors:.*?replicas: )3/${1}5/s' "$resource" > "$work/five.yaml"
  has_nothing_to_do "$work/five.yaml" && remove_stack "$STACK" && control swarm deploy -f "$work/five.yaml" && within 10 has_acceptors 4 5
}

returns_with_three() {
  remove_stack "$STACK" && control swarm deploy -f "$resource" && nothing_lost && has_acceptors 5 3
}

prepare
resource=$work/cluster.yaml
cp "$RESOURCE" "$resource"
build_programs "$root" && build_writers || exit 1
check "run.sh brings ten nodes up" runs_default_stack
check_under_load "three acceptors become five and three again, and nobody restarts" without_restart grows_and_shrinks
check_under_load "an emptied volume is replaced" is_replaced
check_under_load "five acceptors again, over removed disks and after an interruption" without_restart grows_after_an_interruption
check "a stack of five that was removed finds its newest volumes" finds_its_acceptors
check "deployed anew with three, it takes the other two out" returns_with_three
end_checks
