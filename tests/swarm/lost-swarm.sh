#!/usr/bin/env bash
# A swarm of four hosts is lost again and again, between recoveries and their reverts, and beside writers. It needs root.
# The first host is the manager and has no node, so it sees none of the volumes.
set -uo pipefail
root=$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)
cd "$root" || exit
source tests/swarm/tools.sh
source tests/swarm/several-hosts.sh

readonly TLS=$work/$STACK.tls
hosts=host2,host3,host4
users='{name: billing}, {name: reports}'
version=$VERSION
checkout=$work
endpoints=$NETWORK.2:6001,$NETWORK.3:6002,$NETWORK.4:6003

# Arguments: a command of 'paxosctl swarm' with its options.
stack() {
  cat > "$checkout/cluster.yaml" << RESOURCE
apiVersion: paxos.dev/v1alpha1
kind: PaxosCluster
metadata: {name: $STACK}
spec:
  version: "$version"
  image: {repository: ${IMAGE%:*}}
  layout: Combined
  acceptors: {replicas: 3, storage: {size: 1Gi}}
  tls: {source: Operator}
  auth: {enabled: true, users: [$users]}
  placement: {acceptorNodes: [$hosts]}
  publish: {clientFrom: 6001}
RESOURCE
  control swarm "$@" -f "$checkout/cluster.yaml"
}

call() {
  control --endpoints "$endpoints" --timeout 20s "${client_options[@]}" "$@"
}

has_colour() {
  [[ $(call get colour --print-value-only) == "$1" ]]
}

removes_stack() {
  local number
  remove_stack "$STACK" || return 1
  for number in 2 3 4; do
    within 60 on "host$number" is_gone "$STACK" || return 1
  done
}

# Argument: the number of the next manager.
loses_swarm() {
  local number token
  for number in 4 3 2 1; do
    on "host$number" docker swarm leave --force || return 1
  done
  export DOCKER_HOST=unix://$work/host$1/docker.sock
  docker swarm init --advertise-addr "$NETWORK.$1" && token=$(docker swarm join-token --quiet worker) || return 1
  for number in 1 2 3 4; do
    [[ $number == "$1" ]] || on "host$number" docker swarm join --token "$token" "$NETWORK.$1:2377" || return 1
  done
}

# Runs a command while this machine reaches no published port.
behind_firewall() {
  local status=0 rule=(OUTPUT --protocol tcp --dport 6001:6003 --jump REJECT)
  iptables --append "${rule[@]}" && "$@" || status=1
  iptables --delete "${rule[@]}"
  return "$status"
}

# The program is today's under the last release's tag: what counts here is what paxosctl does to the services.
starts_as_last_release() {
  local number version=0.8.0
  for number in 1 2 3 4; do
    on "host$number" docker tag "$IMAGE" "${IMAGE%:*}:$version" || return 1
  done
  stack deploy && use_tls && call put colour red
}

upgrades() {
  control swarm upgrade --image "$IMAGE" && says 'All services are up to date' stack deploy \
    && docker service inspect "${STACK}_acceptor1" | grep -F 'PAXOS_VOLUME_STAMP=acceptor1@0.0'
}

recovers_empty() {
  removes_stack && stack recover --empty --yes && has_colour '' && call put colour "$1"
}

readmits_acceptor() {
  call acceptors remove acceptor2 --wait-complete && stack deploy && volume_of "${STACK}_acceptor2" | grep -e -epoch | tee "$work/volume"
}

comes_back_whole() {
  says 'chosen last' stack deploy && has_colour green && nothing_lost && volume_of "${STACK}_acceptor2" | diff - "$work/volume"
}

has_refused() {
  docker service logs --raw "${STACK}_$1" 2>&1 | grep -m 1 'is retired'
}

old_file_serves_nothing() {
  removes_stack && docker stack deploy --resolve-image never --compose-file "$work/first.yml" "$STACK" \
    && within 60 has_refused acceptor1 && within 60 has_refused acceptor2 && within 60 has_refused acceptor3 \
    && ! control --endpoints "$endpoints" --timeout 2s "${client_options[@]}" get colour && stack deploy && has_colour green
}

takes_recovery_back() {
  removes_stack && stack recover --volumes original --yes && has_colour red && loses_swarm 1 && stack deploy && has_colour red
}

mixed_up_hosts_form_nothing() {
  loses_swarm 1 && ! hosts=host3,host4,host2 stack deploy --timeout 40s \
    && ! control --endpoints "$NETWORK.3:6001" --timeout 5s "${client_options[@]}" get colour \
    && removes_stack && stack deploy && has_colour blue
}

logs_in() {
  control --endpoints "$endpoints" --cacert "$TLS/clients-ca.crt" --user "billing:$1" user get billing
}

changes_password_elsewhere() {
  local checkout=$work/second
  mkdir "$checkout" && cp -r "$TLS" "$checkout" && echo second > "$checkout/$STACK.tls/passwords/user_billing" \
    && refuses --tls-folder stack deploy && stack deploy --tls-folder "$checkout/$STACK.tls" && logs_in second \
    && ! logs_in "$(< "$TLS/passwords/user_billing")" && rm -r "$TLS" && cp -r "$checkout/$STACK.tls" "$TLS"
}

renames_hosts() {
  local number
  for number in 3 4; do
    nsenter --target "$(< "$work/host$number/pid")" --uts hostname "renamed$number" || return 1
  done
  within 90 docker node inspect renamed3 renamed4 > /dev/null 2>&1 && hosts=host2,renamed3,renamed4 && stack deploy --tls-folder "$TLS" \
    && has_colour blue
}

check_stack() {
  check "a stack starts with the settings of the last release" starts_as_last_release
  check_under_load "an upgrade gives it stamps, and leaves a deployment nothing to do" upgrades
  check "a file for Docker's own command is saved" stack generate --output-file "$work/first.yml"
  users='{name: billing}' check_and_show "a plan names the user that it deletes" says 'deleted: reports.' stack deploy --dry-run
  check_and_show "a store that cannot be asked is not replaced" behind_firewall refuses 'may serve' stack recover --empty --yes
  check "a recovery begins a second store" recovers_empty green
  check_under_load "an acceptor joins it again on a new volume" readmits_acceptor
  check "the swarm is lost" loses_swarm 1
  check_and_show "the file alone brings the second store back, with every write and that volume" comes_back_whole
  check "the saved file starts no node on the first store, and a deployment corrects it" old_file_serves_nothing
  check "the recovery is taken back, and the next swarm knows that too" takes_recovery_back
  check "another recovery gets volumes that were never used" recovers_empty blue
  check "a swarm that mixes up the hosts forms no empty store" mixed_up_hosts_form_nothing
  check "a password that is changed in a second checkout is not ignored" changes_password_elsewhere
  check "two hosts that are renamed keep their disks" renames_hosts
  check "the swarm is lost, and a host with a node becomes the manager" loses_swarm 2
  check "it deploys although it reaches no published port" behind_firewall stack deploy --tls-folder "$TLS"
  check "the last store serves" has_colour blue
}

enter_namespaces tests/swarm/lost-swarm.sh "$@"
check "four engines form a swarm" forms_swarm 4
[[ $failed -ne 0 ]] || check_stack
end_checks
