#!/usr/bin/env bash
# Publishes the packages to a registry beside a Kubernetes with real kubelets, and installs only what was published. prepare.sh comes first.
# Arguments: the parts to run, of chart, access, embedded and operator; all by default. The last line is "N passed, N failed".
set -uo pipefail
root=$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)
cd "$root" || exit
source build/programs.sh
build_programs "$root" || exit
export NODE_UNDER_TEST=$PROGRAMS/paxos-node/paxos-node
[[ -n ${TEST_HOSTS:-} ]] || exec tests/hosts/hosts.sh run --hosts 3 "$root/tests/packages/on-hosts.sh" "$@"
source tests/Shared/engine.sh
source tests/Shared/writers.sh
source tests/packages/tools.sh
source tests/packages/images.sh
source tests/packages/release.sh
source tests/packages/chart.sh

# The hosts pull from this address without TLS.
readonly REGISTRY_ADDRESS=10.10.0.1:5000
readonly PUBLISHED=$REGISTRY_ADDRESS/owner/paxos
HELM=$(command -v helm)
source tests/packages/chart-access.sh

publish() {
  mkdir "$work/home" && serve_registry "$REGISTRY_ADDRESS" && serve_forge && make_candidate && echo "$revision" > "$FORGE/tags/$TAG" \
    && release --registry "$PUBLISHED"
}

# Arguments: the published chart, the release's name, and options.
install_chart() {
  helm upgrade --install "$2" "oci://$PUBLISHED/charts/$1" --plain-http --version "$VERSION" "${@:3}"
}

render_chart() {
  helm template "$2" "oci://$PUBLISHED/charts/$1" --plain-http --version "$VERSION" "${@:3}" | sed '/^\(Pulled\|Digest\): /d'
}

apply_published() {
  kubectl apply --server-side --filename "$forge_url/releases/download/$TAG/$1"
}

manifests_serve() {
  apply_published install.yaml && kubectl wait --for condition=Established crd/paxosclusters.paxos.dev && apply_published application.yaml \
    && kubectl wait --for condition=Ready pxc --all --timeout 5m && kubectl wait --for condition=Available deployment --all --timeout 5m \
    && kubectl delete --filename "$ASSETS/application.yaml" --timeout 2m && kubectl delete --filename "$ASSETS/install.yaml" --timeout 2m
}

operators_chart_serves() {
  install_chart paxos-operator paxos-operator --namespace paxos-system --create-namespace --wait && apply_published combined.yaml \
    && kubectl wait --for condition=Ready pxc/combined --timeout 5m \
    && "$PROGRAMS/paxosctl/paxosctl" operator connect combined --endpoints combined-client.default:6001 \
    && serves_soon "$PROGRAMS/paxosctl/paxosctl" && "$PROGRAMS/paxosctl/paxosctl" operator disconnect combined
}

test_operator() {
  check "the published install.yaml runs the published sample with an application" manifests_serve
  check "the published chart of the operator runs the README's sample" operators_chart_serves
}

trap '{ stop_writers; kill "${servers[@]}"; rm -rf "$work"; } 2> /dev/null' EXIT
[[ $# -gt 0 ]] || set -- chart access embedded operator
check "the release is published" publish
for part in "$@"; do
  "test_$part" || check "the part '$part' runs to its end" false
done
end_checks
