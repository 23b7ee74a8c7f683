#!/usr/bin/env bash
# Moves, removals, older files and lost hosts, on a swarm of four hosts and beside writers. It needs root, as hosts.sh does.
# The second half uses the store and the application of swarm/, which publish no port.
set -uo pipefail
root=$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)
cd "$root" || exit
source tests/swarm/tools.sh
source tests/swarm/several-hosts.sh

readonly TLS=$work/orders.tls TOOLS=localhost/paxos-etcd:$VERSION

# Arguments: the hosts of the acceptors and those of the learners, with commas, and options of the deployment.
places() {
  control swarm deploy -f - "${@:3}" << RESOURCE
apiVersion: paxos.dev/v1alpha1
kind: PaxosCluster
metadata: {name: $STACK}
spec:
  version: "$VERSION"
  image: {repository: ${IMAGE%:*}}
  insecure: true
  proposers: {replicas: 1}
  acceptors: {replicas: 3, storage: {size: 1Gi}}
  clients: {podTemplate: {nodeSelector: {clients: here}}}
  consensus: {snapshotMebibytes: 1}
  placement: {acceptorNodes: [$1], learnerNodes: [$2]}
  publish: {clientFrom: 6001}
RESOURCE
}

# Only learners have what the acceptors have trimmed.
starts_and_trims() {
  update_host --label-add clients=here host1 && places host1,host2,host3 host1,host2 || return 1
  for _ in {1..40}; do
    printf '%0100000d' 0 | control --endpoints "$endpoints" put filler || return 1
  done
}

comes_back() {
  places host1,host2,host3 host2,host3 && nothing_lost
}

check_disks() {
  endpoints=$NETWORK.1:6001,$NETWORK.1:6002
  check "a stack starts on three hosts" starts_and_trims
  check_and_show "a plan is printed, and restarts nobody" \
    without_restart says 'moves to another volume, on host3' places host1,host2,host3 host2,host3 --dry-run
  check_under_load "both learners move, one after the other" places host1,host2,host3 host2,host3
  check "the stack is removed" remove_stack "$STACK"
  check_and_show "the same hosts in another order are refused" refuses 'acceptor1 on host1' places host2,host3,host1 host2,host3
  check "on its own hosts it has every write" comes_back
  remove_stack "$STACK" > /dev/null
}

# Arguments: a command of 'paxosctl swarm' with its options. The variables hosts and field complete the resource.
orders() {
  sed "s|paxos-node|${IMAGE%:*}|" swarm/orders.yaml > "$work/orders.yaml"
  printf '  %s\n' '  - {name: reports, roles: [checkout]}' "placement: {acceptorNodes: [$hosts]}" "${field:-}" >> "$work/orders.yaml"
  control swarm "$@" -f "$work/orders.yaml"
}

call() {
  control --endpoints swarm://orders --timeout 20s "$@"
}

elects() {
  call get /checkout/leader --prefix --print-value-only | grep -qx worker
}

# The application runs on the first host, and also uses a second store whose nodes have the same short names.
deploys_application() {
  sed "s|paxos-etcd:$VERSION|$TOOLS|; s|replicas: 2|placement: {constraints: [node.hostname == host1]}|; s|\[store\]|[other, store]|
    s|^networks:|&\n  other: {name: billing_nodes, external: true}|" swarm/application.yml > "$work/application.yml"
  GENERATION=$(cat "$TLS/generation") docker stack deploy --resolve-image never --compose-file "$work/application.yml" checkout \
    && within 90 elects
}

starts_both() {
  build_image "$root" paxos-etcd "$TOOLS" docker && orders deploy \
    && sed "s/name: combined/name: billing/; s|paxos-node|${IMAGE%:*}|; \$a\\  placement: {acceptorNodes: [host1, host1, host1]}" \
      manifests/samples/combined.yaml | control swarm deploy -f - --tls-folder "$work/billing.tls" && deploys_application
}

# From here on the writers call from the application's networks, in a container that outlasts any outage.
join_application() {
  local process
  docker service create --quiet --name idle --no-resolve-image --endpoint-mode dnsrr --constraint 'node.hostname == host1' --no-healthcheck \
    --network billing_nodes --network orders_nodes "$IMAGE" --name idle --role proposer --acceptors none=127.0.0.1:1 || return 1
  process=$(docker inspect --format '{{.State.Pid}}' "$(docker ps --quiet --filter name=idle)") || return 1
  echo 'nameserver 127.0.0.11' > "$work/resolv.conf"
  # shellcheck disable=SC2016 # The arguments are the inner shell's.
  writers_place=(nsenter --target "$process" --net unshare --mount sh -c 'mount --bind "$0" /etc/resolv.conf && exec "$@"')
  writers_place+=("$work/resolv.conf")
  endpoints=orders-acceptor1:6001,orders-acceptor2:6001,orders-acceptor3:6001
  client_options=(--cacert "$TLS/clients-ca.crt" --cert "$TLS/users/root.crt" --key "$TLS/users/root.key")
}

other_store_is_empty() {
  control --endpoints swarm://billing get '' --prefix > "$work/other" && [[ ! -s $work/other ]]
}

logs_in() {
  call --user "reports:$1" get /checkout/none
}

changes_password() {
  echo "$1" > "$TLS/passwords/user_reports" && orders deploy
}

keeps_revoked_password_out() {
  cp -r "$TLS" "$work/older.tls" && changes_password second \
    && refuses 'authentication failed' logs_in "$(cat "$work/older.tls/passwords/user_reports")" \
    && logs_in second && refuses 'An older copy' orders deploy --tls-folder "$work/older.tls" && logs_in second
}

