# Sourced by tests that need a container engine: they take the one that runs, or start one. Where none can run, their last line is
# "skipped: why", which is a failure in CI.
source tests/Shared/checks.sh
daemon=

skip() {
  echo "skipped: $*"
  rm -rf "$work"
  [[ -z ${CI:-} ]]
  exit
}

# Repeats a command until it succeeds, for at most so many seconds.
within() {
  local end=$((SECONDS + $1))
  shift
  until "$@"; do
    [[ $SECONDS -lt $end ]] || return 1
    sleep 0.5
  done
}

# Prints a port of loopback that nothing listens on.
free_port() {
  local port=18080
  while (exec 3<> "/dev/tcp/127.0.0.1/$port") 2> /dev/null; do
    port=$((port + 1))
  done
  echo "$port"
}

# Uses the engine that runs here, or starts one with these further options, at a socket of its own.
start_engine() {
  command -v docker > /dev/null || skip "there is no docker"
  docker info > /dev/null 2>&1 && return
  command -v dockerd > /dev/null || skip "no daemon runs and there is no dockerd"
  [[ $(id -u) -eq 0 ]] || skip "no daemon runs and only root can start one"
  export DOCKER_HOST=unix://$work/docker.sock
  dockerd --host "$DOCKER_HOST" --data-root "$work/docker" --exec-root "$work/exec" --pidfile "$work/dockerd.pid" "$@" \
    > "$work/dockerd.log" 2>&1 &
  daemon=$!
  within 30 docker info > /dev/null 2>&1 || {
    tail -n 5 "$work/dockerd.log"
    stop_engine
    skip "dockerd did not start"
  }
}

stop_engine() {
  kill "$daemon" 2> /dev/null
  wait "$daemon"
}
