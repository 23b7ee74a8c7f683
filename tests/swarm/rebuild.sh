#!/usr/bin/env bash
# The image is rebuilt under the same tag, on a swarm of one host. It needs root. The engine uses containerd's image store if it has one,
# as from version 24 on, because that store deletes an image that has lost its last tag.
set -uo pipefail
root=$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)
cd "$root" || exit
source tests/swarm/tools.sh
source tests/swarm/several-hosts.sh

engine_settings='{"features": {"containerd-snapshotter": true}}'
endpoints=$NETWORK.1:6001

deploys() {
  cat > "$work/cluster.yaml" << RESOURCE
apiVersion: paxos.dev/v1alpha1
kind: PaxosCluster
metadata: {name: $STACK}
spec:
  version: "$VERSION"
  image: {repository: ${IMAGE%:*}}
  layout: Combined
  acceptors: {replicas: 1, storage: {size: 1Gi}}
  publish: {clientFrom: 6001}
RESOURCE
  control swarm deploy -f "$work/cluster.yaml"
}

call() {
  control --endpoints "$endpoints" --timeout 20s "${client_options[@]}" "$@"
}

id_of() {
  docker image inspect --format '{{.Id}}' "$1"
}

starts() {
  deploys && use_tls && call put colour red && first_build=$(id_of "$IMAGE")
}

rebuilds() {
  printf 'FROM %s\nLABEL build=second\n' "$IMAGE" | DOCKER_BUILDKIT=0 docker build --tag "$IMAGE" - \
    && docker image prune --force && [[ $(id_of "$IMAGE") != "$first_build" ]]
}

# Without a tag, only the running container would keep the image.
first_build_has_tag() {
  docker image inspect --format '{{.RepoTags}}' "$first_build" | grep -F "localhost/paxos-pinned/$STACK"
}

# Argument: the id of an image.
serves_with() {
  [[ $(docker inspect --format '{{.Image}}' "$(container acceptor1)") == "$1" && $(call get colour --print-value-only) == red ]]
}

comes_back() {
  local killed
  killed=$(container acceptor1)
  docker rm --force "$killed" && within 90 has_new_container acceptor1 "$killed" && within 60 serves_with "$first_build"
}

upgrades() {
  control swarm upgrade --image "$IMAGE" --allow-downtime && serves_with "$(id_of "$IMAGE")"
}

check_stack() {
  docker info --format 'Engine {{.ServerVersion}}, {{.Driver}}, {{.DriverStatus}}'
  check "a stack starts" starts
  check "the image is rebuilt under its tag" rebuilds
  check "a second deployment restarts nobody" without_restart deploys
  check "the first build still has a tag" first_build_has_tag
  check "a killed node comes back with the first build" comes_back
  check "an upgrade installs the second build" upgrades
}

enter_namespaces tests/swarm/rebuild.sh "$@"
check "an engine forms a swarm" forms_swarm 1
[[ $failed -ne 0 ]] || check_stack
end_checks
