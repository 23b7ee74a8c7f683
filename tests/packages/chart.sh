# The plain chart on real kubelets: with a password, TLS and an archive in S3, and as another chart's etcd.
# shellcheck disable=SC2034,SC2154 # on-hosts.sh sets root and work, and writers.sh reads endpoints.
readonly S3=10.10.0.1:9000 S3_KEY=only-for-tests ARCHIVE_SECONDS=2
readonly MEMBERS=(store-paxos-{0..2})
endpoints=store-paxos.shop:2379

shop() {
  kubectl --namespace shop "$@"
}

# Arguments: the file's name, which is also the common name, and options of openssl.
make_certificate() {
  openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj "/CN=$1" -out "$work/$1.crt" -keyout "$work/$1.key" "${@:2}"
}

prepare_store() {
  local leaf=(-CA "$work/ca.crt" -CAkey "$work/ca.key" -addext basicConstraints=CA:FALSE)
  client_options=(--cacert "$work/ca.crt" --cert "$work/root.crt" --key "$work/root.key")
  make_certificate ca && make_certificate root "${leaf[@]}" && make_certificate member "${leaf[@]}" \
    -addext 'subjectAltName=DNS:store-paxos.shop,DNS:*.store-paxos-headless.shop.svc.cluster.local' || return 1
  mkdir -p "$work/s3/backups"
  serve env PATH="$root/artifacts/minio/bin:$PATH" HOME="$work/home" MINIO_ROOT_{USER,PASSWORD}="$S3_KEY" MINIO_{BROWSER,UPDATE}=off \
    minio server --address "$S3" "$work/s3"
  cat > "$work/values.yaml" << VALUES
auth:
  rbac: {create: true, rootPassword: hunter2}
  client: {secureTransport: true, existingSecret: tls, enableAuthentication: true}
  peer: {secureTransport: true, existingSecret: tls}
archive: {url: "s3://backups/store?endpoint=http://$S3&region=us-east-1", credentialsSecret: s3, interval: ${ARCHIVE_SECONDS}s}
persistence: {size: 2Gi}
networkPolicy: {namespaces: []}
VALUES
  within 60 curl --silent --fail "http://$S3/minio/health/cluster"
}

# Arguments: options of helm.
deploy_store() {
  install_chart paxos store --namespace shop --values "$work/values.yaml" "$@" && shop rollout status statefulset/store-paxos --timeout 6m \
    && are_ready
}

are_ready() {
  within 240 shop wait --for condition=Ready pod "${MEMBERS[@]}" && within 60 as_root endpoint health || ! shop logs --tail 20 store-paxos-0
}

as_root() {
  "$PROGRAMS/paxosctl/paxosctl" --endpoints "$endpoints" "${client_options[@]}" "$@"
}

create_store() {
  kubectl create namespace shop && kubectl label namespace shop pod-security.kubernetes.io/enforce=restricted \
    && shop create secret generic tls --from-file={cert.pem="$work/member.crt",key.pem="$work/member.key","$work/ca.crt"} \
    && shop create secret generic s3 --from-literal=AWS_{ACCESS_KEY_ID,SECRET_ACCESS_KEY}="$S3_KEY" && deploy_store \
    && prints true as_root --user root:hunter2 auth status
}

# Argument: whose certificate to show.
reaches_peer_port() {
  curl --silent --http2 --max-time 10 --cacert "$work/ca.crt" --cert "$work/$1.crt" --key "$work/$1.key" \
    https://store-paxos-1.store-paxos-headless.shop.svc.cluster.local:2380
}

admits_only_members() {
  reaches_peer_port member && ! reaches_peer_port root
}

upgrades() {
  skopeo copy --all --{src,dest}-tls-verify=false "docker://$PUBLISHED/paxos-etcd:"{"$VERSION",next} && deploy_store --set image.tag=next
}

loses_each_claim() {
  local member
  for member in "${MEMBERS[@]}"; do
    shop delete "pvc/data-$member" "pod/$member" --timeout 2m && are_ready || return 1
  done
  as_root acceptors | grep -E '^EPOCH +3$'
}

# Arguments: options of helm. It waits for no pod.
change_store() {
  install_chart paxos store --namespace shop --reuse-values "$@"
}

keeps_majority_in_upgrade() {
  shop set image pod/store-paxos-0 etcd=missing && shop wait --for condition=Ready=false pod/store-paxos-0 --timeout 2m \
    && change_store && ends_with 1 'Not ready: store-paxos-0' change_store --set logLevel=warn \
    && change_store --set logLevel=warn,updateStrategy.type=OnDelete \
    && ends_with 1 'Not ready: store-paxos-0' change_store --set updateStrategy.type=RollingUpdate \
    && shop delete pod store-paxos-0 && are_ready && change_store --set updateStrategy.type=RollingUpdate \
    && shop rollout status statefulset/store-paxos --timeout 6m && are_ready
}

loses_all_pods() {
  shop delete pod --all --grace-period 1 && are_ready
}

