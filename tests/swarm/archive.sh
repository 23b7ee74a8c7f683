#!/usr/bin/env bash
# An encrypted archive in S3 behind a private CA, and restores from it, on a swarm of one. It uses the engine and ends as engine.sh does.
set -uo pipefail
root=$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)
cd "$root" || exit
source tests/swarm/tools.sh
source tests/swarm/s3.sh
source build/image.sh

resource=$work/cluster.yaml

clean_with_archive() {
  stop_s3
  remove_stack "$STACK"
  docker secret rm "${SECRETS[@]/#/$SECRET_PREFIX-}"
  clean
} > /dev/null 2>&1

# The containers reach their host at the gateway of this bridge, which no other machine does.
finds_gateway() {
  s3_address=$(docker network inspect docker_gwbridge --format '{{(index .IPAM.Config 0).Gateway}}')
}

# Arguments: further fields of fromBackup.
deploys() {
  local fields
  mapfile -t fields < <(archive_fields "$@")
  write_resource 'insecure: true' "${fields[@]}" && control swarm deploy -f "$resource"
}

# Arguments: the colour that the new stack must have, and further fields of fromBackup.
comes_back_with() {
  remove_stack "$STACK" && volumes | xargs docker volume rm && deploys "${@:2}" && store get colour | grep -x "$1"
}

# The stack, its volumes, the swarm's record and the TLS folder are lost. The secrets of the archive stay.
loses_all() {
  remove_stack "$STACK" && volumes | xargs docker volume rm && rm -rf "${work:?}/$STACK.tls" \
    && docker config ls --quiet --filter "label=paxos.dev/record=$STACK" | xargs docker config rm
}

# Arguments: how many lines of archive_fields the resource has.
deploys_with_users() {
  local fields
  mapfile -t fields < <(archive_fields | head -n "$1" | sed 's/prefix: orders/prefix: secure/')
  write_resource "${fields[@]}" 'tls: {source: Operator}' \
    "auth: {enabled: true, roles: [{name: app, permissions: [{access: ReadWrite, prefix: ''}]}], users: [{name: app, roles: [app]}]}" \
    && control swarm deploy -f "$resource" 2>&1 | tee "$work/deployed"
  return "${PIPESTATUS[0]}"
}

as_application() {
  store --cacert "$work/saved/clients-ca.crt" --user "app:$(< "$work/saved/passwords/user_app")" "$@"
}

as_root() {
  store --cacert "$work/saved/clients-ca.crt" --cert "$work/saved/users/root.crt" --key "$work/saved/users/root.key" "$@"
}

changes_password_and_writes() {
  echo changed > "$work/$STACK.tls/passwords/user_app" && without_restart deploys_with_users 2 && cp -r "$work/$STACK.tls" "$work/saved" \
    && as_application put colour violet && as_root backup now --wait
}

serves_as_before() {
  as_application get colour | grep -x violet && as_root user list \
    && cmp "$work/saved/web-password" "$work/$STACK.tls/web-password" && cmp "$work/saved/root-password" "$work/$STACK.tls/root-password"
}

waits_without_bootstrap() {
  loses_all && ! deploys_with_users 1 && grep 'serves nothing.*spec.bootstrap' "$work/deployed"
}

command -v weed > /dev/null || skip "there is no SeaweedFS"
prepare
trap clean_with_archive EXIT
docker swarm init --advertise-addr 127.0.0.1 > /dev/null 2>&1
build_programs "$root" && build_image "$root" paxos-node "$FIRST" docker || exit 1
check "the engine has a gateway" within 30 finds_gateway
check "the secrets are made" makes_secrets
start_s3
check "S3 has an empty bucket" within 90 creates_bucket
check "on the first day the stack begins empty" deploys
check "the same resource leaves nothing to do" has_nothing_to_do "$resource"
check "a write reaches the archive" archives red
mapfile -t red < <(jq --raw-output '"clusterId: \"\(.clusterId)\"", "revision: \"\(.revision)\""' "$work/newest")
check "so does the next" archives green
check "the archive verifies" backup verify
check "without the stack and its volumes, the same resource brings the data back" comes_back_with green
check "the new cluster archives too" archives blue
check "after a second disaster, its data comes back" comes_back_with blue
check "a named revision of the first cluster comes back" comes_back_with red "${red[@]}"
check "the stack is removed" loses_all
check "a stack with TLS and users begins" deploys_with_users 2
check "a password changes, and a write is archived" changes_password_and_writes
check "all but the archive is lost" loses_all
check "the same resource restores the stack" deploys_with_users 2
check "applications connect with their old CA, certificate and password" serves_as_before
check "the same resource leaves nothing to do" has_nothing_to_do "$resource"
check "without spec.bootstrap, a lost stack waits and says why" waits_without_bootstrap
check "with it, the waiting stack is restored" deploys_with_users 2
check "applications connect as before again" serves_as_before
end_checks
