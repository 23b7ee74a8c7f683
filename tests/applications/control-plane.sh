#!/usr/bin/env bash
# A control plane with three members, made by kubeadm, moves in from etcd and back by the steps of docs/operate/migrate-from-etcd.md. Each
# machine is a folder and a network of its own. Certificates and command lines are kubeadm's, with the stale flags that joining leaves.
set -uo pipefail
[[ -n ${IN_OWN_NETWORK:-} ]] || IN_OWN_NETWORK=1 exec unshare --map-root-user --net --mount "${BASH_SOURCE[0]}"
cd "$(dirname "${BASH_SOURCE[0]}")/../.." || exit
# The next file unsets it.
readonly IS_LONG=${PAXOS_LONG_TESTS:-}
source tests/applications/tools.sh

readonly ALL=(1 2 3)
readonly PKI=etc/kubernetes/pki

# Argument: the number of the last member.
members_up_to() {
  seq --format '%g' "$1" | sed 's|.*|cp&=https://10.99.0.&:2380|' | paste -sd ,
}

make_machine() {
  local root=$work/cp$1 phase
  ip netns add "cp$1" && ip link add "cp$1" type veth peer eth0 netns "cp$1" && ip link set "cp$1" master bridge up \
    && ip -n "cp$1" address add "10.99.0.$1/24" dev eth0 && ip -n "cp$1" link set eth0 up && ip -n "cp$1" link set lo up || return
  mkdir -p "$root/$PKI/etcd"
  [[ $1 == 1 ]] || cp "$work/cp1/$PKI"/etcd/ca.* "$root/$PKI/etcd"
  cat > "$root/kubeadm.yaml" << SETTINGS
apiVersion: kubeadm.k8s.io/v1beta4
kind: InitConfiguration
localAPIEndpoint: {advertiseAddress: 10.99.0.$1}
nodeRegistration: {name: cp$1, criSocket: 'unix:///none'}
---
apiVersion: kubeadm.k8s.io/v1beta4
kind: ClusterConfiguration
kubernetesVersion: $(kubeadm version --output short | cut -d + -f 1)
encryptionAlgorithm: ECDSA-P256
SETTINGS
  for phase in 'certs all' 'etcd local' 'control-plane apiserver' 'kubeconfig super-admin'; do
    # shellcheck disable=SC2086 # Two words.
    kubeadm --rootfs "$root" init phase $phase --config /kubeadm.yaml || return
  done
}

make_machines() {
  mount -t tmpfs none /run && ip link add bridge up type bridge && ip address add 10.99.0.254/24 dev bridge \
    && make_machine 1 && make_machine 2 && make_machine 3
}

# Prints the flags of a static pod, with the machine's folder before each path. Arguments: the machine and the pod.
flags_of() {
  sed -nE "s|=/|=$work/cp$1/|; s/^    - (--.*)/\1/p" "$work/cp$1/etc/kubernetes/manifests/$2.yaml"
}

# Arguments: the machine, "etcd" or "node", and further flags.
start_member() {
  local flags program=("$NODE" etcd) unknown='^$'
  [[ $2 == node ]] || { program=(etcd) unknown='feature-gates|watch-progress'; }
  mapfile -t flags < <(flags_of "$1" etcd | grep -vE "$unknown")
  [[ $1 == 1 ]] || flags+=("--initial-cluster=$(members_up_to "$1")" --initial-cluster-state=existing)
  launch "cp$1" ip netns exec "cp$1" "${program[@]}" "${flags[@]}" "${@:3}"
}

# Arguments: the machine, and a command of etcdctl.
control() {
  local files=$work/cp1/$PKI/etcd
  etcdctl --endpoints "https://10.99.0.$1:2379" --cacert "$files/ca.crt" --cert "$files/healthcheck-client.crt" \
    --key "$files/healthcheck-client.key" "${@:2}"
}

kube() {
  kubectl --kubeconfig "$work/cp1/etc/kubernetes/super-admin.conf" --cache-dir "$work/cache" --request-timeout 10s "$@"
}

start_server() {
  local flags
  mapfile -t flags < <(flags_of 1 kube-apiserver)
  launch server ip netns exec cp1 kube-apiserver "${flags[@]}"
  eventually kube get --raw /readyz
}

is_one_cluster() {
  eventually control 1 endpoint health --cluster && [[ $(control 3 member list | grep -c ', started, cp') == 3 ]]
}

begin_on_etcd() {
  local machine
  start_member 1 etcd
  for machine in 2 3; do
    eventually control 1 member add "cp$machine" --peer-urls "https://10.99.0.$machine:2380" && start_member "$machine" etcd \
      && eventually control "$machine" endpoint health || return
  done
  start_server && eventually kube create secret generic on-etcd --from-literal colour=green
}

