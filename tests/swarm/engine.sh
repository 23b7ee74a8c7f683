#!/usr/bin/env bash
# Runs the ten-node stack on a real engine, as a swarm of one. Starts a daemon if none runs, and removes everything that it created.
# The last line is "N passed, N failed"; where no engine can run it is "skipped: why", which is a failure in CI.
set -uo pipefail
root=$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)
cd "$root" || exit
source tests/swarm/tools.sh

# The documented resource with the second image, as it is after the upgrade; and the same with another memory limit for the proposers.
readonly UPGRADED=$work/upgraded.yaml
readonly LARGER=$work/larger.yaml
# The secrets that the golden stacks name and that their user has to make.
readonly EXTERNAL_SECRETS=(key orders-key orders-s3 old-s3 s3-ca old-ca etcd-ca etcd-client etcd-user)

# Checks a stack with the engine's client and its manager. The host is drained, so nothing starts.
accepts() {
  local name=$1 file=$2 services
  if docker stack config --help > /dev/null 2>&1; then
    docker stack config --compose-file "$file" > /dev/null || return 1
  fi
  docker stack deploy --resolve-image never --compose-file "$file" "$name" || return 1
  services=$(docker stack services --quiet "$name" | wc -l)
  remove_stack "$name" && [[ $services -eq $(grep -cE '^    image:' "$file") ]]
}

accepts_golden_stacks() {
  local host file name
  docker swarm init --advertise-addr 127.0.0.1 > /dev/null 2>&1
  host=$(docker info --format '{{.Swarm.NodeID}}')
  update_host --availability drain "$host"
  for name in "${EXTERNAL_SECRETS[@]}"; do
    echo unused | docker secret create "$name" - > /dev/null
  done
  for file in tests/Paxos.Swarm.Tests/Stacks/*/stack.yml; do
    name=$(basename "$(dirname "$file")")
    check "the engine accepts the stack '$name'" accepts "golden-$name" "$file"
  done
  docker secret rm "${EXTERNAL_SECRETS[@]}" > /dev/null
  update_host --availability active "$host"
}

pages() {
  local port
  for port in {8001..8010}; do
    curl --silent --fail --max-time 5 "http://localhost:$port/view-logs" > "$work/page" || return 1
    grep -qi '<!doctype html' "$work/page" || return 1
  done
}

refuses_strangers() {
  XDG_CONFIG_HOME=$work/stranger refuses 'perhaps it wants TLS' control localhost 6001 read \
    && refuses 'user name is empty' control --endpoints "$endpoints" --insecure-skip-tls-verify --timeout 20s get colour
}

app_writes() {
  XDG_CONFIG_HOME=$work/stranger control --cacert "$work/$STACK.tls/clients-ca.crt" --timeout 20s \
    --user "app:$(< "$work/$STACK.tls/passwords/user_app")" put colour blue
}

generated_file_serves() {
  remove_stack "$STACK" && volumes | xargs docker volume rm && rm -r "${work:?}/$STACK.tls" \
    && control swarm generate -f "$resource" --output-file "$work/stack.yml" \
    && docker stack deploy --resolve-image never --compose-file "$work/stack.yml" "$STACK" \
    && within 120 all_ready && control localhost 6001 --timeout 20s write "novo valor" && pages
}

leader() {
  control nodes -o json | perl -0ne 'print $1 if /"name": "([^"]*)",(?:(?!"name").)*?"leader": true/s'
}

write_one() {
  control --endpoints "$endpoints" --timeout 10s write "$1"
}

reads() {
  control --timeout 20s read > "$work/read" && grep -q "$1" "$work/read"
}

disk_of() {
  curl --silent --max-time 2 "http://localhost:$1/status.json" | grep -o '"diskId":"[^"]*"' | sort -u
}

comes_back() {
  local before disk
  before=$(container acceptor1)
  disk=$(disk_of 8004)
  docker kill "$before" > /dev/null || return 1
  write_one "without acceptor1" || return 1
  within 60 has_new_container acceptor1 "$before" && within 30 is_ready 8004 && [[ -n $disk && $(disk_of 8004) == "$disk" ]]
}

# Another image gets the tag of the running one, as after a push or a build.
comes_back_with_its_program() {
  local image status
  image=$(docker image inspect --format '{{.Id}}' "$FIRST")
  tar --create --files-from /dev/null | docker import - "$FIRST" || return 1
  comes_back
  status=$?
  docker tag "$image" "$FIRST"
  return "$status"
}

leader_dies() {
  local name
  name=$(leader)
  [[ -n $name ]] && docker kill "$(container "$name")" > /dev/null && write_one "without the leader $name"
}

# --- Writes during an upgrade.

# The deployment begins while Swarm still stops the former nodes.
finds_data() {
  docker stack rm "$STACK" && control swarm deploy -f "$resource" && nothing_lost && grep -q 'novo valor' "$work/read"
}

takes_another_image() {
  ! control swarm deploy -f "$RESOURCE"
}

prepare
sed "s/version: \"$VERSION\"/version: \"$VERSION-second\"/" "$RESOURCE" > "$UPGRADED"
perl -0pe 's/(  proposers:.*?memory: )512Mi/${1}640Mi/s' "$UPGRADED" > "$LARGER"
resource=$UPGRADED
accepts_golden_stacks
build_programs "$root" && build_writers || exit 1
started=$SECONDS
check "run.sh brings ten nodes up" runs_default_stack
echo "From run.sh to ready, programs present: $((SECONDS - started)) s. Image: $(docker image inspect --format '{{.Size}}' "$FIRST") bytes."
check "run.sh may be called again, and restarts nothing" without_restart runs_default_stack
check "a write" write_one "novo valor"
check "a read" reads "novo valor"
check "ten pages" pages
check "a stranger is refused" refuses_strangers
check "the user app has its password and all keys" app_writes
check "the status has ten rows" has_rows 10
check "a killed acceptor comes back with its disk and its program" comes_back_with_its_program
check "writes go on without the leader" leader_dies
within 60 all_ready
docker tag "$FIRST" "$SECOND"
started=$SECONDS
check "an upgrade under load" under_load control swarm upgrade --stack "$STACK" --image "$SECOND"
echo "The upgrade took $((SECONDS - started)) s."
check "during the upgrade every write was answered" load_went_well
cat "$work/load.log"
check "no write was lost" nothing_lost
check "the older image is not deployed over the newer one" takes_another_image
check "the resource with the new version leaves nothing to do" has_nothing_to_do "$UPGRADED"
if [[ ${PAXOS_LONG_TESTS:-} == 1 ]]; then
  resource=$LARGER
  check "a new memory limit under load" under_load control swarm deploy -f "$resource"
  check "meanwhile every write was answered, and soon" load_went_well
  check "no write was lost then either" nothing_lost
  check_under_load "three acceptors become five and three again, and nobody restarts" without_restart grows_and_shrinks
fi
check "a third learner restarts nobody" without_restart control swarm scale learners=3 -f "$resource"
check "the status has eleven rows" has_rows 11
check "a stack that was removed finds its data again" finds_data
check "a generated file founds a stack that paxosctl finds" generated_file_serves
check "that stack refuses a stranger too" refuses_strangers
check "the stack goes without a trace" remove_stack "$STACK"
end_checks
