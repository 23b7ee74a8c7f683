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
  write_resource "${fields[@]}" && control swarm deploy -f "$resource"
}

# Arguments: the colour that the new stack must have, and further fields of fromBackup.
comes_back_with() {
  remove_stack "$STACK" && volumes | xargs docker volume rm && deploys "${@:2}" && store get colour | grep -x "$1"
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
end_checks