is_down() {
  [[ $(docker node inspect --format '{{.Status.State}}' "$1") == down ]]
}

loses() {
  ip link set "$1" down && within 90 is_down "$1"
}

changes_password_without_a_host() {
  loses host3 && refuses 'no host is available for acceptor3' changes_password third && logs_in third
}

# Swarm's own configs and secrets could not carry such a store.
fills_store() {
  for number in {1..10}; do
    printf '%01000000d' 0 | call put "/filler/$number" || return 1
  done
}

# The command that the plan prints runs as it stands.
rescues() {
  local command
  read -ra command < <(call rescue plan | grep 'rescue begin')
  control "${command[@]:1}" --file "$work/rescue.snapshot"
}

# paxosctl is killed as it opens its first tunnel to the new nodes, so they run and have not got the file.
recovery_breaks_off() {
  hosts=host1,host4,host4
  cat > "$work/fatal-docker" << 'SCRIPT'
#!/bin/sh
[ "$1" = exec ] && docker service inspect orders_acceptor1 | grep -q acceptor1-recovery && kill -9 "$PPID" && exit
exec docker "$@"
SCRIPT
  chmod +x "$work/fatal-docker" && says 'orders_acceptor1-recovery' orders recover --snapshot "$work/rescue.snapshot" \
    && ! PAXOS_DOCKER=$work/fatal-docker orders recover --snapshot "$work/rescue.snapshot" --yes \
    && docker service inspect orders_acceptor1 | grep PAXOS_RESTORE_FROM
}

serves_nothing() {
  refuses 'The snapshot has not arrived' orders deploy --timeout 20s \
    && ! control --endpoints swarm://orders get '' --prefix --consistency s
}

# Argument: a file for the keys with their revisions and versions.
lists_revisions() {
  call get /filler/ --prefix --keys-only --consistency s -w fields | grep -E '^"(Key|CreateRevision|ModRevision|Version)"' > "$1"
}

recovers() {
  says 'has the snapshot' orders recover --snapshot "$work/rescue.snapshot" --yes && cat "$work/said" && nothing_lost && logs_in third \
    && lists_revisions "$work/revisions-after" && diff "$work/revisions" "$work/revisions-after"
}

serves_application_again() {
  "${writers_place[@]}" "$PROGRAMS/paxosctl/paxosctl" --endpoints "$endpoints" --cacert "$TLS/clients-ca.crt" \
    --cert "$TLS/users/checkout.crt" --key "$TLS/users/checkout.key" put /checkout/after recovered
}

removes_nodes() {
  docker service ls --quiet --filter label=com.docker.stack.namespace=orders | xargs docker service rm && within 60 has_no_nodes
}

has_no_nodes() {
  [[ -z $(docker ps --quiet --filter label=com.docker.stack.namespace=orders) ]]
}

# To paxosctl, a swarm without services and record is a new one.
forgets_record() {
  removes_nodes && docker config ls --quiet --filter label=paxos.dev/record=orders | xargs docker config rm
}

takes_recovery_back() {
  local last
  last=$(volume_of orders_acceptor1 | grep -oP 'acceptor1-\Krecovery\d+') && removes_nodes \
    && says "--volumes $last" orders recover --empty --yes && [[ -z $(call get /checkout/after) ]] && forgets_record \
    && says 'chosen last' orders deploy && [[ -z $(call get /checkout/after) ]] && removes_nodes \
    && orders recover --volumes "$last" --yes \
    && call get /checkout/after | grep -x recovered && nothing_lost
}

refuses_other_network() {
  local field='swarm: {mtu: 1400}'
  ! docker stack rm orders && refuses 'Swarm cannot change a network' orders deploy
}

check_orders() {
  hosts=host1,host2,host3
  check "two stacks without published ports serve one application" starts_both
  check "the writers join its networks" join_application
  check_and_show "any command reaches the store" says orders-acceptor3 call endpoint health --cluster
  check_under_load "all certificates are renewed" orders renew
  check "no write went to the other store" other_store_is_empty
  check "the application is deployed with its new certificate" deploys_application
  check_and_show "an older TLS folder is refused" keeps_revoked_password_out
  check "the store grows to 10 MB" fills_store
  check "its revisions are noted" lists_revisions "$work/revisions"
  check_and_show "a password changes while a host is down" changes_password_without_a_host
  check "a second host is lost" loses host2
  check_and_show "the status says that the store does not serve" refuses 'does not serve' control swarm status --stack orders
  check "a deployment does not call it ready" refuses 'does not serve' orders deploy --timeout 5s
  check "the survivor's state is saved" rescues
  check_and_show "a recovery onto lost hosts is refused" refuses 'No available host' orders recover --snapshot "$work/rescue.snapshot" --yes
  check "a recovery breaks off before its upload" recovery_breaks_off
  check "the new cluster serves nothing, also after a deployment" serves_nothing
  check "a repeated recovery keeps every write, revision and password" recovers
  check "the application's address and certificate work" serves_application_again
  check "the resource leaves nothing to do" says 'All services are up to date' orders deploy
  check "a swarm without a record finds another recovery, and takes it back" takes_recovery_back
  check_and_show "options of a network that has outlived its stack are not ignored" refuses_other_network
}

enter_namespaces tests/swarm/day-two.sh "$@"
check "four engines form a swarm" forms_swarm 4
if [[ $failed -eq 0 ]]; then
  check_disks
  check_orders
fi
end_checks
