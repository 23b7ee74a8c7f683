# Sourced by checks.sh: the scripts that find the SDK and run the suites, on imitations of other people's machines.
# shellcheck disable=SC2016,SC2154 # Inner shells expand the variables, and checks.sh has $work.

# Arguments: the path below $work, and the script.
write_program() {
  mkdir -p "$(dirname "$work/$1")"
  printf '#!/bin/sh\n%s\n' "$2" > "$work/$1"
  chmod +x "$work/$1"
}

# Prints DOTNET and DOTNET_ROOT for a user with this folder on the PATH, which is also the home.
found_sdk() {
  PATH=$1:$PATH HOME=$1 DOTNET_ROOT='' bash -uc 'source build/programs.sh; find_dotnet && export_dotnet_root; echo "$DOTNET $DOTNET_ROOT"'
}

launcher_is_called_as_dotnet() {
  write_program snap/launcher '[ "${0##*/}" = dotnet ] && echo "10.0.100 [/snap/with space/sdk]"'
  ln -s launcher "$work/snap/dotnet"
  found_sdk "$work/snap" | diff - <(echo "$work/snap/dotnet /snap/with space")
}

other_sdk_is_passed_over() {
  write_program older/dotnet 'echo "8.0.100 [/older/sdk]"'
  write_program older/.dotnet/dotnet 'printf "%s [/newer/sdk]\n" 9.0.100 10.0.200'
  found_sdk "$work/older" | diff - <(echo "$work/older/.dotnet/dotnet /newer")
}

unsupported_system_is_named() {
  local system script said
  for system in 'Darwin arm64' 'MINGW64_NT-10.0 x86_64' 'Linux armv7l'; do
    write_program foreign/uname "echo $system"
    for script in ./run.sh ./test.sh ./paxosctl; do
      if said=$(PATH=$work/foreign:$PATH PAXOS_DOCKER=false timeout 60 "$script" 2>&1) \
        || [[ $said != *"$system"* || $said == *$'\n'* ]]; then
        echo "$script on $system: $said"
        return 1
      fi
    done
  done
}

other_systems_use_docker() {
  write_program mac/uname 'echo Darwin arm64'
  write_program mac/docker 'echo "$*" >> "$0.calls"; case "$*" in *--images) echo paxos-node:1 ;; esac'
  PATH=$work/mac:$PATH PAXOS_DOCKER='' timeout 60 sh -c './run.sh swarm && ./paxosctl get colour' \
    && grep -e '--target registry --tag paxos-node:1 ' "$work/mac/docker.calls" \
    && grep '^run .*docker.sock.* swarm deploy -f ' "$work/mac/docker.calls" \
    && grep '^run .* get colour$' "$work/mac/docker.calls" | grep -v docker.sock
}

container_gets_login_and_zone() {
  local call
  write_program zone/docker 'echo "$*"'
  call=$(TZ=Asia/Tokyo ETCDCTL_USER=root:hunter2 PAXOS_DOCKER=$work/zone/docker \
    bash -uc 'source build/in-docker.sh; paxosctl_in_docker "$PWD" get colour') \
    && [[ $call == *--read-only*'--env TZ=Asia/Tokyo '*'--env ETCDCTL_USER '* && $call != *hunter2* && $call != *PAXOS_DOCKER* ]]
}

container_gets_engine_of_context() {
  local call='source build/in-docker.sh; paxosctl_in_docker "$PWD" swarm status'
  write_program context/docker '[ "$1" = context ] && echo "$ENGINE" || echo "$*"'
  touch "$work/rootless.sock"
  local -x PAXOS_DOCKER=$work/context/docker DOCKER_HOST='' XDG_CONFIG_HOME=$work/context
  ENGINE=unix://$work/rootless.sock bash -uc "$call" | grep -F -- "--volume $work/rootless.sock:/var/run/docker.sock" \
    && ! ENGINE=ssh://manager bash -uc "$call"
}

