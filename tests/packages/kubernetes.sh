# The README's lines for Kubernetes, the Helm repository and the kubectl plugin, on real kubelets with the packages' images.
# shellcheck disable=SC2154 # packages.sh sets root and work.

serve_packages() {
  local port
  port=$(free_port)
  packages_url=http://127.0.0.1:$port
  serve python3 -m http.server --bind 127.0.0.1 --directory "$PACKAGES" "$port"
  within 30 curl --silent --fail --output /dev/null "$packages_url/SHA256SUMS"
}

# Only the packages' images are loaded, and the home has only a kubeconfig.
start_kubernetes() {
  hosts_folder=$(NODE_UNDER_TEST=$UNPACKED/paxos-node tests/hosts/hosts.sh start --hosts 3 --owner $$) \
    && hosts load "$PACKAGES"/images/*-"$PLATFORM".tar && install -D -m 600 "$hosts_folder/admin.kubeconfig" "$work/home/.kube/config"
}

hosts() {
  TEST_HOSTS=$hosts_folder tests/hosts/hosts.sh "$@"
}

# Like at_home, where the hosts are reachable.
beside_hosts() {
  hosts exec timeout 400 env --ignore-environment --chdir "$work/home" HOME="$work/home" LANG=C.UTF-8 \
    PATH="$work/home/.local/bin:${KUBECTL%/*}:${HELM%/*}:/usr/bin:/bin" "$@"
}

# Prints the block of a page that installs the operator.
kubernetes_lines() {
  sed -n '/^    helm install paxos-operator/,/^$/p' "$1"
}

# The lines are the shell's input, as when they are pasted, so a command that reads its input would swallow the rest.
readme_deploys() {
  kubernetes_lines README.md | beside_hosts env --chdir "$root" bash -ex \
    && ! beside_hosts "$UNPACKED/paxosctl" --endpoints combined-client.default:6001 --timeout 3s get colour \
    && beside_hosts "$UNPACKED/paxosctl" operator connect combined --endpoints combined-client.default:6001 \
    && has_data beside_hosts "$UNPACKED/paxosctl" && beside_hosts "$UNPACKED/paxosctl" operator disconnect combined
}

translation_has_same_lines() {
  diff <(kubernetes_lines README.md | sed 's/ *#.*//') <(kubernetes_lines README.pt-BR.md | sed 's/ *#.*//; s/cor azul/colour blue/')
}

operators_are_apart() {
  beside_hosts kubectl get pods --namespace paxos-system --output json | jq --exit-status '[.items[].spec.nodeName] | unique | length == 2'
}

plugin_works() {
  at_home "$UNPACKED/paxosctl" plugin install && within 60 prints acceptor1 beside_hosts kubectl paxos status combined --check \
    && beside_hosts kubectl paxos status combined -o json | jq --exit-status .operator.runs \
    && beside_hosts kubectl paxos report combined -o report.tar.gz && beside_hosts kubectl paxos restart combined \
    && prints restart beside_hosts kubectl __complete paxos res
}

# The hosts do not reach the web server, so the chart is fetched first.
packaged_chart_takes_over() {
  at_home "$HELM" repo add paxos "$packages_url/helm" && prints watchNamespace at_home "$HELM" show readme paxos/paxos-operator \
    && at_home "$HELM" pull paxos/paxos-operator \
    && beside_hosts helm upgrade paxos-operator "paxos-operator-$VERSION.tgz" --namespace paxos-system --wait \
    && beside_hosts helm test paxos-operator --namespace paxos-system \
    && prints unchanged beside_hosts kubectl apply -f "$UNPACKED/samples/combined.yaml"
}

# Compiling to machine code removes what only reflection reaches. The other suites test the program that the runtime compiles.
prints_as_with_runtime() {
  "$DOTNET" cli/Paxos.Cli/bin/Release/net10.0/paxosctl.dll "$@" > "$work/expected" && "$UNPACKED/paxosctl" "$@" | diff "$work/expected" -
}

generates_the_same() {
  prints_as_with_runtime operator crd && prints_as_with_runtime operator render -f manifests/samples/production.yaml \
    && prints_as_with_runtime swarm generate -f manifests/samples/documented.yaml --tls-folder "$work/paxos.tls"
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
  serve_packages && start_kubernetes || return 1
  check "the README's lines for Kubernetes store a value that only the user reads" readme_deploys
  check "its translation has the same lines" translation_has_same_lines
  check "the operator has a standby on another host" operators_are_apart
  check "the chart from a web server takes over, and passes its test" packaged_chart_takes_over
  check "'paxosctl plugin install' gives 'kubectl paxos', with completion" plugin_works
  check "the packaged paxosctl generates the same objects and stacks" generates_the_same
  check "the krew manifest fits the archives" krew_manifest_holds
  hosts stop
}
