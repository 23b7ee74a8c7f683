# What the tests on a real engine share.
# shellcheck disable=SC2034,SC2154 # The tests set root, and read the constants.
source build/programs.sh
source tests/Shared/engine.sh
source tests/Shared/writers.sh

readonly STACK=paxos
readonly RESOURCE=manifests/samples/documented.yaml
VERSION=$(sed -nE 's/^  version: "(.*)"$/\1/p' "$RESOURCE")
readonly VERSION
readonly FIRST=paxos-node:$VERSION
readonly SECOND=$FIRST-second
# paxosctl lists the stacks' TLS folders there.
export XDG_CONFIG_HOME=$work/config
endpoints=localhost:6001,localhost:6002
# The file that the stack is scaled with.
resource=$RESOURCE
initialised=
labels=
first_was_here=
tools_were_here=

# --- Cleaning up.

stack_filter() {
  echo "label=com.docker.stack.namespace=$1"
}

is_gone() {
  [[ -z $(docker ps --all --quiet --filter "$(stack_filter "$1")")$(docker network ls --quiet --filter "$(stack_filter "$1")") ]]
}

# Swarm ends the tasks of a removed service in the background, and until then it refuses to remove their network.
remove_stack() {
  within 30 docker stack rm "$1" && within 60 is_gone "$1"
}

volumes() {
  docker volume ls --quiet --filter "$(stack_filter "$STACK")"
}

current_labels() {
  docker node inspect self --format '{{range $key, $_ := .Spec.Labels}}{{println $key}}{{end}}' 2> /dev/null | sed '/^$/d' | sort
}

remove_labels() {
  comm -13 <(echo "$labels") <(current_labels) | sed 's/^/--label-rm=/' | xargs --no-run-if-empty -I{} docker node update {} \
    "$(docker info --format '{{.Swarm.NodeID}}')"
}

clean() {
  stop_writers
  remove_stack "$STACK"
  volumes | xargs --no-run-if-empty docker volume rm
  docker config ls --quiet --filter "label=paxos.dev/record=$STACK" | xargs --no-run-if-empty docker config rm
  docker image rm "$SECOND"
  docker image ls --format '{{.Repository}}:{{.Tag}}' "localhost/paxos-pinned/$STACK" | xargs --no-run-if-empty docker image rm
  [[ -n $first_was_here ]] || docker image rm "$FIRST"
  [[ -n $tools_were_here ]] || docker image rm "paxos-etcd:$VERSION"
  if [[ -n $initialised ]]; then
    docker swarm leave --force
  else
    remove_labels
  fi
  [[ -z $daemon ]] || stop_engine
  rm -rf "$work"
} > /dev/null 2>&1

prepare() {
  # shellcheck disable=SC2119 # The engine needs no further options here.
  start_engine
  trap clean EXIT
  # The data of a stack that was removed stays in its volumes, and belongs to whoever uses this engine.
  if docker stack ls --format '{{.Name}}' 2> /dev/null | grep -qx "$STACK" || [[ -n $(volumes) ]]; then
    trap - EXIT
    skip "a stack '$STACK' or its volumes are here, and are not touched"
  fi
  [[ $(docker info --format '{{.Swarm.LocalNodeState}}') == active ]] || initialised=yes
  labels=$(current_labels)
  tools_were_here=$(docker image ls --quiet "paxos-etcd:$VERSION")
  docker image inspect "$FIRST" > /dev/null 2>&1 && first_was_here=yes
}

# --- What the checks share.

control() {
  "$PROGRAMS/paxosctl/paxosctl" "$@"
}

# Runs a command that must fail with these words.
refuses() {
  ! "${@:2}" > "$work/said" 2>&1 && grep -qF -- "$1" "$work/said" || ! cat "$work/said"
}

says() {
  "${@:2}" > "$work/said" 2>&1 && grep -qF -- "$1" "$work/said" || ! cat "$work/said"
}

# A check whose command's last words are shown.
check_and_show() {
  check "$@" && tail -n 12 "$work/said" | sed 's/^/    /'
}

# From here on the writers and the reads of the checks connect with root's certificate.
use_tls() {
  local folder=$work/$STACK.tls
  client_options=(--cacert "$folder/clients-ca.crt" --cert "$folder/users/root.crt" --key "$folder/users/root.key")
}