secrets() {
  kube get secrets --output 'jsonpath={range .items[*]}{.metadata.name} {.metadata.uid} {.metadata.resourceVersion} {.data}{end}'
}

# Argument: "etcd" or "node".
move_to() {
  local before machine data
  before=$(secrets) && end server && control 1 snapshot save "$work/$1.db" && end cp1 cp2 cp3 || return
  for machine in "${ALL[@]}"; do
    data=$work/cp$machine/var/lib/etcd
    mv "$data" "$data.before-$1" && etcdctl snapshot restore "$work/$1.db" --data-dir "$data" --name "cp$machine" \
      --initial-cluster "$(members_up_to 3)" --initial-advertise-peer-urls "https://10.99.0.$machine:2380" || return
    start_member "$machine" "$1"
  done
  is_one_cluster && start_server && [[ -n $before && $(secrets) == "$before" ]] && kube create secret generic "after-move-to-$1" \
    && control 3 get "/registry/secrets/default/after-move-to-$1" --keys-only | grep .
}

first_member_joins_again() {
  local advice
  end cp1
  rm -r "$work/cp1/var/lib/etcd"
  start_member 1 node
  eventually grep 'has formed a cluster of its own' "$work/cp1.log" && ! control 1 --command-timeout 1s put lost write || return
  read -ra advice < <(grep -o -- '--initial-cluster-state=existing [^;]*' "$work/cp1.log" | tail -n 1)
  end cp1
  rm -r "$work/cp1/var/lib/etcd"
  start_member 1 node "${advice[@]}"
  is_one_cluster && eventually kube get secret on-etcd
}

# Argument: a suffix with which the data folders are put aside, or nothing to keep them.
restart_members() {
  local machine
  end cp1 cp2 cp3
  for machine in "${ALL[@]}"; do
    [[ -z $1 ]] || mv "$work/cp$machine/var/lib/etcd" "$work/cp$machine/var/lib/etcd.$1"
    start_member "$machine" node "--initial-cluster=$(members_up_to 3)" --initial-cluster-state=new
  done
  is_one_cluster
}

has_second_passed() {
  [[ $(date -u +%FT%TZ) > $1 ]]
}

# The API server keeps running: its watches must not miss that the store has gone back.
deleted_namespace_comes_back() {
  local -x PAXOS_ARCHIVE=$work/archive PAXOS_ARCHIVE_INTERVAL=1s
  local before moment
  launch controllers kube-controller-manager --kubeconfig "$work/cp1/etc/kubernetes/super-admin.conf" --secure-port 0 \
    --leader-elect=false --controllers namespace,deployment,replicaset,serviceaccount
  restart_members '' && eventually kube create namespace shop && kube -n shop create deployment web --image web --replicas 2 \
    && kube -n shop create secret generic till --from-literal coins=7 && eventually has_pods 2 || return
  before=$(shop) && eventually compgen -G "$work/archive/*/backups/*" && eventually has_second_passed "$(date -u +%FT%TZ)" || return
  moment=$(date -u +%FT%TZ)
  kube delete namespace shop --timeout 100s && [[ -z $(shop) ]] || return
  PAXOS_BEGIN_FROM="$work/archive#at=$moment" restart_members lost && eventually has_shop "$before" \
    && kube -n shop scale deployment web --replicas 3 && eventually has_pods 3 && end controllers
}

shop() {
  kube -n shop get deployments,pods,secrets --output 'jsonpath={range .items[*]}{.metadata.name} {.metadata.uid} {.data}{end}'
}

has_shop() {
  [[ $(shop) == "$1" ]]
}

has_pods() {
  [[ $(kube -n shop get pods --no-headers | wc -l) == "$1" ]]
}

# Arguments: a client port, and a command of paxosctl.
paxos_at() {
  local files=$work/cp1/$PKI/etcd
  "$(build_program "$PWD" paxosctl)" --endpoints "https://10.99.0.2:$1" --cacert "$files/ca.crt" --cert "$files/healthcheck-client.crt" \
    --key "$files/healthcheck-client.key" "${@:2}"
}

paxos() {
  paxos_at 2379 "$@"
}

# Argument: how many.
create_reports() {
  local text
  text=$(printf '%020000d' 0)
  for _ in $(seq "$1"); do
    echo "{\"apiVersion\": \"example.com/v1\", \"kind\": \"Report\", \"metadata\": {\"generateName\": \"r\"}, \"text\": \"$text\"}"
  done | kube create --validate=false -f -
}

custom_resource_fills_only_its_quota() {
  kube create -f - << 'DEFINITION' || return
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: reports.example.com}
spec:
  group: example.com
  scope: Cluster
  names: {plural: reports, kind: Report}
  versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}]
