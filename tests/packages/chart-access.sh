# Who gets into a release of the plain chart, and that nothing but an explicit value changes it. It follows chart.sh.
# shellcheck disable=SC2034,SC2154 # on-hosts.sh sets work, and writers.sh reads endpoints.

# The last chart whose releases were open by default. It runs this version's nodes; the upgrade of nodes has its own tests.
readonly OPEN_VERSION=0.8.0
open_chart=("$work/charts/paxos" --set "image.repository=$PUBLISHED/paxos-etcd,image.tag=$VERSION")

here() {
  kubectl --namespace "$space" "$@"
}

is_rolled_out() {
  here rollout status statefulset/store-paxos --timeout 4m && within 120 here wait --for condition=Ready pod --all
}

# Arguments: options of helm.
change_release() {
  install_chart paxos store --namespace "$space" --create-namespace "$@" && is_rolled_out
}

# Arguments: options of helm.
found_with_open_chart() {
  git archive "$(< "tests/Paxos.Node.Tests/Released/$OPEN_VERSION/commit.txt")" charts/paxos | tar -x -C "$work" \
    && helm install store "${open_chart[@]}" --namespace "$space" --create-namespace "$@" && is_rolled_out
}

# Argument: the revision.
roll_back() {
  helm rollback store "$1" --namespace "$space" && is_rolled_out
}

uninstall() {
  helm uninstall store --namespace "$space" --wait && here wait --for delete pod --all --timeout 2m
}

as_owner() {
  here exec store-paxos-0 -- etcdctl "$@"
}

as_stranger() {
  "$PROGRAMS/paxosctl/paxosctl" --endpoints "store-paxos.$space:2379" "$@"
}

# Prints what no change of the release may alter.
describe_access() {
  here get secret --field-selector type=Opaque --output json | jq '.items[] | {(.metadata.name): .data}' \
    && here get networkpolicy store-paxos --output json | jq .spec \
    && here get statefulset store-paxos --output json | jq '.spec.template.spec.volumes | map(.secret.secretName // empty)'
}

is_closed() {
  within 60 has_data as_owner && within 60 ends_with 1 'user name is empty' as_stranger get colour
}

is_open() {
  within 60 has_data as_stranger
}

# Arguments: is_closed or is_open, and the change.
keeps_access() {
  describe_access > "$work/access" && stays_as_described "$@"
}

stays_as_described() {
  "${@:2}" && describe_access | diff "$work/access" - && "$1"
}

starts_closed() {
  change_release --wait && prints OK as_owner put colour blue && is_closed && describe_access | grep -F "\"$space\"" \
    && here get secret store-paxos-peer --output 'jsonpath={.data.cert\.pem}' | base64 --decode \
    | openssl x509 -noout -checkend $((3649 * 86400))
}

upgrades_and_returns() {
  change_release && change_release --reuse-values --set logLevel=warn && roll_back 1
}

reinstalls() {
  uninstall && change_release "$@"
}

refuses_to_open() {
  ends_with 1 insecure=true change_release --set auth.rbac.create=false \
    && ends_with 1 'secureTransport cannot change' change_release --set insecure=true,auth.peer.secureTransport=false \
    && ends_with 1 'only a first password' change_release --set auth.rbac.rootPassword=other \
    && prints 'auth disable' change_release --set insecure=true
}

# Argument: the Secret.
demands_secret() {
  here get secret "$1" --output json | jq 'del(.metadata.resourceVersion)' > "$work/secret.json" && here delete secret "$1" \
    && ends_with 1 'Put it back' change_release && here create --filename "$work/secret.json"
}

keeps_changed_password() {
  echo changed | here exec --stdin store-paxos-0 -- etcdctl user passwd root --interactive=false \
    && here patch secret store-paxos --patch '{"stringData": {"etcd-root-password": "changed"}}' && here delete pod --all \
    && is_rolled_out && keeps_access is_closed roll_back 1 && keeps_access is_closed change_release --set auth.rbac.rootPassword=changed \
    && keeps_access is_closed change_release --reset-values
}

# The record of the former store must not decide for this one.
founds_anew() {
  uninstall && here delete pvc --all && change_release --set replicaCount=1 "$@" && as_owner put colour blue
}