# The folder is where the resources in $work have theirs, and not beside the sample, where a developer may have one.
runs_default_stack() {
  ./run.sh swarm --tls-folder "$work/$STACK.tls" && use_tls
}

# Docker's client reads a host and writes it back, which conflicts with the manager's own changes, as after a drain.
update_host() {
  local output
  for _ in 1 2 3 4 5; do
    output=$(docker node update "$@" 2>&1) && return
    [[ $output == *'update out of sequence'* ]] || break
  done
  echo "$output" >&2
  return 1
}

# Overwrites the file $resource. Arguments: further fields of the spec.
write_resource() {
  cat > "$resource" << RESOURCE
apiVersion: paxos.dev/v1alpha1
kind: PaxosCluster
metadata: {name: $STACK}
spec:
  version: "$VERSION"
  image: {repository: paxos-node}
  proposers: {replicas: 2}
  acceptors: {replicas: 3, storage: {size: 1Gi}}
  learners: {replicas: 2}
  clients: {replicas: 2}
  publish: {webFrom: 8001, clientFrom: 6001}
$(printf '  %s\n' "$@")
RESOURCE
}

container() {
  docker ps --quiet --filter "label=com.docker.swarm.service.name=${STACK}_$1"
}

# Argument: a service.
volume_of() {
  docker service inspect --format '{{(index .Spec.TaskTemplate.ContainerSpec.Mounts 0).Source}}' "$1"
}

delete_volume() {
  docker ps --all --quiet --filter "volume=$1" | xargs --no-run-if-empty docker rm && docker volume rm "$1"
}

is_ready() {
  curl --silent --fail --max-time 2 "http://localhost:$1/readyz" > /dev/null
}

containers() {
  docker ps --quiet --no-trunc --filter "$(stack_filter "$STACK")" | sort
}

# Runs a command, and fails if a container that ran before it is gone.
without_restart() {
  containers > "$work/before"
  "$@" && containers | comm -23 "$work/before" - > "$work/gone" && [[ ! -s $work/gone ]]
}

all_ready() {
  local port
  for port in {8001..8010}; do
    is_ready "$port" || return 1
  done
}

has_rows() {
  control swarm status > "$work/status" && cat "$work/status" && [[ $(grep -c " ${STACK}_.*Running" "$work/status") -eq $1 ]]
}

has_new_container() {
  [[ -n $(container "$1") && $(container "$1") != "$2" ]]
}

has_nothing_to_do() {
  without_restart control swarm deploy -f "$1" 2>&1 | tee "$work/deployed"
  [[ ${PIPESTATUS[0]} -eq 0 ]] && grep -q 'All services are up to date' "$work/deployed"
}

# Arguments: the epoch, and the number of acceptors that vote and that have a service.
has_acceptors() {
  control --endpoints "$endpoints" "${client_options[@]}" acceptors > "$work/acceptors" \
    && cat "$work/acceptors" && grep -qE "^EPOCH +$1\$" "$work/acceptors" \
    && grep -qE '^PHASE +complete$' "$work/acceptors" && [[ $(grep -cE ' member +yes ' "$work/acceptors") -eq $2 ]] \
    && [[ $(docker service ls --quiet --filter "name=${STACK}_acceptor" | wc -l) -eq $2 ]]
}

# Arguments: the number of acceptors, and the epoch that has them.
scales_to() {
  control swarm scale "acceptors=$1" -f "$resource" && has_acceptors "$2" "$1"
}

has_containers() {
  [[ $(containers | wc -l) -eq $1 ]]
}

# Containers end a moment after their services, and the next check would take that for a restart.
grows_and_shrinks() {
  scales_to 5 1 && scales_to 3 2 && within 60 has_containers 10
}

history_holds() {
  load_went_well && nothing_lost && ! grep -oE 'writer[0-9]+-[0-9]+' "$work/read" | sort | uniq -d | grep .
}

check_under_load() {
  local what=$1
  shift
  check "$what" under_load "$@"
  check "meanwhile every write was answered soon and is there once, and the history is linearizable" history_holds
  cat "$work/load.log"
}
