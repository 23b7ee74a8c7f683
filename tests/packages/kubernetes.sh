# The Helm repository and the kubectl plugin, on a real control plane. It runs no pods here, so the test starts the operator's image.
# shellcheck disable=SC2154 # packages.sh sets root and work.

serve_packages() {
  local port
  port=$(free_port)
  packages_url=http://127.0.0.1:$port
  serve python3 -m http.server --bind 127.0.0.1 --directory "$PACKAGES" "$port"
  within 30 curl --silent --fail --output /dev/null "$packages_url/SHA256SUMS"
}

serve_api() {
  local config=$work/home/.kube/config
  mkdir -p "${config%/*}"
  serve "$DOTNET" tests/Paxos.ControlPlane/bin/Release/net10.0/Paxos.ControlPlane.dll "$config"
  within 180 test -s "$config" && install -m 644 "$config" "$work/kubeconfig"
}

chart_is_installed() {
  at_home "$HELM" repo add paxos "$packages_url/helm" && prints watchNamespace at_home "$HELM" show readme paxos/paxos-operator \
    && at_home "$HELM" install paxos-operator paxos/paxos-operator --namespace paxos-system --create-namespace \
    && prints "image: paxos-operator:$VERSION" at_home "$KUBECTL" get --namespace paxos-system deployment/paxos-operator --output yaml
}

operator_creates_cluster() {
  load_image paxos-operator "$PLATFORM" \
    && docker run --detach --name "$RUN-operator" --read-only --cap-drop ALL --network host --volume "$work/kubeconfig:/kubeconfig:ro" \
      "$RUN:paxos-operator-$PLATFORM" --kubeconfig /kubeconfig --health-port "$(free_port)" \
    && at_home "$KUBECTL" wait '--for=jsonpath={.status.acceptedNames.kind}=PaxosCluster' crd/paxosclusters.paxos.dev \
    && at_home "$KUBECTL" wait --for=condition=Established crd/paxosclusters.paxos.dev \
    && at_home "$KUBECTL" apply -f "$UNPACKED/samples/minimal.yaml" \
    && within 60 prints "image: paxos-node:$VERSION" at_home "$KUBECTL" get pod/minimal-acceptor1-0 --output yaml
}

plugin_works() {
  at_home "$UNPACKED/paxosctl" plugin install && within 60 prints acceptor1 at_home "$KUBECTL" paxos status minimal \
    && at_home "$KUBECTL" paxos status minimal -o json | jq --exit-status objects \
    && at_home "$KUBECTL" paxos restart minimal && at_home "$KUBECTL" paxos report minimal -o report.tar.gz \
    && prints restart at_home "$KUBECTL" __complete paxos res
}

# Compiling to machine code removes what only reflection reaches. The other suites test the program that the runtime compiles.
prints_as_with_runtime() {
  "$DOTNET" cli/Paxos.Cli/bin/Release/net10.0/paxosctl.dll "$@" > "$work/expected" && "$UNPACKED/paxosctl" "$@" | diff "$work/expected" -
}

generates_the_same() {
  prints_as_with_runtime operator crd && prints_as_with_runtime operator render -f manifests/samples/production.yaml \
    && prints_as_with_runtime swarm generate -f manifests/samples/documented.yaml
}

# Checks what krew relies on: each archive is served, has its checksum, and contains the files that are taken from it.
krew_manifest_holds() {
  local key value count=0
  while read -r key value; do
    case $key in
      uri) curl --silent --fail --output "$work/plugin.tar.gz" "$packages_url/${value##*/}" ;;
      sha256) sha256sum --check <<< "$value  $work/plugin.tar.gz" ;;
      from) tar -tzf "$work/plugin.tar.gz" "$value" && count=$((count + 1)) ;;
    esac || return 1
  done < <(sed -nE 's/.*\b(uri|sha256|from): ([^,]*).*/\1 \2/p' "$PACKAGES/krew/paxos.yaml")
  [[ $count -eq $((3 * $(find "$PACKAGES" -name '*.tar.gz' | wc -l))) ]]
}

test_kubernetes() {
  serve_packages && serve_api || return 1
  check "helm installs the chart from a web server" chart_is_installed
  check "the operator's image creates the pods of the archive's sample" operator_creates_cluster
  check "'paxosctl plugin install' gives 'kubectl paxos', with completion" plugin_works
  check "the packaged paxosctl generates the same objects and stacks" generates_the_same
  check "the krew manifest fits the archives" krew_manifest_holds
  remove_containers
}
