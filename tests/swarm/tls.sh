#!/usr/bin/env bash
# TLS and users on a swarm of one, beside writers. It uses the engine and ends as engine.sh does.
# Arguments: the parts to run, of move, users, renewal, authorities and back; all by default. Each has a stack of its own.
set -uo pipefail
root=$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)
cd "$root" || exit
source tests/swarm/tools.sh
source build/image.sh

readonly TLS=$work/$STACK.tls
readonly INSECURE='insecure: true' REQUIRED='tls: {source: Operator}' OPTIONAL='tls: {source: Operator, clients: Optional}'
readonly USERS='auth: {enabled: true, roles: [{name: billing, permissions: [{access: ReadWrite, prefix: /billing/}]}],
    users: [{name: billing, roles: [billing], passwordSecret: {name: billing}}, {name: reports, roles: [billing], certificate: true}]}'
resource=$work/cluster.yaml

deploys() {
  write_resource "$@" && control swarm deploy -f "$resource"
}

# Every node's page must satisfy this condition of jq on its TLS status. curl is a client that shares no code with the nodes.
all_report() {
  curl --silent --show-error --fail --max-time 10 --cacert "$TLS/clients-ca.crt" --user "paxos:$(cat "$TLS/web-password")" \
    'https://localhost:[8001-8009]/status.json' | jq --compact-output .tls > "$work/reports"
  cat "$work/reports" && jq --slurp --exit-status "length == 9 and all($1)" "$work/reports"
}

has_secrets() {
  [[ $(docker secret ls --quiet --filter "$(stack_filter "$STACK")" | wc -l) -eq $1 ]]
}

moves_after_an_interruption() {
  local process before
  before=$(container acceptor1)
  write_resource "$OPTIONAL"
  "$PROGRAMS/paxosctl/paxosctl" swarm deploy -f "$resource" &
  process=$!
  within 180 has_new_container acceptor1 "$before"
  kill -KILL "$process"
  ! wait "$process" && control swarm status | grep 'TLS: moving' && deploys "$OPTIONAL" \
    && refuses 'applications still use plaintext' deploys "$REQUIRED"
}

test_move() {
  check "a plaintext stack starts" deploys "$INSECURE"
  check "it does not demand TLS in one step" without_restart refuses 'no time to switch' deploys "$REQUIRED"
  check_under_load "it moves to TLS after an interruption, and keeps plaintext while writers use it" moves_after_an_interruption
  check "no node takes or has a plaintext link" all_report '.allowPlain - ["client"] == [] and .plainConnections.peer == 0'
  use_tls
  check_under_load "it demands TLS once the writers use it" deploys "$REQUIRED"
  check "plaintext is refused" refuses 'perhaps it wants TLS' control --endpoints http://localhost:6001 write refused
}

# Arguments: paxosctl's options that name the user.
has_its_range() {
  local user=(control --endpoints "$endpoints" --timeout 20s --cacert "$TLS/clients-ca.crt" "$@")
  "${user[@]}" put /billing/1 paid && refuses 'permission denied' "${user[@]}" put /orders/1 paid
}

anybody_writes() {
  control --endpoints "$endpoints" --timeout 20s --cacert "$TLS/clients-ca.crt" put colour blue
}

takes_new_password() {
  local old
  old=$(cat "$TLS/passwords/billing.password")
  printf '\xef\xbb\xbfnew secret\r\n' > "$TLS/passwords/billing.password"
  deploys "$REQUIRED" "$USERS" && has_its_range --user "billing:new secret" \
    && refuses 'authentication failed' has_its_range --user "billing:$old"
}

gets_first_password() {
  deploys "$REQUIRED" "${USERS/certificate: true/"passwordSecret: {name: reports}"}" \
    && has_its_range --user "reports:$(cat "$TLS/passwords/reports.password")"
}

keeps_listed_quota() {
  deploys "$REQUIRED" "$USERS" 'quotas: [{prefix: /billing/, size: 1Ki}]' \
    && refuses 'quota' control --endpoints "$endpoints" "${client_options[@]}" put /billing/2 "$(printf '%01000d' 0)" \
    && deploys "$REQUIRED" "$USERS" && control --endpoints "$endpoints" "${client_options[@]}" put /billing/2 "$(printf '%01000d' 0)"
}

ends_unlisted_user() {
  local password
  deploys "$REQUIRED" "${USERS/name: reports, roles: \[billing\], certificate: true/"name: audit, roles: [billing]"}" \
    && password=$(cat "$TLS/passwords/user_audit") && has_its_range --user "audit:$password" \
    && deploys "$REQUIRED" "$USERS" 2>&1 | grep 'delete the user audit' && [[ ! -e $TLS/passwords/user_audit ]] \
    && refuses 'authentication failed' has_its_range --user "audit:$password"
}