DEFINITION
  paxos quota set /registry/example.com/ 256KiB && eventually create_reports 1 || return
  [[ $(create_reports 30 2>&1 | grep -c 'database space exceeded') == 19 ]] || return
  kube -n shop run late --image web && kube create -f - <<< '{"apiVersion": "coordination.k8s.io/v1", "kind": "Lease",
    "metadata": {"name": "late"}}' && kube patch lease late --patch '{"spec": {"holderIdentity": "somebody"}}' \
    && paxos du /registry/ | grep -E '^12 .*/registry/example.com/' && [[ -z $(control 1 alarm list) ]] \
    && kube delete reports --all && create_reports 3
}

# 20,000 reports have 400 MB. The list of resource version 0 comes from the API server's cache.
caches_fill_from_large_store() {
  local -x PAXOS_MEMORY_MEBIBYTES=256
  local writers=()
  paxos quota remove /registry/example.com/ && restart_members '' && eventually kube delete reports --all || return
  for _ in 1 2 3 4; do
    create_reports 5000 > /dev/null &
    writers+=($!)
  done
  wait "${writers[@]}"
  end server && restart_members '' && start_server && eventually has_cached_reports 20000
}

# The list is one line of 400 MB, for which grep would need minutes.
has_cached_reports() {
  local list='/apis/example.com/v1/reports?resourceVersion=0'
  [[ $(kube get --request-timeout 60s --raw "$list" | tr , '\n' | grep -c '"kind":"Report"') == "$1" ]]
}

# A member of the replica runs beside each member of etcd. Arguments: the machine, and the member's client port.
start_replica() {
  local flags files=$work/cp$1/$PKI/etcd
  mapfile -t flags < <({ flags_of "$1" etcd && echo "--initial-cluster=$(members_up_to 3)"; } \
    | sed "s/:2379/:$2/g; s/:238/:248/g; s|lib/etcd|lib/paxos|")
  PAXOS_REPLICA_OF=https://10.99.0.1:2379,https://10.99.0.2:2379,https://10.99.0.3:2379 PAXOS_REPLICA_CA_FILE=$files/ca.crt \
    PAXOS_REPLICA_CERT_FILE=$files/healthcheck-client.crt PAXOS_REPLICA_KEY_FILE=$files/healthcheck-client.key \
    launch "replica$1" ip netns exec "cp$1" "$NODE" etcd "${flags[@]}"
}

write_config_maps() {
  until [[ -e $work/enough ]]; do
    yes '{"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"generateName": "load-"}}' | head -n 50 \
      | kube create --validate=false --output name -f - >> "$work/written"
  done
}

# Argument: how many.
has_written() {
  [[ $(wc -l < "$work/written") -ge $1 ]]
}

# The API server counts, for each resource, how often it has filled its cache by a list.
cache_fills() {
  kube get --raw /metrics | grep '^apiserver_watch_cache_initializations_total'
}

has_watched_each_once() {
  kube get configmaps --output name | sort > "$work/stored"
  sort "$work/watcher.log" | diff - "$work/stored" && ! grep -vxFf "$work/stored" "$work/written"
}

# The address moves by a restart of the API server's member with etcd's port.
switch_to_replica() {
  local machine before
  launch watcher kubectl --kubeconfig "$work/cp1/etc/kubernetes/super-admin.conf" --cache-dir "$work/cache" get configmaps --watch -o name
  launch writer write_config_maps
  for machine in "${ALL[@]}"; do
    start_replica "$machine" 2479
  done
  eventually paxos_at 2479 replica status --wait 1m && eventually has_written 200 && before=$(cache_fills) || return
  paxos_at 2479 replica fence --yes && kill -KILL "${processes[cp1]}" "${processes[cp2]}" "${processes[cp3]}" || return
  end cp1 cp2 cp3 && paxos_at 2479 replica promote --yes || return
  end replica1 && start_replica 1 2379 && eventually has_written $(($(wc -l < "$work/written") + 500)) || return
  touch "$work/enough" && wait "${processes[writer]}"
  unset 'processes[writer]'
  eventually has_watched_each_once && diff <(echo "$before") <(cache_fills) && end watcher server
}

check "kubeadm makes three machines" make_machines
check "the control plane runs on etcd" begin_on_etcd
check "it moves in with all its objects and versions" move_to node
if [[ $IS_LONG == 1 ]]; then
  check "the first member does not serve an empty folder, and joins again" first_member_joins_again
  check "a deleted namespace is back after a restore to the second before, and controllers go on" deleted_namespace_comes_back
  check "a custom resource fills its quota, while Leases and Pods are written on" custom_resource_fills_only_its_quota
  check "its caches fill from a store larger than the members' memory" caches_fill_from_large_store
fi
check "it moves back to etcd" move_to etcd
if [[ $IS_LONG == 1 ]]; then
  check "under load it switches to a replica, loses no event, and lists nothing again" switch_to_replica
fi
end_checks
