# The archive: all programs, to be run where they are unpacked.
# shellcheck disable=SC2154 # build/package sets root, work, packages and source_url.

archive_name() {
  echo "paxos-$VERSION-$1"
}

# Arguments: the platform, and the folder with its programs.
make_archive() {
  local platform=$1 programs=$2 folder
  folder=$work/$platform/$(archive_name "$platform")
  mkdir -p "$folder/samples"
  cp -r "$programs"/* "$work/share" "$root/LICENSE" "$root/build/archive/README.md" "$folder/"
  write_notices "${PROGRAM_NAMES[@]}" > "$folder/THIRD-PARTY-NOTICES"
  cp "$root"/manifests/samples/*.yaml "$root/build/deb/node.yaml" "$folder/samples/"
  copy_compose_file "$folder/samples"
  [[ -z $registry ]] || name_images "$registry" "$folder"/samples/*
  sed "s/^machine=.*/machine=${MACHINE[$platform]}/" "$root/build/archive/install.sh" > "$folder/install.sh"
  chmod +x "$folder/install.sh"
  write_checksums "$folder"
  bill_of_materials application paxos "$folder" "${PROGRAM_NAMES[@]}" > "$packages/${folder##*/}.cdx.json"
  # The format is gzip's, and the file is 3% smaller than gzip makes it.
  pack --create --use-compress-program 'libdeflate-gzip -10 -c' \
    --file "$packages/${folder##*/}.tar.gz" --directory "${folder%/*}" "${folder##*/}"
}
