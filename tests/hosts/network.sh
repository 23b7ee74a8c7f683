# A bridge joins the hosts and the control plane. Each host routes a subnet of pods.
# shellcheck disable=SC2034 # The other parts read the addresses.

readonly CNI_PLUGINS=/usr/lib/cni

# In the patterns, N stands for a host's number.
choose_addresses() {
  if [[ $(< "$TEST_HOSTS/family") == 4 ]]; then
    CONTROL_ADDRESS=10.10.0.1 HOST_PATTERN=10.10.0.1N PREFIX_LENGTH=24 PODS_PATTERN=10.244.N.0/24 ALL_PODS=10.244.0.0/16
    SERVICES=10.96.0.0/16 API_SERVICE=10.96.0.1 EVERYWHERE=0.0.0.0/0 API_URL=https://10.10.0.1:6443
  else
    CONTROL_ADDRESS=fd00:10::1 HOST_PATTERN=fd00:10::1N PREFIX_LENGTH=64 PODS_PATTERN=fd00:244:N::/64 ALL_PODS=fd00:244::/32
    SERVICES=fd00:96::/112 API_SERVICE=fd00:96::1 EVERYWHERE=::/0 API_URL='https://[fd00:10::1]:6443'
  fi
}

# These settings belong to the network namespace. Bridged packets skip its firewall, and a new IPv6 address is usable at once.
prepare_namespace() {
  local setting
  for setting in /proc/sys/net/{bridge/bridge-nf-call-ip{,6}tables,ipv6/conf/default/accept_dad}; do
    [[ ! -e $setting ]] || echo 0 > "$setting"
  done
  ip link set lo up
}

# Argument: the number of the host to leave out.
route_pods() {
  local number
  for number in {1..9}; do
    [[ $number == "$1" ]] || ip route add "${PODS_PATTERN/N/$number}" via "${HOST_PATTERN/N/$number}"
  done
}

make_network() {
  prepare_namespace
  # A bridge would otherwise take its hardware address from a host, and change it when that host dies.
  ip link add hosts address 02:00:00:00:00:10 up type bridge
  ip address add "$CONTROL_ADDRESS/$PREFIX_LENGTH" dev hosts
  ip route add "$SERVICES" dev hosts
  route_pods none
  printf 'nameserver %s\nsearch svc.cluster.local cluster.local\noptions ndots:5\n' "$CONTROL_ADDRESS" > "$TEST_HOSTS/resolv.conf"
  mount --bind "$TEST_HOSTS/resolv.conf" /etc/resolv.conf
}

# Runs on a host. Argument: its name.
join_network() {
  local number=${1#h}
  prepare_namespace
  touch "$TEST_HOSTS/$1/unplugged"
  await "$1 is plugged in" ip link set eth0 address "02:00:00:00:00:0$number" up
  ip address add "${HOST_PATTERN/N/$number}/$PREFIX_LENGTH" dev eth0
  ip route add "$EVERYWHERE" via "$CONTROL_ADDRESS"
  route_pods "$number"
  mkdir /run/cni
  jq -n --arg subnet "${PODS_PATTERN/N/$number}" --arg dst "$EVERYWHERE" --arg dataDir "$TEST_HOSTS/$1/addresses" '{
    cniVersion: "0.4.0", name: "pods",
    plugins: [{type: "ptp", ipam: {type: "host-local", $dataDir, ranges: [[{$subnet}]], routes: [{$dst}]}}]}' > /run/cni/pods.conflist
}

plug_in() {
  await "$1 has a network namespace" rm "$TEST_HOSTS/$1/unplugged"
  ip link add "$1" master hosts up type veth peer name eth0 netns "$(< "$TEST_HOSTS/$1/pid")"
}

# Arguments: the log's name, and the host. The size of the connection table is a setting of the whole machine, so it is left alone.
start_proxy() {
  serve "$1" kube-proxy --kubeconfig admin.kubeconfig --hostname-override "$2" --cluster-cidr "$ALL_PODS" --conntrack-max-per-core 0
}

# Commands of 'exec' have their own kube-proxy, so they reach Services whichever host is off. It only borrows a host's name.
start_services() {
  cat > "$TEST_HOSTS/Corefile" << END
cluster.local {
  kubernetes {
    kubeconfig admin.kubeconfig hosts
    ttl 30
  }
}
. {
  template ANY ANY {
    rcode NXDOMAIN
  }
}
END
  serve coredns coredns -conf Corefile
  start_proxy kube-proxy h1
  await "Services and their names work" is_api_ready https://kubernetes.default.svc
}
