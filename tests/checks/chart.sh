# Sourced by checks.sh: what the plain chart renders and refuses. tests/packages/on-hosts.sh runs it.
# shellcheck disable=SC2154 # checks.sh has $work and $helm.

render_parent() {
  "$helm" template app "$work/parent" --kube-version 1.34.0 "$@"
}

has_names_of_etcd() {
  local line
  cp -r tests/checks/parent-chart "$work/parent" && mkdir "$work/parent/charts" && cp -r charts/paxos "$work/parent/charts/" \
    && render_parent > "$work/rendered" || return 1
  for line in '  '{name,secret}': app-etcd' '  '{name,serviceName}': app-etcd-headless' '  etcd-root-password: "aHVudGVyMg=="'; do
    grep -xF -- "$line" "$work/rendered" || return 1
  done
}

# Each line has a part of the message, and the value.
refuses_unsafe_values() {
  local text value said
  while read -r text value; do
    if said=$(render_parent --set "etcd.$value" 2>&1) || [[ $said != *"$text"* ]]; then
      echo "$value: $said"
      return 1
    fi
  done << 'VALUES'
replicaCount replicaCount=2
disasterRecovery disasterRecovery.enabled=true
paxos-etcd image.repository=other/etcd
existingSecret auth.rbac.existingSecret=other
create=true auth.rbac.create=false
etcd.insecure=true auth.rbac.create=false,etcd.auth.rbac.rootPassword=
etcd.insecure=true auth.rbac.create=null,etcd.auth.rbac.rootPassword=
etcd.insecure=true auth.rbac.create=null,etcd.auth.rbac.rootPassword=,etcd.replicaOf.endpoints={http://open:2379}
etcd.insecure=true auth.peer.secureTransport=false
etcd.auth.rbac.existingSecret=app-etcd auth.rbac.rootPassword=,etcd.archive.url=s3://bucket
ETCD_ROOT_PASSWORD auth.rbac.rootPassword=,etcd.extraEnvVars[0].name=ETCD_ROOT_PASSWORD
allowExternal=false networkPolicy.allowExternal=true,etcd.networkPolicy.namespaces={shop}
auth.client.existingSecret auth.client.secureTransport=true
auth.peer.secureTransport auth.peer.secureTransport=false,etcd.auth.peer.existingSecret=tls
archive.url archive.url=s3://bucket,etcd.archive.existingClaim=claim
ETCD_DATA_DIR extraEnvVars[0].name=ETCD_DATA_DIR
readinessProbe readinessProbe.enabled=false
enableAuthentication auth.client.secureTransport=true,etcd.auth.client.existingSecret=tls,etcd.auth.client.caFilename=ca.crt
replicaOf.passwordSecret replicaOf.endpoints={http://open:2379}
autoCompactionRetention autoCompactionMode=revision,etcd.autoCompactionRetention=1h
archive.url archive.keySecret=key
VALUES
}

# Each line has a value of the parent, and a part of what is rendered.
follows_global_values() {
  local value text
  while read -r value text; do
    render_parent --set "$value" | grep -F -- "$text" || return 1
  done << 'VALUES'
global.storageClass=fast,etcd.persistence.storageClass=slow storageClassName: "fast"
global.defaultStorageClass=fast,etcd.persistence.storageClass=slow storageClassName: "slow"
global.defaultStorageClass=fast storageClassName: "fast"
global.imageRegistry=mirror.example,etcd.image.repository=one.example/team/paxos-etcd image: "mirror.example/team/paxos-etcd:
etcd.image.registry=two.example,etcd.image.repository=one.example/team/paxos-etcd image: "one.example/team/paxos-etcd:
global.imagePullSecrets[0]=login - name: "login"
global.imagePullSecrets[0].name=login - name: "login"
etcd.autoCompactionMode=revision,etcd.autoCompactionRetention=1000000 value: "1000000"
VALUES
}

render() {
  "$helm" template store charts/paxos --namespace shop --kube-version 1.34.0 "$@"
}

# Argo CD tells Helm the cluster's kinds, and lets it look up nothing.
render_as_argo() {
  render --api-versions apps/v1/StatefulSet "$@"
}

generates_nothing_blindly() {
  render > "$work/first" && render | diff "$work/first" - && ! grep -x 'kind: Secret' "$work/first" \
    && grep '^#.* create secret generic store-paxos ' "$work/first" && grep '^#.* create secret generic store-paxos-peer ' "$work/first"
}

# Each line has values with which a release of 0.8.0 may run, and one that the render must ask for.
asks_under_argo() {
  local given wanted said
  while read -r given wanted; do
    if said=$(render_as_argo --set "$given" 2>&1) || [[ $said != *"$wanted"* || $said != *'insecure: true'* ]]; then
      echo "$given: $said"
      return 1
    fi
    render_as_argo --set "$given,insecure=true" > "$work/rendered" && ! grep namespaceSelector "$work/rendered" || return 1
  done << 'VALUES'
logLevel=info create secret generic store-paxos --from-literal
auth.rbac.create=true,auth.rbac.existingSecret=root create secret generic store-paxos-peer
auth.peer.secureTransport=true,auth.peer.existingSecret=tls auth.rbac.existingSecret: store-paxos
auth.rbac.create=true,auth.rbac.existingSecret=root,auth.peer.secureTransport=true,auth.peer.existingSecret=tls networkPolicy.namespaces
VALUES
}

opens_by_one_word() {
  render_as_argo --set insecure=true > "$work/rendered" && grep -x '      paxos.dev/peer-scheme: http' "$work/rendered" \
    && ! grep -E 'PASSWORD|CERT_FILE|secretName' "$work/rendered"
}

# Each line has values, and the sources of the policy's rule for the client port.
admits_its_namespace() {
  local values sources
  while read -r values sources; do
    render --set "$values" --show-only templates/network-policy.yaml | sed -n '/- ports: .*2379.*2381/,/^---/p' > "$work/rule" || return 1
    cat "$work/rule"
    [[ -s $work/rule && $(sed -nE 's/^ *(values: .*|.*-client: .*)/\1/p' "$work/rule" | xargs) == "$sources" ]] || return 1
  done << 'VALUES'
logLevel=info values: [shop]
networkPolicy.namespaces={web,shop} values: [shop,web]
networkPolicy.allowExternal=false store-paxos-client: true
networkPolicy.allowExternal=true
service.type=LoadBalancer
service.type=LoadBalancer,networkPolicy.namespaces={web} values: [shop,web]
VALUES
}

names_this_version() {
  local version
  version=$(sed -n 's/^version: //p' charts/paxos-operator/Chart.yaml)
  ! grep -E '(^version|appVersion|  version): |paxos-etcd:' charts/paxos/Chart.yaml swarm/{orders.yaml,application.yml} \
    manifests/compose.yaml | grep -vF -e "$version" -e '"3.8"'
}

check_plain_chart() {
  check "under the alias etcd, the plain chart has the names that other charts expect" has_names_of_etcd
  check "it refuses values that it would not follow" refuses_unsafe_values
  check "it follows the global values of a parent" follows_global_values
  check "without a cluster it generates no Secret, and prints the commands" generates_nothing_blindly
  check "under Argo CD it asks for what it cannot look up" asks_under_argo
  check "insecure opens it" opens_by_one_word
  check "its network policy admits its namespace, or whom the values name" admits_its_namespace
  check "it and the other users of paxos-etcd name this version" names_this_version
}
