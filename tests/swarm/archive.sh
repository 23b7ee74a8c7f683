#!/usr/bin/env bash
# An encrypted archive in S3 behind a private CA, and restores from it, on a swarm of one. It uses the engine and ends as engine.sh does.
set -uo pipefail
root=$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)
cd "$root" || exit
source tests/swarm/tools.sh
source build/image.sh

readonly SECRETS=(credentials ca.crt keys) SECRET_PREFIX=$STACK-test-$$ S3_PORT=18333
PATH+=:$root/artifacts/seaweedfs/bin
resource=$work/cluster.yaml
password=$(openssl rand -hex 16)
server=

clean_with_archive() {
  [[ -z $server ]] || kill -KILL "$server"
  remove_stack "$STACK"
  docker secret rm "${SECRETS[@]/#/$SECRET_PREFIX-}"
  clean
} > /dev/null 2>&1

# The containers reach their host at the gateway of this bridge, which no other machine does.
finds_gateway() {
  gateway=$(docker network inspect docker_gwbridge --format '{{(index .IPAM.Config 0).Gateway}}')
}

makes_secrets() {
  local name
  printf 'AWS_ACCESS_KEY_ID=writer  # of the archive\nAWS_SECRET_ACCESS_KEY=%s\n' "$password" > "$work/credentials"
  openssl rand -base64 32 > "$work/keys"
  within 30 finds_gateway || return 1
  openssl req -x509 -newkey rsa:2048 -nodes -days 1 -subj /CN=s3 -addext "subjectAltName=IP:$gateway" \
    -keyout "$work/s3.key" -out "$work/ca.crt" || return 1
  for name in "${SECRETS[@]}"; do
    docker secret create "$SECRET_PREFIX-$name" "$work/$name" || return 1
  done
}

start_s3() {
  mkdir "$work/s3"
  AWS_ACCESS_KEY_ID=writer AWS_SECRET_ACCESS_KEY=$password weed -logdir "$work/s3" server -dir "$work/s3" -ip=127.0.0.1 \
    -master.port=18330 -volume.port=18331 -filer.port=18332 -master.telemetry=false -master.volumeSizeLimitMB=64 -volume.max=32 \
    -s3 -s3.ip.bind="$gateway" -s3.port=$S3_PORT -s3.port.iceberg=0 -s3.cert.file "$work/ca.crt" -s3.key.file "$work/s3.key" \
    -s3.localSocket "$work/s3.sock" -filer.localSocket "$work/filer.sock" > "$work/s3.log" 2>&1 &
  server=$!
}

creates_bucket() {
  curl --silent --show-error --fail --max-time 10 --noproxy '*' --cacert "$work/ca.crt" --aws-sigv4 aws:amz:us-east-1:s3 \
    --user "writer:$password" --header 'x-amz-content-sha256: UNSIGNED-PAYLOAD' --request PUT "https://$gateway:$S3_PORT/backups"
}

# Arguments: further fields of fromBackup.
deploys() {
  local s3="bucket: backups, prefix: orders, endpoint: 'https://$gateway:$S3_PORT'"
  s3+=", credentialsSecret: $SECRET_PREFIX-credentials, caSecret: $SECRET_PREFIX-ca.crt"
  cat > "$resource" << RESOURCE
apiVersion: paxos.dev/v1alpha1
kind: PaxosCluster
metadata: {name: $STACK}
spec:
  version: "$VERSION"
  image: {repository: paxos-node}
  acceptors: {replicas: 3, storage: {size: 1Gi}}
  publish: {webFrom: 8001, clientFrom: 6001}
  backup:
    destination: {s3: {$s3}}
    encryptionSecret: $SECRET_PREFIX-keys
    intervalSeconds: 1
  bootstrap:
    fromBackup:
      destination: {s3: {$s3}}
      encryptionSecret: $SECRET_PREFIX-keys
      allowEmpty: true
$(printf '      %s\n' "$@")
RESOURCE
  control swarm deploy -f "$resource"
}

store() {
  control --endpoints "$endpoints" --timeout 20s "$@"
}

backup() {
  no_proxy=$gateway control backup "$@" --archive "s3://backups/orders?endpoint=https://$gateway:$S3_PORT" \
    --archive-credentials "$work/credentials" --archive-ca-file "$work/ca.crt" --archive-key-file "$work/keys"
}

has_archived() {
  backup restore -w json > "$work/newest" && jq --exit-status ".revision >= $1" "$work/newest"
}

archives() {
  local revision
  revision=$(store put colour "$1" -w json | jq .header.revision) && within 60 has_archived "$revision"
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
