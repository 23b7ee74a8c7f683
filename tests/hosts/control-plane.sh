# The control plane runs beside the hosts, so no host's failure touches it. All its timeouts are Kubernetes' defaults.
# shellcheck disable=SC2154 # network.sh sets the addresses.

# Writes a token and a kubeconfig. Arguments: the name of their files, the user, and the group.
add_user() {
  local token
  token=$(openssl rand -hex 16 | tee "$TEST_HOSTS/$1.token")
  echo "$token,$2,$2,$3" >> "$TEST_HOSTS/tokens.csv"
  cat > "$TEST_HOSTS/$1.kubeconfig" << END
apiVersion: v1
kind: Config
clusters: [{name: hosts, cluster: {server: "$API_URL", certificate-authority-data: $(base64 -w0 "$TEST_HOSTS/server.crt")}}]
users: [{name: $1, user: {token: "$token"}}]
contexts: [{name: hosts, context: {cluster: hosts, user: $1}}]
current-context: hosts
END
}

make_credentials() {
  local host
  openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 2 -subj /CN=kube-apiserver \
    -addext "subjectAltName=IP:$CONTROL_ADDRESS,IP:$API_SERVICE,DNS:kubernetes.default.svc" \
    -keyout "$TEST_HOSTS/server.key" -out "$TEST_HOSTS/server.crt" 2> "$TEST_HOSTS/logs/openssl.log"
  echo "$API_URL" > "$TEST_HOSTS/server.url"
  add_user admin admin system:masters
  for host in h{1..9}; do
    add_user "$host" "system:node:$host" system:nodes
  done
}

is_api_ready() {
  curl --silent --fail --max-time 3 --cacert "$TEST_HOSTS/server.crt" "$1/readyz"
}

start_control_plane() {
  local store=http://127.0.0.1:12379 peers=http://127.0.0.1:12380
  # Tests that run beside each other make more requests than the default limits allow.
  local client=(--kubeconfig admin.kubeconfig --leader-elect=false --secure-port 0 --kube-api-qps 500 --kube-api-burst 500)
  make_credentials
  serve store "$(readlink -f "$NODE_UNDER_TEST")" etcd --data-dir store --listen-client-urls "$store" --advertise-client-urls "$store" \
    --listen-peer-urls "$peers" --initial-advertise-peer-urls "$peers" --initial-cluster "default=$peers"
  serve kube-apiserver kube-apiserver --etcd-servers "$store" --advertise-address "$CONTROL_ADDRESS" \
    --service-cluster-ip-range "$SERVICES" --tls-cert-file server.crt --tls-private-key-file server.key \
    --token-auth-file tokens.csv --authorization-mode Node,RBAC --enable-admission-plugins OwnerReferencesPermissionEnforcement \
    --service-account-issuer hosts --service-account-key-file server.crt --service-account-signing-key-file server.key \
    --kubelet-preferred-address-types InternalIP --kubelet-client-certificate server.crt --kubelet-client-key server.key
  await "the API server is ready" is_api_ready "$API_URL"
  serve kube-scheduler kube-scheduler "${client[@]}"
  serve kube-controller-manager kube-controller-manager "${client[@]}" --root-ca-file server.crt --flex-volume-plugin-dir volume-plugins
}
