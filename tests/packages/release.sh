# build/release, with a real registry and a stand-in for gh. The checks follow one release from its refusals to its use.
# shellcheck disable=SC2154 # packages.sh sets root and work, and serve_registry sets registry.
readonly FORGE=$work/forge
readonly TAG=v$VERSION
readonly CANDIDATE="$work/my packages"
readonly ASSETS=$FORGE/releases/download/$TAG

serve_forge() {
  local port
  port=$(free_port)
  forge_url=http://127.0.0.1:$port
  mkdir -p "$FORGE"/{tags,drafts,releases/download/v0.0.1}
  serve python3 -m http.server --bind 127.0.0.1 --directory "$FORGE" "$port"
  within 30 curl --silent --fail --output /dev/null "$forge_url"
}

make_candidate() {
  revision=$(skopeo inspect "oci-archive:$(image_archive paxos-node "$PLATFORM")" | jq -r '.Labels["org.opencontainers.image.revision"]')
  cp -r "$PACKAGES" "$CANDIDATE" && tests/packages/stand-ins/packages "$CANDIDATE" "$OTHER_PLATFORM" "$revision"
}

# Arguments: options that replace the usual ones.
release() {
  at_home PATH="$root/tests/packages/stand-ins:${HELM%/*}:$PATH" FORGE="$FORGE" FORGE_URL="$forge_url" FORGE_FAULT="${fault:-}" \
    "$root/build/release" --tag "$TAG" --registry "$registry/Owner/Paxos" --packages "$CANDIDATE" --plain-http "$@"
}

nothing_is_published() {
  [[ ! -e $ASSETS/SHA256SUMS ]] && curl --silent --fail "http://$registry/v2/_catalog" | grep -v owner/paxos
}

# Arguments: the message, and options.
release_is_refused() {
  ends_with 2 "$1" release "${@:2}" && [[ ! -e $FORGE/drafts/$TAG ]] && nothing_is_published
}

refuses_incomplete_packages() {
  local folder=$work/incomplete
  cp -r --link "$CANDIDATE" "$folder" && rm "$folder"/images/*"$OTHER_PLATFORM.tar" \
    && release_is_refused 'must hold the unchanged output' --packages "$folder" \
    && sed -i "/$OTHER_PLATFORM.tar$/d" "$folder/SHA256SUMS" && release_is_refused 'a release has every platform' --packages "$folder"
}

refuses_other_compiler() {
  local folder=$work/unpinned
  cp -r "$CANDIDATE" "$folder" && tests/packages/stand-ins/packages "$folder" "$OTHER_PLATFORM" "$revision" 10.0.0 \
    && release_is_refused 'compiled with .NET 10.0.0' --packages "$folder"
}

refuses_foreign_release() {
  mkdir "$ASSETS" && release_is_refused 'did not make' && rmdir "$ASSETS"
}

# Arguments: the fault of the stand-in, the exit code, the message, and options.
release_fails() {
  local fault=$1
  ends_with "$2" "$3" release "${@:4}" && nothing_is_published
}

assets_are_complete() (
  cd "$ASSETS" && diff <(find "$CANDIDATE" -type f -printf '%f\n' | sort) <(find . -type f -printf '%P\n' | sort) \
    && diff <(sha256sum -- * | grep -v ' SHA256SUMS$' | sort) <(sort SHA256SUMS)
)

krew_finds_archives() {
  local uri sum
  grep " uri: $forge_url/" "$ASSETS/paxos.yaml" || return 1
  while read -r uri && read -r sum; do
    [[ $uri == "$forge_url"/* && $(curl --silent --fail "$uri" | sha256sum) == "$sum  -" ]] || return 1
  done < <(sed -nE 's/^ *(uri|sha256): //p' "$ASSETS/paxos.yaml")
}

# Arguments: the chart, as helm names it.
chart_names_registry() {
  prints "$registry/owner/paxos/paxos-operator:$VERSION" at_home "$HELM" template --kube-version 1.34.0 --version "$VERSION" paxos "$@"
}

release_is_helm_repository() {
  grep "digest: $(sha256sum "$ASSETS"/paxos-operator-*.tgz | cut -c -64)" "$ASSETS/index.yaml" \
    && chart_names_registry paxos-operator --repo "$forge_url/releases/download/$TAG"
}

# An image's configuration has the digests of its layers. Arguments: the platform and its architecture.
registry_has_images() {
  local program
  for program in paxos-node paxos-etcd paxos-operator; do
    skopeo --override-arch "$2" inspect --config --tls-verify=false "docker://$registry/owner/paxos/$program:$VERSION" > "$work/pushed" \
      && skopeo inspect --config "oci-archive:$ASSETS/$program-$VERSION-$1.tar" | diff - "$work/pushed" || return 1
  done
}

published_node_runs() {
  local image=$registry/owner/paxos/paxos-node:$VERSION
  grep -F ":-$image}" "$ASSETS/compose.yaml" && prints "$VERSION" docker run --rm --network none "$image" --version \
    && docker image rm "$image"
}

names_only_published_images() {
  at_home "$HELM" template --kube-version 1.34.0 --version "$VERSION" --plain-http "oci://$registry/owner/paxos/charts/paxos" \
    > "$work/chart.yaml" && ls "$ASSETS"/{install,combined,application}.yaml || return 1
  grep -E '^[ -]*(image|repository): [^{]' "$work/chart.yaml" "$ASSETS"/*.yaml > "$work/images" \
    && ! grep -vE "$registry/owner/paxos/paxos-(node|etcd|operator)\b" "$work/images"
}

test_release() {
  serve_registry && serve_forge && make_candidate || return 1
  check "a tag of another version is not released" release_is_refused "--tag must be $TAG" --tag v0.0.1
  check "a registry without a path is refused" release_is_refused 'must be HOST/PATH' --registry "$registry"
  check "a tag that was not pushed is refused" release_is_refused "git push origin $TAG"
  echo 0123abc > "$FORGE/tags/$TAG"
  check "packages of another commit are refused" release_is_refused "$TAG is 0123abc"
  echo "$revision" > "$FORGE/tags/$TAG"
  check "incomplete packages are refused" refuses_incomplete_packages
  check "so are those of another compiler" refuses_other_compiler
  check "a release that was made by hand is left alone" refuses_foreign_release
  check "nothing is published if the releases cannot be listed" release_fails list 1 ''
  check "nor if an upload breaks off" release_fails upload 1 'run the same command again'
  check "nor if an asset arrives damaged" release_fails damage 2 'does not hold exactly what was uploaded'
  check "nor if the registry refuses" release_fails '' 1 'Pushing to' --registry "${forge_url#*//}/paxos"
  check "the next run publishes the release" prints "$TAG is published" release
  check "one more changes nothing" prints 'nothing was changed' release
  check "the release has every package, with its checksum" assets_are_complete
  check "its krew manifest leads to its archives" krew_finds_archives
  check "it is a Helm repository" release_is_helm_repository
  check "the registry's chart names the registry's image" \
    chart_names_registry "oci://$registry/owner/paxos/charts/paxos-operator" --plain-http
  check "so do the plain chart, install.yaml and every sample" names_only_published_images
  check "the registry has the images for $PLATFORM" registry_has_images "$PLATFORM" "$ARCHITECTURE"
  check "it has those for $OTHER_PLATFORM under the same tag" registry_has_images "$OTHER_PLATFORM" "$OTHER_ARCHITECTURE"
  check "Docker pulls and runs the image that the Compose file names" published_node_runs
}
