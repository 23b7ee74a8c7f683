# Measures the time from 'docker run' to the first put of one member, in turns with etcd's program. It runs only when it is named.
# ETCD names that program; by default it is the one that ./test.sh --install etcd fetches.
# shellcheck disable=SC2154 # packages.sh sets root and work.
readonly ROUNDS=11

# Prints milliseconds. Arguments: the image and its command.
time_first_put() {
  local port started end=$((SECONDS + 60))
  port=$(free_port)
  started=$(date +%s%3N)
  docker run --detach --name "$RUN-timed" --publish "127.0.0.1:$port:2379" "$@" --{listen,advertise}-client-urls=http://0.0.0.0:2379 >&2
  until curl --silent --fail --max-time 10 --data '{"key": "YQ=="}' "http://127.0.0.1:$port/v3/kv/put" >&2; do
    [[ $SECONDS -lt $end ]] || return 1
    sleep 0.02
  done
  echo $(($(date +%s%3N) - started))
  remove_containers
}

median() {
  sort --numeric-sort "$work/$1.times" | sed -n "$((ROUNDS / 2 + 1))p"
}

starts_as_fast_as_etcd() {
  make_image_root "$work/etcd-root" "${ETCD:-artifacts/etcd/usr/bin/etcd}" "$(uname -m)" '' \
    && tar --create --directory "$work/etcd-root" . | docker import - "$RUN:etcd" && load_image paxos-etcd "$PLATFORM" || return 1
  for _ in $(seq "$ROUNDS"); do
    time_first_put "$ETCD_IMAGE" etcd >> "$work/paxos-etcd.times" && time_first_put "$RUN:etcd" /app/etcd >> "$work/etcd.times" || return 1
  done 2> /dev/null
  [[ $(median paxos-etcd) -le $(median etcd) ]]
}

test_first_put() {
  local name
  check "from 'docker run' to the first put, one member is no slower than etcd" starts_as_fast_as_etcd
  for name in paxos-etcd etcd; do
    echo "$name: median $(median "$name") ms of $(sort --numeric-sort "$work/$name.times" | xargs)"
  done
}
