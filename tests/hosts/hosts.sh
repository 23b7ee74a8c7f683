#!/usr/bin/env bash
# A Kubernetes of several hosts with real kubelets, in namespaces of this machine that have no route out. It needs root.
#
#   hosts.sh run [OPTIONS] COMMAND...   starts it, runs the command in it, and stops it
#   hosts.sh start [OPTIONS]            starts it and prints its folder. The commands below need that in TEST_HOSTS
#       --hosts N                       how many hosts, named h1 to h9; 4 by default
#       --owner PID                     it stops when this process ends, and in any case after six hours
#       --ipv6                          all addresses are IPv6
#   hosts.sh stop
#   hosts.sh exec COMMAND...            runs a command where kubectl and helm work, and pods, Services and their names are reachable
#   hosts.sh off HOST                   cuts a host's power
#   hosts.sh on HOST...                 starts hosts again, or adds them
#   hosts.sh load ARCHIVE...            gives images to all hosts
#   hosts.sh image TAG[,TAG...] NAME=PROGRAM...
#                                       makes an image of native programs and loads it. The first is its entry point
#   hosts.sh volume NAMESPACE CLAIM     prints a folder with the files of a claim, for commands of 'exec'
#   hosts.sh resizes fail|work [NAMESPACE]
#                                       whether kubelets can grow the file systems of a namespace's claims
#   hosts.sh crash NAMESPACE POD        kills the processes of a pod's first container
#   hosts.sh freeze NAMESPACE POD       stops its main process until it is killed
#
# NODE_UNDER_TEST names the paxos-node that is Kubernetes' store. See docs/internals/testing-kubernetes.md.
set -euo pipefail
SELF=$(readlink -f "${BASH_SOURCE[0]}")
readonly SELF ROOT=${SELF%/tests/hosts/*}
source "$ROOT/build/image.sh"
source "$ROOT/build/kubernetes-tools.sh"
source "$ROOT/tests/hosts/sandbox.sh"
source "$ROOT/tests/hosts/network.sh"
source "$ROOT/tests/hosts/control-plane.sh"
source "$ROOT/tests/hosts/host.sh"
source "$ROOT/tests/hosts/images.sh"
source "$ROOT/tests/hosts/volumes.sh"

refuse() {
  echo "$*" >&2
  exit 1
}

usage() {
  sed -n '2,/^set /s/^# \?//p' "$SELF" >&2
  exit 2
}

# Repeats a command until it succeeds. Arguments: what that means, and the command.
await() {
  local end=$((SECONDS + 180))
  until "${@:2}" > /dev/null 2>&1; do
    if ((SECONDS >= end)); then
      tail -n 10 "$TEST_HOSTS"/logs/*.log >&2
      refuse "Not within three minutes: $1."
    fi
    sleep 0.3
  done
}

# Starts a server without the caller's variables, which may name proxies or settings of nodes. Arguments: its log's name, and the command.
serve() {
  # Memory is plentiful in tests, and cores are not.
  setsid env --ignore-environment --chdir "$TEST_HOSTS" PATH="$PATH" HOME="$TEST_HOSTS" TEST_HOSTS="$TEST_HOSTS" GOGC=300 \
    TEST_HOSTS_ENTERED="$TEST_HOSTS" DOTNET_ROOT="${DOTNET_ROOT:-}" KUBECONFIG="$KUBECONFIG" "${@:2}" \
    >> "$TEST_HOSTS/logs/$1.log" 2>&1 < /dev/null &
}

# Arguments: start or run, the options, and the command.
start() {
  local verb=$1 count=4 owner=1 family=4
  shift
  [[ $verb == start ]] || owner=$$
  while [[ ${1:-} == --* ]]; do
    case $1 in
      --hosts) count=${2:?} && shift ;;
      --owner) owner=${2:?} && shift ;;
      --ipv6) family=6 ;;
      *) usage ;;
    esac
    shift
  done
  [[ $verb$# == start0 || $verb$# == run[1-9]* ]] || usage
  [[ $count == [1-9] ]] || refuse "--hosts must be 1 to 9. It is '$count'."
  [[ -d /proc/$owner/task ]] || refuse "--owner must be the id of a running process. It is '$owner'."
  check_machine
  open_sandbox "$owner"
  echo "$family" > "$TEST_HOSTS/family"
  "$SELF" _boot "$count" >&2
  if [[ $verb == run ]]; then
    "$SELF" exec "$@"
  else
    touch "$TEST_HOSTS/detached"
    trap - EXIT
    echo "$TEST_HOSTS"
  fi
}

boot() {
  local hosts
  mapfile -t hosts < <(seq --format h%g "$1")
  make_network
  make_pause_image
  start_control_plane
  start_volumes
  power_on "${hosts[@]}"
  start_services
  await "pods can be created" kubectl get serviceaccount default
}

run_inside() {
  enter_sandbox "$@"
  choose_addresses
  case $1:$# in
    exec:1 | on:1 | load:1 | image:[12]) usage ;;
    exec:*) share_processors && exec "${@:2}" ;;
    off:2) power_off "$2" ;;
    on:*) power_on "${@:2}" ;;
    load:*) load_images "${@:2}" ;;
    image:*) make_image "${@:2}" ;;
    volume:3) mount_volume "$2" "$3" ;;
    resizes:[23]) set_resizes "$2" "${3:-default}" ;;
    crash:3) signal_pod "$2" "$3" KILL ;;
    freeze:3) signal_pod "$2" "$3" STOP ;;
    _boot:2) boot "$2" ;;
    _provision:1) provision_volumes ;;
    _reclaim:1) reclaim_volumes ;;
    *) usage ;;
  esac
}

# The verbs with an underscore are the script's own processes.
case ${1:---help} in
  -*) usage ;;
  start | run) start "$@" ;;
  stop) close_sandbox ;;
  _keep) keep_sandbox "$2" "$3" ;;
  _host) run_host "$2" ;;
  *) run_inside "$@" ;;
esac
