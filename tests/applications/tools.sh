# Sourced by the tests of real applications, from the top folder: their programs, and processes that end with the test.
source build/programs.sh
source tests/Shared/checks.sh

PATH=$PWD/artifacts/postgresql/bin:$PATH:$PWD/artifacts/kubernetes/bin
# These tests expect the answers of Debian's version, whatever the machine has.
PATH=$PWD/artifacts/etcd/usr/bin:$PATH
# shellcheck disable=SC2034 # For the scripts that source this.
NODE=${NODE_UNDER_TEST:-$(build_program "$PWD" paxos-node)} || exit
# The node would take them for its settings.
unset "${!PAXOS_@}"
declare -A processes=()

# Arguments: a name for the process and its log, and its command.
launch() {
  "${@:2}" < /dev/null >> "$work/$1.log" 2>&1 &
  processes[$1]=$!
}

# Arguments: the names of processes.
end() {
  local name
  for name in "$@"; do
    kill "${processes[$name]}" 2> /dev/null
  done
  for name in "$@"; do
    wait "${processes[$name]}"
    unset "processes[$name]"
  done
}

# Repeats a command until it succeeds. After two minutes it shows the end of each log, and fails.
eventually() {
  local limit=$((SECONDS + 120))
  until "$@" > "$work/attempt.out" 2>&1; do
    if ((SECONDS > limit)); then
      tail -n 4 "$work"/*.log "$work/attempt.out" | cut -c 1-300 | tail -n 38
      return 1
    fi
    sleep 0.2
  done
}

trap 'end "${!processes[@]}"; rm -rf "$work"' EXIT
