# An S3 server with a private CA, for the tests of backups.
# shellcheck disable=SC2154 # The tests set root and s3_address, and checks.sh sets work.
readonly SECRETS=(credentials ca.crt keys) SECRET_PREFIX=$STACK-test-$$ S3_PORT=18333
PATH+=:$root/artifacts/seaweedfs/bin
password=$(openssl rand -hex 16)
server=

makes_secrets() {
  local name
  printf 'AWS_ACCESS_KEY_ID=writer  # of the archive\nAWS_SECRET_ACCESS_KEY=%s\n' "$password" > "$work/credentials"
  openssl rand -base64 32 > "$work/keys"
  openssl req -x509 -newkey rsa:2048 -nodes -days 1 -subj /CN=s3 -addext "subjectAltName=IP:$s3_address" \
    -keyout "$work/s3.key" -out "$work/ca.crt" || return 1
  for name in "${SECRETS[@]}"; do
    docker secret create "$SECRET_PREFIX-$name" "$work/$name" || return 1
  done
}

start_s3() {
  mkdir "$work/s3"
  AWS_ACCESS_KEY_ID=writer AWS_SECRET_ACCESS_KEY=$password weed -logdir "$work/s3" server -dir "$work/s3" -ip=127.0.0.1 \
    -master.port=18330 -volume.port=18331 -filer.port=18332 -master.telemetry=false -master.volumeSizeLimitMB=64 -volume.max=32 \
    -s3 -s3.ip.bind="$s3_address" -s3.port=$S3_PORT -s3.port.iceberg=0 -s3.cert.file "$work/ca.crt" -s3.key.file "$work/s3.key" \
    -s3.localSocket "$work/s3.sock" -filer.localSocket "$work/filer.sock" > "$work/s3.log" 2>&1 &
  server=$!
}

creates_bucket() {
  curl --silent --show-error --fail --max-time 10 --noproxy '*' --cacert "$work/ca.crt" --aws-sigv4 aws:amz:us-east-1:s3 \
    --user "writer:$password" --header 'x-amz-content-sha256: UNSIGNED-PAYLOAD' --request PUT "https://$s3_address:$S3_PORT/backups"
}

stop_s3() {
  [[ -z $server ]] || kill -KILL "$server"
}

# Prints spec.backup and spec.bootstrap, one on each line. Arguments: further fields of fromBackup.
archive_fields() {
  local IFS=, archive="destination: {s3: {bucket: backups, prefix: orders, endpoint: 'https://$s3_address:$S3_PORT'"
  archive+=", credentialsSecret: $SECRET_PREFIX-credentials, caSecret: $SECRET_PREFIX-ca.crt}}, encryptionSecret: $SECRET_PREFIX-keys"
  echo "backup: {$archive, intervalSeconds: 1}"
  echo "bootstrap: {fromBackup: {$archive, allowEmpty: true, $*}}"
}

store() {
  control --endpoints "$endpoints" --timeout 20s "$@"
}

backup() {
  no_proxy=$s3_address control backup "$@" --archive "s3://backups/orders?endpoint=https://$s3_address:$S3_PORT" \
    --archive-credentials "$work/credentials" --archive-ca-file "$work/ca.crt" --archive-key-file "$work/keys"
}

has_archived() {
  backup restore -w json > "$work/newest" && jq --exit-status ".revision >= $1" "$work/newest"
}

archives() {
  local revision
  revision=$(store put colour "$1" -w json | jq .header.revision) && within 60 has_archived "$revision"
}
