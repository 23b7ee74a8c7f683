# The images, and the Compose file.
# shellcheck disable=SC2154 # packages.sh sets root and work.
registry=

image_archive() {
  echo "$PACKAGES/images/$1-$VERSION-$2.tar"
}

# Loads an image, and names it RUN:PROGRAM-PLATFORM. Its own name goes back to the image that had it.
load_image() {
  local name=$1:$VERSION before
  before=$(docker image ls --quiet "$name")
  prints "Loaded image: $name" docker load --input "$(image_archive "$@")" && docker tag "$name" "$RUN:$1-$2" \
    && if [[ -n $before ]]; then docker tag "$before" "$name"; else docker image rm "$name"; fi
}

# Arguments: the program, the platform and its architecture.
is_described() {
  local archive files=$work/files-$1-$2
  archive=$(image_archive "$1" "$2")
  load_image "$1" "$2" && docker image inspect "$RUN:$1-$2" | jq --exit-status --arg version "$VERSION" --arg architecture "$3" '.[0]
    | .Architecture == $architecture and (.Config.Labels | with_entries(.key |= ltrimstr("org.opencontainers.image."))
    | .version == $version and .licenses == "Apache-2.0" and (.source | length > 0))' || return 1
  mkdir "$files" && tar -xOf "$archive" "$(tar -xOf "$archive" manifest.json | jq -r '.[0].Layers[0]')" | tar -xz -C "$files" \
    && diff <(cd "$files" && find . -type f ! -name bom.cdx.json -exec sha256sum {} + | sort) \
      <(jq -r '.components[] | select(.type == "file") | "\(.hashes[0].content)  .\(.name)"' "${archive%.tar}.cdx.json" | sort) \
    && grep 'pkg:deb/.*/libc6@' "${archive%.tar}.cdx.json" && grep 'pkg:deb/.*/libssl3' "${archive%.tar}.cdx.json" \
    && grep pkg:nuget/Google.Protobuf@ "${archive%.tar}.cdx.json"
}

# Leaves the image's /usr/share in $work/share. Arguments: the program and its image.
has_notices() {
  local program=${1/etcd/node}
  local part=${program#paxos-} documents=$work/share/doc/$program
  rm -rf "${work:?}/share"
  docker create --name "$RUN-notices" "$2" || return 1
  docker cp "$RUN-notices:/usr/share" - | tar -x -C "$work"
  docker rm --volumes "$RUN-notices"
  [[ $1 != paxos-etcd ]] || has_licences cli/Paxos.Cli "$work/share/doc/paxosctl/THIRD-PARTY-NOTICES" || return 1
  cmp LICENSE "$documents/LICENSE" && has_licences "$part/Paxos.${part^}" "$documents/THIRD-PARTY-NOTICES"
}

# For an image on an empty base, which brings its own C libraries.
has_all_notices() {
  has_notices "$@" && ls "$work"/share/doc/{libc6,libssl3*}/copyright "$work"/share/common-licenses/{LGPL-2.1,Apache-2.0} || return 1
  [[ $1 == paxos-operator ]] || ls "$work/share/doc/ca-certificates/copyright"
}

has_time_zones() {
  has_notices paxos-node "$1" && [[ -s $work/share/zoneinfo/Europe/Berlin ]]
}

local_image_has_notices() {
  build_image "$root" "$1" "$RUN:$1-local" docker && has_all_notices "$1" "$RUN:$1-local"
}

# Sets registry to HOST:PORT. All parts share one. Argument: its address, unless it is on loopback.
# shellcheck disable=SC2120 # on-hosts.sh gives one.
serve_registry() {
  [[ -z $registry ]] || return 0
  registry=${1:-127.0.0.1:$(free_port)}
  echo "{version: 0.1, storage: {filesystem: {rootdirectory: '$work/registry'}}, http: {addr: '$registry'}}" > "$work/registry.yaml"
  serve env PATH="$root/artifacts/docker-registry/usr/bin:$PATH" docker-registry serve "$work/registry.yaml"
  within 30 curl --silent --fail "http://$registry/v2/" > /dev/null
}

registry_takes_images() {
  serve_registry \
    && skopeo copy --dest-tls-verify=false "oci-archive:$(image_archive paxos-node "$PLATFORM")" "docker://$registry/node:oci" \
    && prints "\"Architecture\": \"$ARCHITECTURE\"" skopeo inspect --tls-verify=false "docker://$registry/node:oci" \
    && docker tag "$RUN:paxos-node-$PLATFORM" "$registry/node" && docker push "$registry/node" && docker image rm "$registry/node"
}

compose() {
  local program=(docker compose)
  docker compose version > /dev/null 2>&1 || program=(docker-compose)
  NODE_IMAGE=$RUN:paxos-node-$PLATFORM "${program[@]}" --project-name "$RUN" --file "$PACKAGES/compose.yaml" "$@"
}

compose_up() {
  compose up --detach && within 120 curl --silent --fail --fail-early --max-time 5 'http://127.0.0.1:[8001-8010]/readyz'
}

compose_serves() {
  grep "paxos-node:$VERSION}" "$PACKAGES/compose.yaml" && compose_up && serves_soon at_home "$UNPACKED/paxosctl" --endpoints localhost:6001
}

compose_keeps_data() {
  compose down && compose_up && has_data at_home "$UNPACKED/paxosctl" --endpoints localhost:6002 && compose down --volumes
}

test_images() {
  local program
  for program in paxos-node paxos-etcd paxos-operator; do
    check "$program for $PLATFORM loads, with labels and a true list of its files" is_described "$program" "$PLATFORM" "$ARCHITECTURE"
    check "it has the licences of all that is in it" has_all_notices "$program" "$RUN:$program-$PLATFORM"
    check "so has the image that is built from this machine's files" local_image_has_notices "$program"
  done
  check "the node's image has the command etcd" \
    prints 'etcd Version' docker run --rm --network none --entrypoint etcd "$RUN:paxos-node-$PLATFORM" -version
  check "it knows time zones" has_time_zones "$RUN:paxos-node-$PLATFORM"
  check "a registry takes the images" registry_takes_images
  check "Compose starts the ten nodes on their documented ports" compose_serves
  check "their data outlasts the containers" compose_keeps_data
}
