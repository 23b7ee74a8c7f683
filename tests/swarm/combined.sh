#!/usr/bin/env bash
# Three combined nodes through planned changes and losses, beside writers, on a swarm of four hosts. It needs root, as hosts.sh does.
set -uo pipefail
root=$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)
cd "$root" || exit
source tests/swarm/tools.sh
source tests/swarm/several-hosts.sh
source tests/swarm/s3.sh

resource=$work/cluster.yaml
version=$VERSION
fields=()
s3_address=$NETWORK.254

# Arguments: the host of each node.
deploys() {
  local hosts=$*
  sed "s/name: combined/name: $STACK/; s/replicas: 3/replicas: $#/; s/\"$VERSION\"/\"$version\"/; s|paxos-node|${IMAGE%:*}|" \
    manifests/samples/combined.yaml > "$resource"
  printf '  %s\n' "placement: {acceptorNodes: [${hosts// /,}]}" 'publish: {webFrom: 8001, clientFrom: 6001}' 'insecure: true' \
    "${fields[@]}" >> "$resource"
  control swarm deploy -f "$resource"
}

# Arguments: the epoch, and the host of each node.
becomes() {
  deploys "${@:2}" && has_acceptors "$1" $(($# - 1))
}

# Arguments: the numbers of the node and of its host.
node_is_ready() {
  curl --silent --fail --max-time 2 "http://$NETWORK.$2:800$1/readyz"
}

refuses_other_layout() {
  ! sed '/layout:/d' "$resource" | control swarm deploy -f - 2> "$work/refusal" && grep 'spec.layout cannot be changed' "$work/refusal"
}

restores_without_volumes() {
  local number
  for number in 1 2 3; do
    within 60 on "host$number" delete_volume "${STACK}_acceptor$number" || return 1
  done
  becomes 0 host{1..3} && store get colour | grep -x green && nothing_lost
}

check_backup_and_restore() {
  check "the archive's secrets are created" makes_secrets
  start_s3
  check "S3 has an empty bucket" within 90 creates_bucket
  # shellcheck disable=SC2119 # The restore needs no recovery target.
  mapfile -t fields < <(archive_fields)
  check_under_load "archiving is switched on" deploys host{1..3}
  check "a write reaches the archive" archives green
  check "the archive verifies" backup verify
  check "the stack is removed" remove_stack "$STACK"
  check "the other layout is still refused" refuses_other_layout
  check "without the volumes, the same resource restores every write" restores_without_volumes
}

upgrades() {
  local host
  for host in host{1..4}; do
    on "$host" docker tag "$IMAGE" "$IMAGE-second" || return 1
  done
  control swarm upgrade --stack "$STACK" --image "$IMAGE-second"
}

has_stopped() {
  [[ -z $(on "host$1" container "acceptor$1") ]]
}

# Swarm has no disruption budgets, so whoever drains must wait for the node.
drains() {
  local number
  for number; do
    update_host --availability drain "host$number" && within 60 has_stopped "$number" \
      && update_host --availability active "host$number" && within 60 node_is_ready "$number" "$number" || return 1
  done
}

replaces_volume() {
  docker service scale --detach "${STACK}_acceptor2=0" && within 60 on host2 delete_volume "${STACK}_acceptor2" \
    && docker service scale --detach "${STACK}_acceptor2=1" && within 90 has_acceptors 3 3 && within 30 node_is_ready 2 2
}

replaces_host() {
  ip link set host3 down && becomes 4 host1 host2 host4 && node_is_ready 3 4
}

puts_as_user() {
  control --endpoints "$endpoints" --timeout 20s --cacert "$work/$STACK.tls/clients-ca.crt" \
    --user "shop:$(cat "$work/$STACK.tls/passwords/user_shop")" put "$@"
}

keeps_user_and_quota() {
  fields+=('quotas: [{prefix: small, size: 1Ki}]' 'auth: {enabled: true, users: [{name: shop, roles: [root]}]}')
  deploys host1 host2 host4 && puts_as_user colour blue && ! puts_as_user small "$(printf '%02000d' 0)" || return 1
  fields[-1]='auth: {enabled: true, users: [{name: shop, ensure: Absent}]}'
  deploys host1 host2 host4 && ! puts_as_user colour red
}

# Arguments: the most seconds, and a command.
takes_at_most() {
  local start=$SECONDS
  "${@:2}" && echo "Three voters and three copies after $((SECONDS - start)) s." > "$work/took" && ((SECONDS - start <= $1))
}

command -v weed > /dev/null || skip "there is no SeaweedFS"
enter_namespaces tests/swarm/combined.sh "$@"
trap 'stop_s3; stop_hosts' EXIT
endpoints=$NETWORK.1:6001,$NETWORK.2:6002,$NETWORK.3:6003
check "four engines form a swarm" forms_swarm 4
check "one node starts" deploys host1
if [[ $failed -eq 0 ]]; then
  check "the other layout is refused" refuses_other_layout
  check_under_load "one node becomes three" becomes 1 host{1..3}
  check_backup_and_restore
  check_under_load "the nodes are upgraded" upgrades
  version=$VERSION-second
  check_under_load "three become five" becomes 1 host{1..4} host4
  check_under_load "five become three" becomes 2 host{1..3}
  check_under_load "two hosts are drained in a row" drains 2 3
  check_under_load "a lost volume is replaced" takes_at_most 60 replaces_volume
  cat "$work/took"
  # A call that is open at a host which falls silent has no outcome, so the writers use the other two.
  endpoints=${endpoints%,*}
  check_under_load "a lost host is replaced by the one that the resource names" takes_at_most 120 replaces_host
  cat "$work/took"
  fields+=('tls: {source: Operator, clients: Optional}')
  check_under_load "TLS is switched on" deploys host1 host2 host4
  check "a user has a generated password and a quota until it is absent" keeps_user_and_quota
fi
end_checks