test_new_release() {
  local space=closed
  check "the page's first commands give a closed store" starts_closed
  check "upgrades and a rollback change neither its Secrets nor who gets in" keeps_access is_closed upgrades_and_returns
  check "nor does a new install over its claims" keeps_access is_closed reinstalls
  check "no single value opens it" keeps_access is_closed refuses_to_open
  check "a password that is gone is not replaced" keeps_access is_closed demands_secret store-paxos
  check "nor is the members' certificate" keeps_access is_closed demands_secret store-paxos-peer
  check "a changed password outlasts a rollback and a lost value" keeps_changed_password
  check "without its claims, insecure founds an open one" founds_anew --set insecure=true
  check "that stays open when the word is lost" keeps_access is_open reinstalls --set replicaCount=1
  check "without those claims, the next is closed" founds_anew
  check "a stranger is refused there" is_closed
  kubectl delete namespace "$space" --wait=false > /dev/null
}

starts_open() {
  found_with_open_chart && within 60 as_stranger put colour blue
}

upgrades_from_open_chart() {
  change_release --reuse-values --set "image.tag=$VERSION" && change_release --reset-values --set logLevel=warn
}

# Arguments: options of helm.
apply_render() {
  render_chart paxos store --namespace "$space" --kube-version 1.34.0 "$@" > "$work/render.yaml" && here apply --filename "$work/render.yaml"
}

# The namespace of another application is not named, so a second policy must admit it.
survives_blind_render() {
  ends_with 1 'updates to statefulset spec' apply_render && is_open \
    && [[ $(here get networkpolicy store-paxos-insecure --output 'jsonpath={.spec.ingress[0].from}') == '' ]] \
    && here get pod store-paxos-0 --show-labels | grep paxos.dev/peer-scheme=http, \
    && stays_as_described is_open apply_render --api-versions apps/v1/StatefulSet --set insecure=true && is_rolled_out
}

locks_on_request() {
  reinstalls --set auth.rbac.create=true && is_closed
}

loses_given_password() {
  here delete pvc,secret,configmap --selector app.kubernetes.io/instance=store \
    && found_with_open_chart --set replicaCount=1,auth.rbac.create=true,auth.rbac.rootPassword=hunter2,networkPolicy.allowExternal=false \
    && within 60 as_stranger --user root:hunter2 put colour blue && keeps_access is_closed change_release --set replicaCount=1 \
    && keeps_access is_closed reinstalls --set replicaCount=1
}

test_older_release() {
  local space=open endpoints=store-paxos.open:2379 client_options=()
  check "the chart of $OPEN_VERSION gives an open store" starts_open
  check "it stays open through upgrades beside writers" keeps_access is_open under_load upgrades_from_open_chart
  check "no call has failed" load_went_well
  cut -c -200 "$work/load.log"
  check "no acknowledged write is lost" nothing_lost
  check "and through a rollback" keeps_access is_open roll_back 1
  check "and through a new install over its claims" keeps_access is_open reinstalls
  check "and through a render without a cluster" survives_blind_render
  check "auth.rbac.create locks it" locks_on_request
  check "it is uninstalled" uninstall
  check "one with a password keeps that and its policy when the values are lost" loses_given_password
  rm -f "$work/written"
  kubectl delete namespace "$space" --wait=false > /dev/null
}

follows_refusal() {
  local argo=(--api-versions apps/v1/StatefulSet)
  kubectl create namespace "$space" && ! apply_render "${argo[@]}" 2> "$work/refusal" \
    && sed -n '/make their Secrets/,/^$/{/^ /p}' "$work/refusal" | env --chdir "$work" bash -e \
    && argo+=(--set "$(sed -nE 's/^  (auth.*): /\1=/p' "$work/refusal" | paste -sd ,)" --set-json 'networkPolicy.namespaces=[]') \
    && apply_render "${argo[@]}" && is_rolled_out && as_owner put colour blue && keeps_access is_closed apply_render "${argo[@]}"
}

test_access() {
  local space=argo
  test_new_release
  test_older_release
  check "under Argo CD, the refusal's commands and values give a closed store" follows_refusal
  kubectl delete namespace "$space" --wait=false > /dev/null
}
