# The Helm repository, and the manifest with which krew installs 'kubectl paxos'.
# shellcheck disable=SC2154 # build/package sets root, work, packages and source_url.

# The index names the charts by relative URLs, so the folder is a repository wherever it is served. Argument: the program helm.
make_helm_repository() {
  "$1" package "${CHARTS[@]/#/"$root"/charts/}" --destination "$packages/helm" > /dev/null
  "$1" repo index "$packages/helm"
}

# Arguments: the URL of the packages' folder, and the platforms.
make_krew_manifest() {
  local url=${1%/} platform name
  shift
  mkdir "$packages/krew"
  cat > "$packages/krew/paxos.yaml" << MANIFEST
apiVersion: krew.googlecontainertools.github.com/v1alpha2
kind: Plugin
metadata:
  name: paxos
spec:
  version: v$VERSION
  homepage: $(jq -n --arg url "$source_url" '$url')
  shortDescription: Inspect and restart PaxosClusters
  description: |
    Shows the nodes, leader, quorum and roll-out of a PaxosCluster, restarts
    its pods one by one, and collects a report for troubleshooting.
  platforms:
MANIFEST
  for platform in "$@"; do
    name=$(archive_name "$platform")
    cat << PLATFORM
  - selector:
      matchLabels: {os: linux, arch: ${ARCHITECTURE[$platform]}}
    uri: $url/$name.tar.gz
    sha256: $(sha256 "$packages/$name.tar.gz")
    files:
    - {from: $name/paxosctl, to: .}
    - {from: $name/LICENSE, to: .}
    - {from: $name/THIRD-PARTY-NOTICES, to: .}
    bin: paxosctl
PLATFORM
  done >> "$packages/krew/paxos.yaml"
}
