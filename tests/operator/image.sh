#!/usr/bin/env bash
# Runs the operator's image on a real engine: its size, its files, its messages, and a cluster that it manages on a real control plane.
# Starts a daemon if none runs, and removes everything that it created.
set -uo pipefail
root=$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)
cd "$root" || exit
source tests/Shared/engine.sh
source build/kubernetes-tools.sh

readonly IMAGE=paxos-operator:0.9.0
readonly MEGABYTES_MAX=80
readonly SERVER=tests/Paxos.ControlPlane/bin/Release/net10.0/Paxos.ControlPlane
# Restricted as in the chart. The API server is on the host, so the container uses its network.
readonly RUN=(timeout 90 docker run --rm --read-only --cap-drop ALL --security-opt no-new-privileges --network host)
# Empty files that the engine creates as mount points.
readonly ENGINES_OWN='^\.dockerenv$\|^dev/console$\|^etc/\(hostname\|hosts\|resolv.conf\)$'
kubectl=$(kubernetes_tool "$root" kubectl) || exit
server=
image_was_here=

clean() {
  docker rm --force "paxos-operator-$$"
  [[ -n $image_was_here ]] || docker image rm "$IMAGE"
  [[ -z $server ]] || kill "$server"
  [[ -z $daemon ]] || stop_engine
  rm -rf "$work"
} > /dev/null 2>&1

is_small() {
  local bytes
  bytes=$(docker image inspect --format '{{.Size}}' "$IMAGE")
  echo "$bytes bytes"
  [[ $bytes -le $((MEGABYTES_MAX * 1000 * 1000)) ]]
}

# The image has the program and its libraries only: no shell, no other program, no setuid file.
has_nothing_else() {
  local name=paxos-operator-files-$$
  docker create --name "$name" "$IMAGE" > /dev/null && docker export "$name" > "$work/files.tar"
  docker rm "$name" > /dev/null
  tar -tvf "$work/files.tar" | awk '$1 ~ /^-..x/ || $1 ~ /s/ { print $NF }' | grep -vE '\.(so|dll)(\.|$)' \
    | grep -v "$ENGINES_OWN" > "$work/programs"
  cat "$work/programs"
  [[ $(cat "$work/programs") == app/paxos-operator ]]
}

is_nobody_special() {
  [[ $(docker image inspect --format '{{.Config.User}}' "$IMAGE") == 10001:10001 ]]
}

tells_its_options() {
  "${RUN[@]}" "$IMAGE" --help > "$work/said" && grep -q -- '--watch-namespace' "$work/said"
}

# A wrong setting is reported with its value and what is allowed, and with the exit code of a wrong command line.
refuses() {
  local variable=$1 message=$2 status
  "${RUN[@]}" --env "$variable" "$IMAGE" > "$work/said" 2>&1
  status=$?
  cat "$work/said"
  [[ $status -eq 1 ]] && grep -qF -- "$message" "$work/said"
}

needs_a_server() {
  local status
  "${RUN[@]}" "$IMAGE" > "$work/said" 2>&1
  status=$?
  cat "$work/said"
  [[ $status -eq 2 ]] && grep -q 'cannot configure the API server connection' "$work/said"
}

start_server() {
  "$SERVER" "$work/kubeconfig" > "$work/server.log" 2>&1 &
  server=$!
  within 180 test -s "$work/kubeconfig" || { cat "$work/server.log"; return 1; }
  chmod 644 "$work/kubeconfig" && chmod 755 "$work"
}

control() {
  "$kubectl" --kubeconfig "$work/kubeconfig" --cache-dir "$work/kubectl" "$@"
}

# kubectl fails to wait for a condition while there is none. The first ones come with the accepted names.
defines() {
  control apply -f manifests/crd/paxosclusters.yaml \
    && control wait '--for=jsonpath={.status.acceptedNames.kind}=PaxosCluster' crd/paxosclusters.paxos.dev \
    && control wait --for=condition=Established crd/paxosclusters.paxos.dev
}

with_server() {
  "${RUN[@]}" --volume "$work/kubeconfig:/kubeconfig:ro" "$@"
}

starts() {
  with_server --detach --name "paxos-operator-$$" "$IMAGE" --kubeconfig /kubeconfig --health-port "$port"
}

is_well() {
  with_server "$IMAGE" check --kubeconfig /kubeconfig "http://127.0.0.1:$port"
}

# The pods only say that they run, so the operator must create the objects and report that the nodes do not answer.
keeps_a_cluster() {
  control apply -f manifests/samples/minimal.yaml && control wait --timeout=30s --for=condition=Reconciling pxc/minimal \
    && within 60 control get statefulset/minimal-acceptor1 statefulset/minimal-client
}

stops() {
  local status
  docker stop --time 20 "paxos-operator-$$" > /dev/null &
  status=$(docker wait "paxos-operator-$$")
  wait $!
  echo "It ended with $status."
  [[ $status == 0 ]]
}

start_engine --bridge=none --iptables=false
trap clean EXIT
docker image inspect "$IMAGE" > /dev/null 2>&1 && image_was_here=yes
check "the image is built" operator/build-images.sh paxos-operator
echo "Image: $(docker image inspect --format '{{.Size}}' "$IMAGE") bytes."
check "it has at most $MEGABYTES_MAX MB" is_small
check "it has no shell and no other program" has_nothing_else
check "its user is not root" is_nobody_special
check "it tells its options" tells_its_options
check "a wrong level is refused" refuses LOG_LEVEL=loud "--log-level must be information, debug, warning or error. It is 'loud'."
check "a wrong namespace is refused" refuses WATCH_NAMESPACE=Prod_1 "--watch-namespace must be a namespace"
check "without an API server it says so" needs_a_server
port=$(free_port)
check "the control plane" start_server
check "the definition" defines
check "it starts, without capabilities and on a read-only root" starts
check "its own check finds it well" is_well
check "it keeps a cluster" keeps_a_cluster
check "it ends well when it is asked to" stops
end_checks
