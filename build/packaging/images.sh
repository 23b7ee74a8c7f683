# The images as archives. Each is an OCI image layout that also has the manifest of 'docker save', so both kinds of tools read it. They are
# written without an engine, which would need privileges. The tests hold their configuration to that of the Dockerfiles.
# shellcheck disable=SC2153,SC2154 # build/package and release.sh set the variables.

readonly OCI=application/vnd.oci.image

# Downloads the C libraries of an architecture into FOLDER/archives, and unpacks them into FOLDER/root. apt has a state of its own there, so
# this machine is not changed.
fetch_libraries() {
  local architecture=$1 folder=$2 deb
  local apt=(timeout 300 apt-get -qq -o "APT::Architecture=$architecture" -o "APT::Architectures=$architecture" -o "Dir::State=$folder"
    -o "Dir::State::status=$folder/status" -o "Dir::Cache=$folder" -o "APT::Sandbox::User=$(id -un)" -o Acquire::Languages=none)
  mkdir -p "$folder"/{lists,archives}/partial
  touch "$folder/status"
  if ! { "${apt[@]}" update && "${apt[@]}" install --download-only --no-install-recommends libc6 libssl3; } < /dev/null >&2; then
    refuse "apt-get could not download libc6 and libssl3 for $architecture. Add a source that has them, or leave it out with --platform."
  fi
  for deb in "$folder"/archives/*.deb; do
    dpkg-deb --extract "$deb" "$folder/root"
  done
}

# Records the packages that an image has libraries of, where vulnerability scanners look for them, with their licences.
record_libraries() {
  local libraries=$1 image=$2 deb name
  install -m 644 /etc/os-release "$image/etc/"
  mkdir -p "$image/var/lib/dpkg/status.d"
  for deb in "$libraries"/archives/*.deb; do
    if dpkg-deb --fsys-tarfile "$deb" | tar --list | grep -xFf <(cd "$image" && find . -type f -name '*.so*') > /dev/null; then
      name=$(dpkg-deb --field "$deb" Package)
      dpkg-deb --field "$deb" > "$image/var/lib/dpkg/status.d/$name"
      install -D -m 644 -t "$image/usr/share/doc/$name" "$libraries/root/usr/share/doc/$name/copyright"
    fi
  done
}

# Stores standard input in a layout under its digest, and prints its descriptor. Arguments: the layout and the media type.
add_blob() {
  local blobs=$1/blobs/sha256 digest
  mkdir -p "$blobs"
  cat > "$blobs/new"
  digest=$(sha256 "$blobs/new")
  mv "$blobs/new" "$blobs/$digest"
  echo "{\"mediaType\": \"$2\", \"digest\": \"sha256:$digest\", \"size\": $(stat --format %s "$blobs/$digest")}"
}

write_layout() {
  local program=$1 architecture=$2 files=$3 layout=$4 layer config
  layer=$(gzip -n < "$files" | add_blob "$layout" "$OCI.layer.v1.tar+gzip")
  config=$(jq -cn --from-file "$root/build/packaging/image-config.jq" --arg name "$program" --arg architecture "$architecture" \
    --arg layer "sha256:$(sha256 "$files")" --arg created "$(release_date +%FT%TZ)" --arg version "$VERSION" --arg revision "$REVISION" \
    --arg source "$source_url" --arg license "$LICENSE" --arg summary "${SUMMARY[$program]}" | add_blob "$layout" "$OCI.config.v1+json")
  echo "{\"schemaVersion\": 2, \"mediaType\": \"$OCI.manifest.v1+json\", \"config\": $config, \"layers\": [$layer]}" \
    | add_blob "$layout" "$OCI.manifest.v1+json" \
    | jq --arg name "$program" --arg tag "$VERSION" --arg architecture "$architecture" '{schemaVersion: 2, manifests: [. + {
        platform: {os: "linux", $architecture},
        annotations: {"io.containerd.image.name": "docker.io/library/\($name):\($tag)", "org.opencontainers.image.ref.name": $tag}}]}' \
      > "$layout/index.json"
  jq --arg tag "$program:$VERSION" 'map("blobs/" + (.digest | sub(":"; "/"))) | [{Config: .[0], RepoTags: [$tag], Layers: .[1:]}]' \
    <<< "[$config, $layer]" > "$layout/manifest.json"
  echo '{"imageLayoutVersion": "1.0.0"}' > "$layout/oci-layout"
}

# Arguments: the platform, the image, the folder with the programs, and that with the C libraries.
make_image() {
  local platform=$1 name=$2 libraries=$4 program contents=("${2/etcd/node}")
  local folder=$work/$platform/$name target=$packages/images/$name-$VERSION-$platform
  make_image_root "$folder/root" "$3/${contents[0]}" "${MACHINE[$platform]}" "$libraries/root"
  record_libraries "$libraries" "$folder/root"
  if [[ $name == paxos-etcd ]]; then
    add_etcd_tools "$folder/root" "$3/paxosctl"
    contents+=(paxosctl)
  fi
  for program in "${contents[@]}"; do
    add_notices "$root" "$program" "$folder/root"
  done
  bill_of_materials container "$name" "$folder/root" "${contents[@]}" > "$target.cdx.json"
  cp "$target.cdx.json" "$folder/root/usr/share/doc/${contents[0]}/bom.cdx.json"
  pack_layer "$name" "$folder"
  write_layout "$name" "${ARCHITECTURE[$platform]}" "$folder/layer.tar" "$folder/layout"
  pack --create --file "$target.tar" --directory "$folder/layout" oci-layout index.json manifest.json blobs
}

# Makes FOLDER/layer.tar of FOLDER/root. Arguments: the image, and that folder.
pack_layer() {
  local folder=$2
  [[ $1 != paxos-etcd ]] || mv "$folder/root/tmp" "$folder/"
  pack --create --file "$folder/layer.tar" --directory "$folder/root" .
  if [[ $1 == paxos-node ]]; then
    # A new volume gets the owner of the folder that it is mounted on.
    mkdir "$folder/data" "$folder/stamps"
    pack --append --file "$folder/layer.tar" --owner 10001 --group 10001 --directory "$folder" ./data ./stamps
  elif [[ $1 == paxos-etcd ]]; then
    pack --append --file "$folder/layer.tar" --mode 1777 --directory "$folder" ./tmp
  fi
}

# Arguments: the platform, and the folder with its programs.
make_images() {
  local platform=$1 programs=$2 libraries=$work/$1/libraries image
  mkdir -p "$packages/images"
  fetch_libraries "${ARCHITECTURE[$platform]}" "$libraries"
  for image in "${IMAGES[@]}"; do
    make_image "$platform" "$image" "$programs" "$libraries"
  done
}
