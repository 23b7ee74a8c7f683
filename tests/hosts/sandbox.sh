# The namespaces in which everything runs. When their first process ends, the kernel removes all their processes, networks, mounts and loop
# devices. That leaves a folder and empty control groups, which a keeper outside removes.

readonly FOLDERS=/var/tmp/paxos-hosts
readonly LIFETIME=6h

add_programs_to_path() {
  local server
  server=$(kubernetes_tool "$ROOT" kube-apiserver)
  export PATH=${server%/*}:$PATH:/usr/sbin:$ROOT/artifacts/coredns/bin
}

check_machine() {
  local program
  [[ $EUID -eq 0 ]] || refuse "Hosts need namespaces, control groups and loop devices. Run this as root."
  [[ -f ${NODE_UNDER_TEST:-} ]] || refuse "NODE_UNDER_TEST must name a paxos-node, as Kubernetes' store. It is '${NODE_UNDER_TEST:-}'."
  add_programs_to_path
  for program in kubelet kube-proxy coredns containerd runc "$CNI_PLUGINS/ptp" ip iptables jq curl openssl readelf mkfs.ext4; do
    command -v "$program" > /dev/null || refuse "$program is missing. Get it by: ./test.sh --install kubernetes"
  done
}

# Sets TEST_HOSTS, and closes the sandbox when this shell ends. Argument: the owner's process id.
open_sandbox() {
  local lock
  # A keeper that was killed has left these. Another start may be removing them too.
  for lock in "$FOLDERS".*/lock; do
    [[ ! -s ${lock%/*}/pid ]] || ! flock --nonblock "$lock" true || remove_remains "${lock%/*}" || true
  done
  TEST_HOSTS=$(mktemp -d "$FOLDERS.XXXXXX")
  export TEST_HOSTS
  mkdir "$TEST_HOSTS"/{logs,images,volumes}
  # In its own session and with no parent here, it outlives the end of the caller's process group or tree.
  setsid --fork flock --close "$TEST_HOSTS/lock" "$SELF" _keep "$1" $$ > "$TEST_HOSTS/logs/keeper.log" 2>&1 < /dev/null
  trap close_sandbox EXIT
  await "the namespaces exist" test -s "$TEST_HOSTS/pid"
}

# Arguments: the ids of the owner and of the process that starts the hosts.
keep_sandbox() {
  # Process 1 notes its id as the machine sees it, before it gets its own /proc. Then it only reaps orphans.
  # shellcheck disable=SC2016 # The inner shell expands these.
  setpriv --pdeathsig KILL unshare --net --mount --pid --kill-child bash -ec \
    'read -r pid _ < /proc/self/stat; mount -t proc proc /proc; echo "$pid" > "$TEST_HOSTS/pid"; sleep "$0" & wait' "$LIFETIME" &
  trap 'kill -KILL "$(< "$TEST_HOSTS/pid")" || true; wait; remove_remains "$TEST_HOSTS"' EXIT
  while [[ -d /proc/$! && -d /proc/$1 && ! -e $TEST_HOSTS/stop ]] && [[ -d /proc/$2 || -e $TEST_HOSTS/detached ]]; do
    sleep 1
  done
}

close_sandbox() {
  [[ -f ${TEST_HOSTS:?must be the folder that start has printed}/lock ]] || return 0
  {
    touch "$TEST_HOSTS/stop"
    flock --timeout 120 9 || refuse "The hosts have not stopped within two minutes. See $TEST_HOSTS/logs/keeper.log."
  } 9< "$TEST_HOSTS/lock"
  [[ $TEST_HOSTS != "$FOLDERS".* ]] || remove_remains "$TEST_HOSTS"
}

control_group_mounts() {
  findmnt --list --noheadings --types cgroup,cgroup2 --output TARGET
}

# Argument: a sandbox's folder.
remove_remains() {
  local mount
  for mount in $(control_group_mounts); do
    [[ ! -d $mount/${1##*/} ]] || find "$mount/${1##*/}" -depth -type d -delete
  done
  rm -rf --one-file-system "$1"
}

# Runs this script again within the namespaces, unless it is there. Arguments: those of the script.
enter_sandbox() {
  if [[ ! -f ${TEST_HOSTS:-}/pid ]] || flock --nonblock "$TEST_HOSTS/lock" true; then
    refuse "TEST_HOSTS must be the folder of running hosts, as 'hosts.sh start' prints it. It is '${TEST_HOSTS:-}'."
  fi
  if [[ ${TEST_HOSTS_ENTERED:-} != "$TEST_HOSTS" ]]; then
    add_programs_to_path
    export TEST_HOSTS_ENTERED=$TEST_HOSTS KUBECONFIG=$TEST_HOSTS/admin.kubeconfig KUBECACHEDIR=$TEST_HOSTS/cache
    unset {http,https,all}_proxy {HTTP,HTTPS,ALL}_PROXY
    exec nsenter --target "$(< "$TEST_HOSTS/pid")" --net --mount --pid env --chdir "$PWD" "$SELF" "$@"
  fi
}
