#!/usr/bin/env bash
# Moves acceptors between the two hosts of a swarm, beside writers. It needs root, and ends as engine.sh does.
set -uo pipefail
root=$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)
cd "$root" || exit
source tests/swarm/tools.sh
source tests/swarm/several-hosts.sh

# Arguments: the hosts of the acceptors; none where labels name them. The roles without a disk are held, so that only acceptors move.
deploys() {
  local hosts=$*
  control swarm deploy -f - << RESOURCE
apiVersion: paxos.dev/v1alpha1
kind: PaxosCluster
metadata: {name: $STACK}
spec:
  version: "$VERSION"
  image: {repository: ${IMAGE%:*}}
  insecure: true
  proposers: {replicas: 2, podTemplate: {nodeSelector: {side: one}}}
  acceptors: {replicas: 3, storage: {size: 1Gi}}
  learners: {replicas: 2}
  clients: {replicas: 2, podTemplate: {nodeSelector: {side: two}}}
  placement: {acceptorNodes: [${hosts// /,}], learnerNodes: [host1, host2]}
  publish: {webFrom: 8001, clientFrom: 6001}
RESOURCE
}

starts() {
  update_host --label-add side=one host1 && update_host --label-add side=two host2 && deploys host1 host1 host2
}

# Arguments: the acceptor, its old and its new host, and the epoch.
has_moved() {
  has_acceptors "$4" 3 && [[ -z $(on "$2" container "$1") && -n $(on "$3" container "$1") ]]
}

moves_by_name() {
  deploys host1 host2 host2 && has_moved acceptor2 host1 host2 1
}

moves_back() {
  deploys host1 host1 host2 && has_moved acceptor2 host2 host1 2 && docker volume inspect "${STACK}_acceptor2-epoch2"
}

takes_labels() {
  update_host --label-add="$STACK".acceptor{1,2}=true host1 && update_host --label-add "$STACK.acceptor3=true" host2 \
    && without_restart deploys
}

moves_by_label() {
  update_host --label-rm "$STACK.acceptor1" host1 && update_host --label-add "$STACK.acceptor1=true" host2 \
    && deploys && has_moved acceptor1 host1 host2 3
}

enter_namespaces tests/swarm/hosts.sh "$@"
endpoints=$NETWORK.2:6001,$NETWORK.2:6002
check "two engines form a swarm" forms_swarm 2
check "a stack starts on both" starts
if [[ $failed -eq 0 ]]; then
  check_under_load "an acceptor moves to the host that the resource names" moves_by_name
  check_under_load "it moves back, where its removed disk is" moves_back
  check "labels take the place of the names, and nobody restarts" takes_labels
  check_under_load "an acceptor follows its label" moves_by_label
fi
end_checks
