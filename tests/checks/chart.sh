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
existingSecret auth.rbac.rootPassword=
create=true auth.rbac.create=false
auth.client.secureTransport auth.client.existingSecret=tls
auth.peer.existingSecret auth.peer.secureTransport=true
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
  check "it and the other users of paxos-etcd name this version" names_this_version
}
