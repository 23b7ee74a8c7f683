# What all packages of a release share.
# shellcheck disable=SC2034,SC2154 # build/package sets root, and its other parts read the constants.
readonly PROGRAM_NAMES=(paxos-node paxosctl paxos-operator)
readonly IMAGES=(paxos-node paxos-etcd paxos-operator)
readonly CHARTS=(paxos-operator paxos)
readonly LICENSE=Apache-2.0
readonly AUTHORS='The PaxosOperator authors'
# A platform's processor as the kernel and gcc name it, and as Debian, Docker and krew do.
declare -rA MACHINE=([linux-x64]=x86_64 [linux-arm64]=aarch64)
declare -rA ARCHITECTURE=([linux-x64]=amd64 [linux-arm64]=arm64)
declare -rA SUMMARY=(
  [paxos-node]='node of a strongly consistent key-value store with the API of etcd'
  [paxos-etcd]='strongly consistent key-value store that starts wherever the image of etcd does'
  [paxosctl]='client and administration tool for Paxos clusters'
  [paxos-operator]='Kubernetes operator for Paxos clusters'
)

VERSION=$(source_version "$root")
REVISION=$(git -C "$root" describe --always --dirty --abbrev=40 --exclude '*' 2> /dev/null || echo unknown)
# Files in packages have the commit's time, so that the same programs give the same archive.
: "${SOURCE_DATE_EPOCH:=$(git -C "$root" log -1 --format=%ct 2> /dev/null || date +%s)}"
export SOURCE_DATE_EPOCH

# A remote's URL may contain a password or a token.
origin_url() {
  { git -C "$root" remote get-url origin 2> /dev/null || echo "$root"; } | sed -E 's#://[^/]*@#://#; s#^/#file:///#'
}

# skopeo takes a name whose first part has no dot and no port for one on Docker Hub.
check_registry() {
  [[ $1 =~ ^[a-z0-9-]+([.:][a-z0-9-]+)+(/[a-z0-9._-]+)+$ ]] \
    || refuse "--registry must be HOST/PATH, such as registry.example.com/paxos. It is '$1'."
}

# Makes YAML files name the images of a registry. Arguments: HOST/PATH, and the files.
name_images() {
  sed -i -E "s#((image|repository): \"?|:-)(registry\.example\.com/)?(paxos-(node|etcd|operator))\b#\1$1/\4#" "${@:2}"
}

# A package has no sources to build an image from. Argument: the folder that gets the file.
copy_compose_file() {
  grep -vE '^ +(build|pull_policy):' "$root/manifests/compose.yaml" > "$1/compose.yaml"
}

release_date() {
  LC_ALL=C date --utc --date "@$SOURCE_DATE_EPOCH" "$@"
}

sha256() {
  sha256sum < "$1" | cut -d ' ' -f 1
}

# tar, without a trace of who packs and when.
pack() {
  tar --sort=name --mtime "@$SOURCE_DATE_EPOCH" --owner 0 --group 0 --numeric-owner --mode u+w,go+rX,go-w "$@"
}

write_checksums() {
  local sums
  sums=$(cd "$1" && find . -type f -printf '%P\0' | LC_ALL=C sort -z | xargs -0 sha256sum)
  echo "$sums" > "$1/SHA256SUMS"
}