stays_closed() {
  without_restart deploys && refuses 'user name is empty' anybody_writes && has_its_range --user "billing:new secret" \
    && refuses spec.insecure deploys 'auth: {enabled: false}'
}

generated_stack_serves() {
  remove_stack "$STACK" && has_secrets 0 && control swarm generate -f "$resource" --output-file "$work/stack.yml" \
    && docker stack deploy --resolve-image never --compose-file "$work/stack.yml" "$STACK" && within 120 nothing_lost
}

test_users() {
  use_tls
  check "a stack starts with TLS and users" deploys "$REQUIRED" "$USERS"
  check "the same resource leaves nothing to do" has_nothing_to_do "$resource"
  check_under_load "three acceptors become five, and nobody restarts" without_restart scales_to 5 1
  check_under_load "and three again" scales_to 3 2
  within 60 has_containers 9
  check "a call without a user is refused" refuses 'user name is empty' anybody_writes
  check "a password gives its range and no other" has_its_range --user "billing:$(cat "$TLS/passwords/billing.password")"
  check "so does a certificate" has_its_range --cert "$TLS/users/reports.crt" --key "$TLS/users/reports.key"
  check "a changed password restarts nobody" without_restart takes_new_password
  check "a user who had only a certificate gets a password" gets_first_password
  check "a quota comes and goes with its entry, and nobody restarts" without_restart keeps_listed_quota
  check "a page asks for its password" refuses 401 curl -sS --fail --cacert "$TLS/clients-ca.crt" https://localhost:8001/status.json
  check "a user that is not listed any more ends" ends_unlisted_user
  check "a file without the fields opens nothing" stays_closed
  check_under_load "spec.insecure switches users off" deploys "$INSECURE"
  check "anybody writes then" anybody_writes
  check "a third client node restarts nobody" without_restart control swarm scale clients=3 -f "$resource"
  check "the generated file deploys the stack, too" generated_stack_serves
}

# Nine nodes have two secrets each, and share five. The client nodes also have root's first password.
renews() {
  local old
  all_report true && old=$(jq --slurp --compact-output '[.[].certificates[].serial]' "$work/reports") \
    && control swarm renew -f "$resource" && all_report "[.certificates[].serial] - $old | length == 2" && has_secrets 24
}

outlives_its_folder() {
  rm -r "$TLS" && without_restart refuses 'its certificates are not in' control swarm deploy -f "$resource" \
    && control tls create "$TLS" --cluster-name "$STACK" \
    && without_restart refuses 'would not trust each other' control swarm deploy -f "$resource" \
    && control swarm deploy -f "$resource" --allow-downtime && nothing_lost
}

test_renewal() {
  use_tls
  check "a stack starts with TLS and users" deploys "$REQUIRED" "$USERS"
  check_under_load "every certificate is renewed, and the old secrets go" renews
  check "a lost folder stops changes until new CAs are asked for" outlives_its_folder
  docker tag "$FIRST" "$SECOND"
  check_under_load "an upgrade finds the certificates by itself" control swarm upgrade --stack "$STACK" --image "$SECOND"
}

replaces_both_authorities() {
  local step
  for step in trust issue drop; do
    control tls renew "$TLS" --ca nodes --step "$step" && control tls renew "$TLS" --ca clients --step "$step" && deploys "$REQUIRED" \
      || return 1
  done
  all_report '[.certificates[].trusted[]] | length == 2'
}

test_authorities() {
  use_tls
  check "a stack starts with TLS" deploys "$REQUIRED"
  check_under_load "both CAs are replaced" replaces_both_authorities
}

test_back() {
  check "a stack starts with TLS and plaintext" deploys "$INSECURE" "$OPTIONAL"
  check_under_load "it goes back to plaintext" deploys "$INSECURE" 'tls: {source: None}'
  check "no secret is left" has_secrets 0
}

starts_afresh() {
  client_options=()
  remove_stack "$STACK" && volumes | xargs --no-run-if-empty docker volume rm && rm -rf "$TLS"
}

[[ $# -gt 0 ]] || set -- move users renewal authorities back
prepare
docker swarm init --advertise-addr 127.0.0.1 > /dev/null 2>&1
build_programs "$root" && build_writers && build_image "$root" paxos-node "$FIRST" docker || exit 1
for part in "$@"; do
  "test_$part" || check "the part '$part' runs to its end" false
  check "the stack of '$part' is removed" starts_afresh
done
end_checks