# Prints the suites that ran, and the counts. Arguments: the fingerprint, and whether to continue.
run_sample_suites() {
  mkdir -p "$work/results"
  RESULTS=$work/results CI='' continues=$2 bash -uc '
    source tests/Shared/suites.sh
    fingerprint=$0
    run good echo "2 passed, 0 failed"
    run bad echo "0 passed, 1 failed"
    run crashed sh -c "echo 1 passed, 0 failed; exit 3"
    run stopped sh -c "kill \$PPID; echo 1 passed, 0 failed"
    report' "$1" | sed -n 's/.*Starting //p; $p' | xargs
}

continued_run_skips_only_what_passed() {
  local rest='bad crashed stopped 4 passed, 3 failed'
  diff <(run_sample_suites first '') <(echo "good $rest") \
    && diff <(run_sample_suites first true) <(echo "$rest") \
    && diff <(run_sample_suites first '') <(echo "good $rest") \
    && diff <(run_sample_suites edited true) <(echo "good $rest")
}

# Bash forgets a child whose process id is used again, which happens within minutes where pid_max is 32768.
forgotten_suite_keeps_its_result() {
  RESULTS=$work bash -uc '
    source tests/Shared/suites.sh
    start early echo "1 passed, 0 failed"
    wait
    running[early]=$(sh -c "echo \$\$")
    finish early
    report'
}

# The first suite ends only when the third has started, which therefore must take the place of the second.
suite_takes_the_first_free_place() {
  mkfifo "$work/third-runs"
  write_program first.sh 'read -r _ < "$RESULTS/third-runs" && echo "1 passed, 0 failed"'
  write_program third.sh 'echo > "$RESULTS/third-runs" && echo "1 passed, 0 failed"'
  RESULTS=$work bash -uc '
    source tests/Shared/suites.sh
    SUITE_SECONDS_MAX=60
    at_once=2
    start first "$RESULTS/first.sh"
    start second echo "1 passed, 0 failed"
    start third "$RESULTS/third.sh"
    [[ $passed -eq 1 ]] || exit
    finish_all
    report'
}

hung_suite_is_ended() {
  RESULTS=$work bash -uc '
    source tests/Shared/suites.sh
    SUITE_SECONDS_MAX=1
    at_once=2
    start hung sh -c "sleep 60; echo 1 passed, 0 failed"
    start also-hung sh -c "sleep 60; echo 1 passed, 0 failed"
    finish_all
    [[ $passed -eq 0 && $failed -eq 2 ]]'
}

# The kernel ends the loop after one second of CPU, however busy the machine is.
table_tells_computing_from_waiting() {
  RESULTS=$work bash -uc '
    source tests/Shared/suites.sh
    at_once=2
    start computing sh -c "(ulimit -t 1; while :; do :; done); echo 1 passed, 0 failed"
    start waiting sh -c "sleep 1; echo 1 passed, 0 failed"
    finish_all
    report' | sed -nE 's/^ +[1-9][0-9]* +([0-9]+) +[0-9]+  /\1 /p' | xargs | diff - <(echo 1 computing 0 waiting)
}

check_scripts() {
  check "a launcher is called as dotnet" launcher_is_called_as_dotnet
  check "a dotnet without the SDK 10.0 is passed over" other_sdk_is_passed_over
  check "an unsupported system is named in one line" unsupported_system_is_named
  check "there, ./run.sh swarm and ./paxosctl use Docker" other_systems_use_docker
  check "that container is read-only, and gets the login and the time zone" container_gets_login_and_zone
  check "it gets the engine of Docker's context" container_gets_engine_of_context
  check "a continued run skips only the suites that have passed" continued_run_skips_only_what_passed
  check "a suite that has long ended keeps its result" forgotten_suite_keeps_its_result
  check "a suite waits for a free place, and takes the first" suite_takes_the_first_free_place
  check "a suite that hangs is ended, and has failed" hung_suite_is_ended
  check "the table has each suite's wall and CPU seconds" table_tells_computing_from_waiting
}
