#!/usr/bin/env bash
# Runs the default topology of ten nodes on Docker Swarm: the image, the swarm, the stack. Safe to run again.
set -euo pipefail

usage() {
  cat << 'USAGE'
Usage: ./run.sh swarm [-f FILE]   build the images, deploy the PaxosCluster in FILE as a stack, wait until every node is ready;
                                  FILE is manifests/samples/documented.yaml unless given
Stop it with 'docker stack rm paxos'; the data stays in volumes. PAXOS_DOCKER names another program than docker.
Without the SDK it builds inside Docker; SDK_IMAGE, RUNTIME_IMAGE and DOCKER_CLI_IMAGE then name other base images.
USAGE
}

case ${1:-} in
  -h | --help | help) usage && exit 0 ;;
esac

root=$(cd "$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")/.." && pwd)
docker=${PAXOS_DOCKER:-docker}
file=$root/manifests/samples/documented.yaml
if [[ ${1:-} == -f && -n ${2:-} ]]; then
  file=$2
  shift 2
fi
if [[ $# -gt 0 && $1 != -* ]]; then
  echo "Unknown argument '$1'." >&2
  usage >&2
  exit 2
fi

# On a host with several addresses the engine asks for one. A swarm of one host needs only loopback.
start_swarm() {
  if [[ $("$docker" info --format '{{.Swarm.LocalNodeState}}') == inactive ]]; then
    echo "Switching Swarm mode on." >&2
    "$docker" swarm init > /dev/null 2>&1 || "$docker" swarm init --advertise-addr 127.0.0.1 > /dev/null
  fi
}

# shellcheck source=../build/in-docker.sh
source "$root/build/in-docker.sh"
# shellcheck source=../build/image.sh
source "$root/build/image.sh"
check_engine "$docker"
if host_passes "$root" find_dotnet && host_passes "$root" check_linker; then
  # shellcheck source=../build/programs.sh
  source "$root/build/programs.sh"
  build_programs "$root"
  paxosctl=("$PROGRAMS/paxosctl/paxosctl")
else
  echo "Building inside Docker, because a build on this host needs Linux, the .NET SDK 10.0, and gcc or clang." >&2
  build_tools_image "$root"
  paxosctl=(paxosctl_in_docker "$root")
fi
# Warnings are left to the deployment; an error is shown by asking again.
image=$("${paxosctl[@]}" swarm generate -f "$file" --images 2> /dev/null < /dev/null) || "${paxosctl[@]}" swarm generate -f "$file"
start_swarm
if [[ ${paxosctl[0]} == paxosctl_in_docker ]]; then
  build_in_docker "$root" registry "$image"
else
  build_image "$root" paxos-node "$image" "$docker"
  build_image "$root" paxos-etcd "paxos-etcd:$(source_version "$root")" "$docker"
fi
check_image_is_everywhere "$docker" "$image"
"${paxosctl[@]}" swarm deploy -f "$file" "$@"