# The writes of all earlier steps count too.
has_all_writes() {
  sort --unique --output "$work/all-written" "$work"/*written && cp "$work/all-written" "$work/written" && nothing_lost
}

check_beside_writers() {
  check "$1" under_load "$2"
  cut -c -200 "$work/load.log"
  check "no acknowledged write is lost" has_all_writes
}

# Writes the time in milliseconds until a write fails, and prints each time that was acknowledged.
write_times() {
  local time end=$((SECONDS + 240))
  while time=$(date +%s%3N) && ((SECONDS < end)) && as_root put time "$time" > /dev/null; do
    echo "$time"
  done
}

loses_namespace() {
  local writer restored lost
  write_times > "$work/times" &
  writer=$!
  within 60 awk 'END { exit NR < 100 }' "$work/times" && kubectl delete namespace shop --timeout 3m && wait "$writer" && create_store \
    && has_all_writes && restored=$(as_root get time --print-value-only) || return 1
  lost=$(($(tail -n 1 "$work/times") - restored))
  echo "The writes of the last $((lost > 0 ? lost : 0)) ms are lost." | tee "$work/loss"
  ((lost <= ARCHIVE_SECONDS * 1000))
}

refuses_unsafe_changes() {
  ends_with 1 'replicaCount must stay 3' deploy_store --set replicaCount=5 \
    && ends_with 1 'secureTransport cannot change' deploy_store --set auth.peer.secureTransport=false,auth.peer.existingSecret= \
    && ends_with 1 'cannot change to "other"' deploy_store --set global.storageClass=other \
    && helm template store charts/paxos --namespace shop --values "$work/values.yaml" --set replicaCount=5 > "$work/five.yaml" \
    && ends_with 1 'updates to statefulset spec' kubectl apply --dry-run=server --filename "$work/five.yaml" \
    && helm uninstall store --namespace shop --wait && ends_with 1 'replicaCount must stay 3' deploy_store --set replicaCount=1
}

test_chart() {
  check "S3 and the certificates are there" prepare_store
  check "the published chart starts blank and locked, in a restricted namespace" create_store
  [[ $failed -eq 0 ]] || return 1
  check "the peer port refuses a user's certificate from the members' CA" admits_only_members
  check_beside_writers "it upgrades" upgrades
  check "no call has failed" load_went_well
  check_beside_writers "each claim is deleted in turn" loses_each_claim
  check "no call has failed" load_went_well
  check_beside_writers "an upgrade stops no second member" keeps_majority_in_upgrade
  check_beside_writers "all pods are deleted at once" loses_all_pods
  check "a namespace that is deleted beside a writer comes back from the archive" loses_namespace
  cat "$work/loss"
  check "other members are refused, also without Helm and after an uninstall" refuses_unsafe_changes
  kubectl delete namespace shop --wait=false > /dev/null
}

# Arguments: the release's name, and options.
install_parent() {
  helm upgrade --install "$1" "$work/parent" --namespace embedded --create-namespace "${@:2}"
}

in_pod() {
  kubectl --namespace embedded exec "$1" -- "${@:2}"
}

serves_at_parents_addresses() {
  local address addresses
  cp -r tests/checks/parent-chart "$work/parent" && install -D -t "$work/parent/charts" "$ASSETS/paxos-$VERSION.tgz" \
    && install_parent app --wait && in_pod app-etcd-0 etcdctl --user root:hunter2 put colour blue \
    && addresses=$(kubectl --namespace embedded get configmap app --output 'jsonpath={.data.addresses}') || return 1
  for address in $addresses; do
    within 40 has_data in_pod app-etcd-0 etcdctl --user root:hunter2 --endpoints "$address" || return 1
  done
}

replicates_and_switches() {
  local paxosctl=(in_pod next-etcd-0 paxosctl --endpoints localhost:2379 --user root:hunter2)
  install_parent next --wait --set 'etcd.replicaCount=1,etcd.replicaOf.endpoints={http://app-etcd:2379}' \
    --set etcd.replicaOf.passwordSecret=app-etcd && has_data "${paxosctl[@]}" && ! "${paxosctl[@]}" put colour red \
    && "${paxosctl[@]}" replica switchover --allow-unreachable --yes && "${paxosctl[@]}" put colour red
}

list_claim() {
  find "$1/data" -printf '%P %s %U:%G %m %C@\n' | sort
}

leaves_etcds_files() {
  local claim
  helm uninstall app next --namespace embedded --wait && kubectl --namespace embedded wait --for delete pod --all --timeout 2m \
    && claim=$(tests/hosts/hosts.sh volume embedded data-next-etcd-0) && rm -r "$claim/data" \
    && install -D -m 600 LICENSE "$claim/data/member/snap/db" && chown -R 1001:1001 "$claim/data" && list_claim "$claim" > "$work/claim" \
    && install_parent next --set etcd.replicaCount=1 \
    && within 120 prints 'has data of etcd' kubectl --namespace embedded logs next-etcd-0 && list_claim "$claim" | diff "$work/claim" -
}

leaves_other_statefulset() {
  helm template old-etcd charts/paxos --namespace embedded --set nameOverride=etcd --show-only templates/statefulset.yaml \
    | sed '/paxos.dev/d; s/replicas: 3/replicas: 0/' | kubectl create --filename - && ends_with 1 "is another chart's" install_parent old
}

test_embedded() {
  check "under the alias etcd it serves at the addresses that APISIX and Milvus build" serves_at_parents_addresses
  check "another release replicates it and takes over" replicates_and_switches
  check "a claim with etcd's files is refused, and stays as it is" leaves_etcds_files
  check "another chart's StatefulSet is not taken over" leaves_other_statefulset
  kubectl delete namespace embedded --wait=false > /dev/null
}
