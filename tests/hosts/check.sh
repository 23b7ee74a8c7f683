#!/usr/bin/env bash
# Checks that hosts with a pod and a mounted volume leave nothing on the machine, whichever process is killed.
# The last line is "N passed, N failed".
set -uo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/../.." || exit
source tests/Shared/engine.sh

readonly HOSTS=tests/hosts/hosts.sh
export TEST_HOSTS

# Those that kubelets and kube-proxy would change.
print_settings() {
  cat /proc/sys/{vm/{overcommit_memory,panic_on_oom},kernel/{hostname,panic,panic_on_oops,keys/root_maxkeys}} /etc/resolv.conf \
    /proc/sys/net/ipv4/conf/all/route_localnet
  ls -d /var/lib/{kubelet,cni} /var/log/{pods,containers} /usr/libexec/kubernetes /sys/fs/cgroup/{,*/}{kubepods,k8s.io}
} 2>&1

# Sets owner and keeper to the ids of these processes.
start_with_volume() {
  sleep 600 &
  owner=$!
  TEST_HOSTS=$("$HOSTS" start --hosts 1 --owner "$owner") || return 1
  first=$(< "$TEST_HOSTS/pid")
  keeper=$(parent_of "$(parent_of "$first")")
  "$HOSTS" exec kubectl create --filename - << 'END'
apiVersion: v1
kind: Pod
metadata: {name: idle}
spec:
  containers: [{name: idle, image: "pause:1", volumeMounts: [{name: data, mountPath: /data}]}]
  volumes:
  - name: data
    ephemeral: {volumeClaimTemplate: {spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 64Mi}}}}}
END
  "$HOSTS" exec kubectl wait --for condition=Ready pod/idle --timeout 3m && has_loop_device && has_files
}

parent_of() {
  awk '$1 == "PPid:" { print $2 }' "/proc/$1/status"
}

has_loop_device() {
  [[ $(losetup --list) == *"${TEST_HOSTS##*/}"* ]]
}

has_files() {
  [[ -e $TEST_HOSTS || -n $(find /sys/fs/cgroup -maxdepth 2 -name "${TEST_HOSTS##*/}") ]]
}

has_ended() {
  [[ ! -e /proc/$first/exe ]] && ! has_loop_device
}

is_gone() {
  has_ended && ! has_files
}

ends_with_its_keeper() {
  start_with_volume && kill -KILL "$keeper" && within 60 has_ended && kill "$owner"
}

next_start_sweeps() {
  local former=$TEST_HOSTS
  start_with_volume && ! TEST_HOSTS=$former has_files
}

ends_with_its_owner() {
  kill -KILL "$owner" && within 60 is_gone
}

keeps_settings() {
  diff "$work/settings" <(print_settings)
}

trap 'jobs -pr | xargs --no-run-if-empty kill; rm -rf "$work"' EXIT
print_settings > "$work/settings"
check "when the keeper is killed, no process and no loop device stays" ends_with_its_keeper
check "the next start removes its folder and control groups" next_start_sweeps
check "running hosts have changed no setting of the machine" keeps_settings
check "when the owner is killed, nothing stays" ends_with_its_owner
end_checks
