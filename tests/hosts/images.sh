# Hosts reach no registry, so they import archives. These are kept for hosts that start later.

readonly PAUSE_IMAGE=docker.io/library/pause:1

load_images() {
  local archive host
  for archive in "$@"; do
    for host in h{1..9}; do
      ! is_on "$host" || host_ctr "$host" images import "$archive" > /dev/null
    done
    # The names sort by time, so the last image of a tag wins on every host.
    cp "$archive" "$TEST_HOSTS/images/$$.part"
    mv "$TEST_HOSTS/images/$$.part" "$TEST_HOSTS/images/$(date +%s%N).tar"
  done
}

# Copies a program to /app and links it on the PATH, with this machine's C libraries. Arguments: the image's root, the name, the program.
add_program() {
  local loader needed
  [[ ! -e $3.dll ]] || refuse "An image needs native programs, and $3 needs .NET."
  install -D "$3" "$1/app/$2"
  ln -s "/app/$2" "$1/usr/local/bin/$2"
  mapfile -t needed < <(needed_libraries "$3")
  # .NET opens libssl by its name.
  copy_libraries '' "$1" "$(uname -m)" "${needed[@]}" libssl.so.3
  loader=$(LC_ALL=C readelf --program-headers "$3" | sed -nE 's/.*program interpreter: (.*)\]/\1/p')
  [[ -z $loader ]] || install -D "$loader" "$1$loader"
}

# Arguments: the tags with commas between them, and NAME=PROGRAM for each program. default_argument may have one for the entry point.
make_image() {
  local folder program layer
  umask 022
  folder=$(mktemp -d "$TEST_HOSTS/image.XXXXXX")
  mkdir -p "$folder"/root/{usr/local/bin,tmp}
  chmod 1777 "$folder/root/tmp"
  for program in "${@:2}"; do
    [[ $program == ?*=* ]] || refuse "A program must be given as NAME=PROGRAM. It is '$program'."
    add_program "$folder/root" "${program%%=*}" "${program#*=}"
  done
  tar --create --mtime @0 --sort name --file "$folder/layer.tar" --directory "$folder/root" .
  layer=$(openssl dgst -sha256 -r "$folder/layer.tar")
  jq -n --arg layer "sha256:${layer%% *}" --arg program "/app/${2%%=*}" --arg argument "${default_argument:-}" --arg cpu "$(uname -m)" '{
    os: "linux", architecture: {x86_64: "amd64", aarch64: "arm64"}[$cpu], rootfs: {type: "layers", diff_ids: [$layer]},
    config: {User: "10001:10001", Env: ["PATH=/usr/local/bin"], Entrypoint: [$program], Cmd: ([$argument] - [""])}}' > "$folder/config.json"
  jq -n --arg tags "$1" '[{Config: "config.json", RepoTags: ($tags / ","), Layers: ["layer.tar"]}]' > "$folder/manifest.json"
  tar --create --file "$folder/image.tar" --directory "$folder" manifest.json config.json layer.tar
  load_images "$folder/image.tar"
  rm -r "$folder"
}

# The first container of each pod only holds its namespaces.
make_pause_image() {
  default_argument=infinity make_image "$PAUSE_IMAGE" "sleep=$(type -P sleep)"
}
