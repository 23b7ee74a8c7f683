# A swarm of several hosts. Each is an engine in namespaces of its own, so the machine's engine and network are not touched.
# shellcheck disable=SC2154 # The tests set root, and checks.sh sets work.
source build/image.sh

# Hosts ask the image's registry before each start. This one refuses at once.
readonly IMAGE=localhost/$FIRST
readonly NETWORK=192.0.2
engines=()
engine_settings='{}'

on() {
  DOCKER_HOST=unix://$work/$1/docker.sock "${@:2}"
}

# Starts an engine whose host has this number, and joins it to the test's bridge.
start_host() {
  local name=host$1 folder=$work/host$1
  mkdir "$folder" && echo "$engine_settings" > "$folder/daemon.json" && ip netns add "$name" \
    && ip link add "$name" up master hosts type veth peer name eth0 netns "$name" \
    && ip -n "$name" -batch - <<< "link set lo up"$'\n'"link set eth0 up"$'\n'"address add $NETWORK.$1/24 dev eth0" || return 1
  # shellcheck disable=SC2016 # The arguments are the inner shell's.
  nsenter --net="/run/netns/$name" unshare --uts sh -c 'hostname "$0" && exec "$@"' "$name" dockerd --config-file "$folder/daemon.json" \
    --host "unix://$folder/docker.sock" --data-root "$folder/data" --exec-root "$folder/exec" --pidfile "$folder/pid" > "$folder/log" 2>&1 &
  engines+=($!)
  within 60 on "$name" docker info > /dev/null 2>&1 || ! tail "$folder/log"
}

stop_hosts() {
  stop_writers
  remove_stack "$STACK"
  kill "${engines[@]}"
  wait "${engines[@]}"
  rm -rf "$work"
} > /dev/null 2>&1

# Argument: the number of hosts. An empty /run hides the machine's containerd, which the engines would share.
forms_swarm() {
  local number
  mount -t tmpfs none /run && ip link set lo up && ip link add hosts up type bridge && ip address add "$NETWORK.254/24" dev hosts \
    && start_host 1 && docker swarm init --advertise-addr "$NETWORK.1" && build_image "$root" paxos-node "$IMAGE" docker || return 1
  for number in $(seq 2 "$1"); do
    start_host "$number" && on "host$number" docker swarm join --token "$(docker swarm join-token --quiet worker)" "$NETWORK.1:2377" \
      && docker save "$IMAGE" | on "host$number" docker load || return 1
  done
}

# Starts the test again in namespaces of its own, and returns there. Arguments: the test and its arguments.
enter_namespaces() {
  command -v dockerd > /dev/null || skip "there is no dockerd"
  build_programs "$root" || exit 1
  if [[ ${2:-} != --inside ]]; then
    unshare --net --mount true || skip "only root can make namespaces"
    build_writers || exit 1
    rm -rf "$work"
    exec unshare --net --mount "$1" --inside
  fi
  export DOCKER_HOST=unix://$work/host1/docker.sock
  trap stop_hosts EXIT
}
