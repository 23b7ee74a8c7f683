# Bills of materials, in CycloneDX format.
# shellcheck disable=SC2153,SC2154 # build/package and release.sh set the variables.

# Prints the libraries and files of a package. Arguments: its CycloneDX type, its name, the folder with its files, and its programs.
bill_of_materials() {
  local type=$1 name=$2 folder=$3 program runtime locks=()
  runtime=$(runtime_version)
  for program in "${@:4}"; do
    locks+=("$root/${PROJECT[$program]}/packages.lock.json")
  done
  jq --slurp --from-file "$root/build/packaging/bom.jq" --arg type "$type" --arg name "$name" --arg version "$VERSION" \
    --arg license "$LICENSE" --arg runtime "$runtime" --arg distribution "$(sed -n 's/^ID=//p' /etc/os-release)" \
    --rawfile debs <([[ $type != container ]] || cat "$folder"/var/lib/dpkg/status.d/*) \
    --rawfile files <(cd "$folder" && find . -type f -print0 | LC_ALL=C sort -z | xargs -0 sha256sum) "${locks[@]}"
}
