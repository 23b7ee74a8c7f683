#!/usr/bin/env bash
# The sample swarm/monitoring beside the store of swarm/orders.yaml, with a real Prometheus, Alertmanager and S3. It needs root.
set -uo pipefail
root=$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)
cd "$root" || exit
source tests/swarm/tools.sh
source tests/swarm/several-hosts.sh
source tests/swarm/s3.sh

PATH+=:$root/artifacts/promtool/usr/bin:$root/artifacts/alertmanager/usr/bin
readonly SAMPLE=$work/swarm/monitoring HOOK_PORT=18080
s3_address=$NETWORK.254
endpoints=swarm://orders
hook=

stop_all() {
  stop_s3
  kill "$hook"
  remove_stack monitoring
  remove_stack orders
  stop_hosts
} > /dev/null 2>&1

# Debian's Alertmanager reads its templates from files. Arguments: their folder, and an image's root file system.
copy_templates() {
  [[ ! -f $1/default.tmpl ]] || install -D --mode 644 --target-directory "$2/usr/share/prometheus/alertmanager" "$1"/*.tmpl
}

# Makes an image like the published one from this machine's program. Arguments: the image's name, the program, and its default arguments.
imports() {
  local folder=$work/$1 program needed
  program=$(command -v "$2") && mapfile -t needed < <(needed_libraries "$program") && install -D "$program" "$folder/bin/$1" \
    && copy_libraries '' "$folder" "$(uname -m)" "${needed[@]}" && cp --recursive --dereference --parents /lib*/ld-linux* "$folder" \
    && install --directory --owner 65534 "$folder/$1" && copy_templates "${program%/bin/*}/share/prometheus/$1" "$folder" \
    && tar --create --directory "$folder" . | docker import --change 'USER 65534' --change "ENTRYPOINT [\"/bin/$1\"]" \
      --change "CMD $(jq --compact-output --null-input '$ARGS.positional' --args -- "${@:3}")" - "localhost/$1"
}

builds_images() {
  imports prometheus prometheus --config.file=/etc/prometheus/prometheus.yml --storage.tsdb.path=/prometheus \
    && imports alertmanager prometheus-alertmanager --config.file=/etc/alertmanager/alertmanager.yml --storage.path=/alertmanager \
      --cluster.listen-address=
}

starts_store() {
  mkdir -p "$work/swarm" && cp -r swarm/monitoring "$work/swarm" && ln -s "$root/charts" "$work/charts" \
    && { sed "s|paxos-node|${IMAGE%:*}|" swarm/orders.yaml && archive_fields '' | head -n 1 | sed 's/^/  /'; } > "$work/swarm/orders.yaml" \
    && control swarm deploy -f "$work/swarm/orders.yaml" && store put colour blue && store backup now --wait
}

# Appends each notification to a file.
start_hook() {
  python3 -c '
import http.server, sys
class Hook(http.server.BaseHTTPRequestHandler):
    def do_POST(self):
        print(self.rfile.read(int(self.headers["Content-Length"])).decode(), flush=True)
        self.send_response(200)
        self.end_headers()
http.server.HTTPServer((sys.argv[1], int(sys.argv[2])), Hook).serve_forever()' "$s3_address" $HOOK_PORT > "$work/alerts" 2> /dev/null &
  hook=$!
}

# The edits of an owner: the images, the receiver, and the archive, which here has a private CA.
deploys_sample() {
  sed -i "s|https://chat.example.com|http://$s3_address:$HOOK_PORT|" "$SAMPLE/alertmanager.yml"
  sed -i -E "s|prom/(\w+):.*|localhost/\1|; s|paxos-node:.*|$IMAGE|
    s|orders-s3|$SECRET_PREFIX-credentials|; s|orders-keys|$SECRET_PREFIX-keys|
    s|(s3://backups/orders)|\1?endpoint=https://$s3_address:$S3_PORT\n      PAXOS_ARCHIVE_CA_FILE: /run/secrets/archive-ca|
    s|(secrets: \[archive-credentials)|\1, archive-ca|; \$a\\  archive-ca: {name: $SECRET_PREFIX-ca.crt, external: true}" \
    "$SAMPLE/stack.yml"
  docker stack deploy --resolve-image never --compose-file "$SAMPLE/stack.yml" monitoring
}

# Arguments: an expression, and its one value.
measures() {
  local process
  process=$(docker inspect --format '{{.State.Pid}}' "$(docker ps --quiet --filter name=monitoring_prometheus)") \
    && nsenter --target "$process" --net curl --silent --noproxy '*' --data-urlencode "query=$1" http://127.0.0.1:9090/api/v1/query \
      | jq --exit-status --arg value "$2" '.data.result[0].value[1] == $value'
}

has_no_alert() {
  measures 'count(ALERTS) or vector(0)' 0 && [[ ! -s $work/alerts ]]
}

reports_outage() {
  docker service scale --detach orders_acceptor2=0 orders_acceptor3=0 && within 240 grep -q PaxosStoreDown "$work/alerts"
}

for program in weed prometheus prometheus-alertmanager python3; do
  command -v "$program" > /dev/null || skip "there is no $program"
done
enter_namespaces tests/swarm/monitoring.sh "$@"
trap stop_all EXIT
check "an engine forms a swarm" forms_swarm 1
ip -n host1 route add default via "$s3_address"
check "the images are made" builds_images
check "the secrets are made" makes_secrets
start_s3
start_hook
check "S3 has an empty bucket" within 90 creates_bucket
check "the store starts with an archive" starts_store
check "the sample is deployed" deploys_sample
check "all three nodes are scraped" within 120 measures 'count(paxos_ready{pod=~"acceptor."} == 1)' 3
check "the archive is verified, and the learners know it" within 420 measures 'max(paxos_archive_verified_time_seconds) > bool 0' 1
check "a healthy store raises no alert" has_no_alert
check "an outage reaches the receiver" reports_outage
end_checks
