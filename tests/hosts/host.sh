# A host has its own processes, mounts and network, with containerd, a kubelet and kube-proxy. Its folder is its disk.
# shellcheck disable=SC2154 # network.sh sets the addresses.

is_on() {
  [[ -e $TEST_HOSTS/$1/pid ]]
}

# Starts those of these hosts that are off, and waits until all of them take pods.
power_on() {
  local host
  for host in "$@"; do
    [[ $host == h[1-9] ]] || refuse "A host's name must be h1 to h9. It is '$host'."
    ! is_on "$host" || continue
    mkdir -p "$TEST_HOSTS/$host"/{kubelet,log}
    serve "$host" unshare --net --uts --ipc --pid --mount-proc --kill-child "$SELF" _host "$host"
    echo $! > "$TEST_HOSTS/$host/pid"
    plug_in "$host"
  done
  for host in "$@"; do
    await "the kubelet of $host runs" nsenter --target "$(< "$TEST_HOSTS/$host/pid")" --net curl --fail http://127.0.0.1:10248/healthz
    await "$host is ready" takes_pods "$host"
  done
}

takes_pods() {
  kubectl get node "$1" --output json | jq --exit-status '
    any(.status.conditions[]; .type == "Ready" and .status == "True") and all(.spec.taints[]?; .key | test("not-ready|unreachable") | not)'
}

# The link goes first, so that no peer hears of a closed connection.
power_off() {
  local pid
  is_on "$1" || refuse "There is no running host '$1'."
  pid=$(< "$TEST_HOSTS/$1/pid")
  rm "$TEST_HOSTS/$1/pid"
  ip link delete "$1"
  kill -KILL "$pid"
}

# Arguments: the host, and those of ctr.
host_ctr() {
  ctr --address "$TEST_HOSTS/$1/containerd.sock" --namespace k8s.io "${@:2}"
}

signal_pod() {
  local found
  found=$(kubectl get pod --namespace "$1" "$2" --output 'jsonpath={.spec.nodeName} {.status.containerStatuses[0].containerID}')
  host_ctr "${found%% *}" tasks kill --signal "$3" "${found##*/}"
}

# A kubelet writes to fixed folders and sets parameters of the kernel. Both go to files of the host, so the machine stays as it is.
mount_host_files() {
  local setting
  mount -t tmpfs tmpfs /run
  mount -t tmpfs tmpfs /var/lib
  mkdir /var/lib/kubelet
  mount --bind "$1/kubelet" /var/lib/kubelet
  mount --bind "$1/log" /var/log
  for setting in /proc/sys/{vm/{overcommit_memory,panic_on_oom},kernel/{panic,panic_on_oops,keys/root_max{keys,bytes}}}; do
    [[ -e $setting ]] || continue
    cat "$setting" > "/run/${setting##*/}"
    mount --bind "/run/${setting##*/}" "$setting"
  done
  mount --make-rshared /
}

start_containerd() {
  cat > /run/containerd.toml << END
version = 2
root = "$TEST_HOSTS/$1/containerd"
disabled_plugins = ["io.containerd.internal.v1.opt", "io.containerd.snapshotter.v1.aufs"]
[grpc]
address = "$TEST_HOSTS/$1/containerd.sock"
[plugins."io.containerd.grpc.v1.cri"]
sandbox_image = "$PAUSE_IMAGE"
restrict_oom_score_adj = true
disable_apparmor = true
[plugins."io.containerd.grpc.v1.cri".cni]
bin_dir = "$CNI_PLUGINS"
conf_dir = "/run/cni"
# A test may serve a registry without TLS beside the control plane.
[plugins."io.containerd.grpc.v1.cri".registry.mirrors."$CONTROL_ADDRESS:5000"]
endpoint = ["http://$CONTROL_ADDRESS:5000"]
END
  serve "$1-containerd" containerd --config /run/containerd.toml
  await "containerd of $1 runs" host_ctr "$1" version
}

make_control_groups() {
  local mount group=${TEST_HOSTS##*/}
  for mount in $(control_group_mounts); do
    mkdir -p "$mount/$group/$1"
    # By default all pods together would get as much of a busy machine as one thread of a compiler.
    [[ ! -e $mount/$group/cpu.shares ]] || echo 8192 > "$mount/$group/cpu.shares"
    [[ ! -e $mount/$group/cpu.weight ]] || echo 800 > "$mount/$group/cpu.weight"
    [[ ! -e $mount/cgroup.controllers ]] || sed -E 's/\w+/+&/g' "$mount/$group/cgroup.controllers" > "$mount/$group/cgroup.subtree_control"
  done
}

# A test and its operators weigh as much as four hosts. Busy pods would otherwise starve the client that times them.
share_processors() {
  local group=/sys/fs/cgroup/cpu/${TEST_HOSTS##*/}
  [[ -e $group/cpu.shares ]] || return 0
  mkdir -p "$group/commands"
  echo 4096 > "$group/commands/cpu.shares"
  echo $$ > "$group/commands/cgroup.procs"
}

start_kubelet() {
  cat > /run/kubelet.yaml << END
apiVersion: kubelet.config.k8s.io/v1beta1
kind: KubeletConfiguration
authentication: {x509: {clientCAFile: $TEST_HOSTS/server.crt}, webhook: {enabled: false}}
authorization: {mode: AlwaysAllow}
tlsCertFile: $TEST_HOSTS/server.crt
tlsPrivateKeyFile: $TEST_HOSTS/server.key
containerRuntimeEndpoint: unix://$TEST_HOSTS/$1/containerd.sock
cgroupRoot: /${TEST_HOSTS##*/}/$1
failCgroupV1: false
failSwapOn: false
oomScoreAdj: 0
clusterDNS: ["$CONTROL_ADDRESS"]
clusterDomain: cluster.local
resolvConf: ""
volumePluginDir: /run/volume-plugins
# A changed Secret reaches its pods this soon. The default is a minute.
syncFrequency: 10s
# How full the machine is must not decide a test.
localStorageCapacityIsolation: false
imageGCHighThresholdPercent: 100
evictionHard: {memory.available: 1Mi}
END
  PATH=$ROOT/tests/hosts/kubelet-path:$PATH serve "$1-kubelet" kubelet --config /run/kubelet.yaml --kubeconfig "$1.kubeconfig" \
    --node-ip "${HOST_PATTERN/N/${1#h}}" --housekeeping-interval 1m
}

# Process 1 of a host.
run_host() {
  local archive
  [[ $$ -eq 1 ]] || usage
  hostname "$1"
  choose_addresses
  mount_host_files "$1"
  join_network "$1"
  make_control_groups "$1"
  start_containerd "$1"
  for archive in images/*.tar; do
    host_ctr "$1" images import "$archive"
  done
  start_kubelet "$1"
  start_proxy "$1-kube-proxy" "$1"
  wait
}
