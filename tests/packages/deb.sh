# The deb, on three hosts that run systemd.
# shellcheck disable=SC2154 # packages.sh sets root and work.
readonly DEB=/packages/paxos-node_${VERSION}_$ARCHITECTURE.deb
readonly OLDER_DEB="$work/my downloads/older.deb"
readonly HOSTS=(node1 node2 node3)

# The same files under a lower version. Data that older programs wrote is the matter of Paxos.Node.Tests/Released.
make_older_deb() {
  dpkg-deb --raw-extract "$PACKAGES/${DEB##*/}" "$work/older" && sed -i 's/^Version: .*/&~older/' "$work/older/DEBIAN/control" \
    && dpkg-deb --root-owner-group -Znone --build "$work/older" "$OLDER_DEB" > /dev/null
}

# systemd needs SYS_ADMIN for its own control groups, and for the mounts with which it confines the node.
boot() {
  start_host "$1" 'umount -R /sys/fs/cgroup && mount -t cgroup2 none /sys/fs/cgroup && exec /lib/systemd/systemd' --env container=docker \
    --cap-add SYS_ADMIN --security-opt apparmor=unconfined --cgroupns private --tmpfs /run --tmpfs /run/lock \
    && within 60 on "$1" systemctl --quiet is-active multi-user.target 2> /dev/null
}

single_node_serves() {
  on node1 dpkg -i "$OLDER_DEB" && ends_with 3 inactive on node1 systemctl is-active paxos-node \
    && on node1 systemctl enable --now paxos-node && serves on node1 paxosctl
}

main_process() {
  on "$1" systemctl show --property MainPID --value paxos-node
}

runs_as_its_user() {
  prints paxos on node1 stat --format %U "/proc/$(main_process node1)" && prints 'paxos 700' on node1 stat --format '%U %a' /var/lib/paxos \
    && on node1 journalctl --sync && prints 'paxos-node[' on node1 journalctl --unit paxos-node
}

upgrade() {
  local host before
  for host in "$@"; do
    before=$(main_process "$host")
    on "$host" dpkg -i "$DEB" && [[ $(main_process "$host") != "$before" ]] || return 1
  done
}

upgrade_keeps_data() {
  on node1 sh -c 'echo "quotaMebibytes: 512" >> /etc/paxos/node.yaml' && upgrade node1 && has_data on node1 paxosctl \
    && on node1 grep -x 'quotaMebibytes: 512' /etc/paxos/node.yaml
}

failed_upgrade_is_reported() {
  on node1 sh -c 'echo "colour: blue" >> /etc/paxos/node.yaml' && ends_with 1 'do not upgrade the next node' on node1 dpkg -i "$DEB" \
    && ends_with 3 failed on node1 systemctl is-active paxos-node \
    && on node1 sed -i /^colour/d /etc/paxos/node.yaml && on node1 dpkg --configure paxos-node && has_data on node1 paxosctl
}

purge_keeps_data() {
  prints 'The data in /var/lib/paxos is kept' on node1 dpkg --purge paxos-node && on node1 test ! -e /etc/paxos \
    && [[ $(main_process node1) == 0 ]] && on node1 dpkg -i "$DEB" && on node1 systemctl start paxos-node && has_data on node1 paxosctl
}

purge_deletes_when_told() {
  on node1 env PAXOS_PURGE_DATA=yes dpkg --purge paxos-node && on node1 test ! -e /var/lib/paxos
}

cluster_serves() {
  local host address
  endpoints=
  for host in "${HOSTS[@]}"; do
    address=$(on "$host" hostname -i)
    endpoints+=${endpoints:+,}$address:6001
    on "$host" dpkg -i "$OLDER_DEB" && on "$host" sed -i -e "s/^name: .*/name: $host/" -e 's/^listenAddress: .*/listenAddress: 0.0.0.0/' \
      -e "s/^# advertiseAddress:/advertiseAddress: $host/" -e 's/^# insecure: .*/insecure: true/' \
      -e 's/^acceptors: .*/acceptors: node1=node1:7000,node2=node2:7000,node3=node3:7000/' \
      /etc/paxos/node.yaml && on "$host" systemctl enable --now --no-block paxos-node || return 1
  done
  for host in "${HOSTS[@]}"; do
    within 60 on "$host" paxos-node --check-ready || return 1
  done
  serves_soon on node3 paxosctl
}

test_deb() {
  make_older_deb && boot node1 && boot node2 && boot node3 && build_writers || return 1
  check "the deb starts nothing, and 'systemctl enable --now' gives a node that serves" single_node_serves
  check "the node runs as its own user, and logs to the journal" runs_as_its_user
  check "its link named etcd takes etcd's flags" prints 'etcd Version' on node1 /usr/libexec/paxos/etcd -version
  check "an upgrade restarts the node, and keeps data and settings" upgrade_keeps_data
  check "an upgrade fails when the node does not return, and can be finished" failed_upgrade_is_reported
  check "a purge keeps the data" purge_keeps_data
  check "a purge deletes the data when it is told to" purge_deletes_when_told
  check "three hosts form a cluster" cluster_serves
  check "they are upgraded under load" under_load upgrade "${HOSTS[@]}"
  check "no write failed meanwhile" load_went_well
  cat "$work/load.log"
  check "no write was lost" nothing_lost
  remove_containers
}
