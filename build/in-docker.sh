# Sourced by ./paxosctl and swarm/run.sh, for machines that have Docker and cannot compile the programs themselves: it builds the images
# inside Docker, and runs paxosctl in a container. It keeps to bash 3.2, which macOS has.

# Argument: the root of the sources.
tools_image() {
  echo "paxos-tools:$(sed -n 's|.*<Version>\(.*\)</Version>.*|\1|p' "$1/Directory.Build.props")"
}

# Succeeds if this system is supported, and passes a check of programs.sh. Arguments: the root of the sources, and the check.
host_passes() (
  # shellcheck source=/dev/null
  source "$1/build/programs.sh" && "$2"
) 2> /dev/null

# The variables name other base images, such as those of a mirror. Arguments: the root of the sources, the target, and the image.
build_in_docker() {
  "${PAXOS_DOCKER:-docker}" build --file "$1/node/Dockerfile" --target "$2" --tag "$3" ${SDK_IMAGE:+--build-arg "SDK=$SDK_IMAGE"} \
    ${RUNTIME_IMAGE:+--build-arg "RUNTIME=$RUNTIME_IMAGE"} "$1" >&2
}

# Argument: the root of the sources.
build_tools_image() {
  local tools
  tools=$(tools_image "$1")
  build_in_docker "$1" etcd "paxos-etcd:${tools#*:}" \
    && "${PAXOS_DOCKER:-docker}" build --tag "$tools" --build-arg "PROGRAMS=paxos-etcd:${tools#*:}" \
      ${DOCKER_CLI_IMAGE:+--build-arg "CLIENT=$DOCKER_CLI_IMAGE"} - < "$1/swarm/Dockerfile" >&2
}

# Prints the name of the machine's time zone, or nothing.
time_zone() {
  if [[ -n ${TZ:-} ]]; then
    echo "$TZ"
  else
    readlink /etc/localtime | sed -n 's|.*/zoneinfo/||p'
  fi
}

# The container sees the sources, the working folder, the saved connections and the TLS folders of stacks. All else is read-only, so that no
# file goes with it unnoticed. Arguments: the root of the sources, and those of paxosctl.
paxosctl_in_docker() {
  local root=$1 socket=/var/run/docker.sock group=0 scratch=/run/paxosctl saved=${XDG_CONFIG_HOME:-${HOME:-}/.config}/paxos word
  local options=(--rm --interactive --network host --user "$(id -u):$(id -g)" --read-only --volume "$1:$1")
  options+=(--tmpfs "$scratch:mode=1777" --env "HOME=$scratch" --env "TMPDIR=$scratch" --env "TZ=$(time_zone)")
  shift
  [[ $PWD == / || $PWD == "$root" ]] || options+=(--volume "$PWD:$PWD")
  # The commands for Swarm list the stacks' folders there, and the others read that list.
  [[ " $* " != *' swarm '* ]] || (umask 077 && mkdir -p "$saved") 2> /dev/null || true
  [[ ! -d $saved ]] || options+=(--volume "$saved:$saved")
  while read -r _ word; do
    [[ ! -d $word || $word == "$PWD" || $word == *:* ]] || options+=(--volume "$word:$word")
  done < <(cat "$saved/.stacks" 2> /dev/null)
  options+=(--env "XDG_CONFIG_HOME=${saved%/*}")
  [[ ! -d /usr/share/zoneinfo || $(uname -s) != Linux ]] || options+=(--volume /usr/share/zoneinfo:/usr/share/zoneinfo:ro)
  [[ ! -t 0 || ! -t 1 ]] || options+=(--tty)
  # Only their names are arguments, so no password shows in the list of processes. PAXOS_DOCKER is this machine's client.
  for word in "${!PAXOS_@}" "${!ETCDCTL_@}" "${!AWS_@}"; do
    [[ $word == PAXOS_DOCKER ]] || options+=(--env "$word")
  done
  for word in "$@" "${PAXOS_ENDPOINTS:-}"; do
    # Only the commands for Swarm get the engine. Elsewhere than on Linux, the socket is that of Docker's virtual machine.
    if [[ $word == swarm || $word == *swarm://* ]]; then
      if [[ $(uname -s) == Linux ]]; then
        # Docker's own client knows whether DOCKER_HOST, DOCKER_CONTEXT or the saved context applies.
        socket=${DOCKER_HOST:-$("${PAXOS_DOCKER:-docker}" context inspect --format '{{.Endpoints.docker.Host}}')}
        if [[ $socket != unix://* ]]; then
          echo "paxosctl: Docker is at '$socket', and must be on this machine, where the files are. Run this on a manager." >&2
          return 2
        fi
        socket=${socket#unix://}
        group=$(stat --dereference --format %g "$socket")
      fi
      options+=(--volume "$socket:/var/run/docker.sock" --group-add "$group")
      break
    fi
  done
  "${PAXOS_DOCKER:-docker}" run "${options[@]}" --workdir "$PWD" "$(tools_image "$root")" "$@"
}
