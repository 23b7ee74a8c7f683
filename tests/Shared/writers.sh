# Sourced by tests that change a cluster while clients write to it.
# shellcheck disable=SC2154 # The test sets endpoints (HOST:PORT,…), and checks.sh sets work.
writers=
load_status=
# For TLS: --cacert FILE --cert FILE --key FILE.
client_options=()
# A command that runs its arguments where the endpoints can be reached.
writers_place=()

build_writers() {
  [[ -z ${TESTS_ARE_BUILT:-} ]] || return 0
  "$DOTNET" build tests/Paxos.Bench --configuration Release --nologo -v quiet > "$work/writers.log" && return
  cat "$work/writers.log"
  return 1
}

# Returns when they write, so that even a short change has them beside it.
start_writers() {
  rm -f "$work/written"
  "${writers_place[@]}" "$DOTNET" tests/Paxos.Bench/bin/Release/net10.0/Paxos.Bench.dll recorded "$endpoints" "$work/written" \
    "${client_options[@]}" > "$work/load.log" 2>&1 &
  writers=$!
  within 60 test -e "$work/written"
}

# The writers' exit code is 0 if every call was answered, writes in time, and the judge accepts the history.
stop_writers() {
  local process=$writers
  writers=
  [[ -z $process ]] || { kill "$process" && wait "$process"; }
}

under_load() {
  local status
  start_writers && "$@"
  status=$?
  stop_writers
  load_status=$?
  return "$status"
}

load_went_well() {
  cat "$work/load.log"
  [[ $load_status -eq 0 ]]
}

nothing_lost() {
  [[ -s $work/written ]] || return 1
  "${writers_place[@]}" "$PROGRAMS/paxosctl/paxosctl" --endpoints "$endpoints" "${client_options[@]}" --timeout 20s \
    get '' --prefix --print-value-only > "$work/read" || return 1
  comm -23 <(sort "$work/written") <(grep -oE 'writer[0-9]+-[0-9]+' "$work/read" | sort) > "$work/lost"
  sed 's/^/lost: /' "$work/lost"
  [[ ! -s $work/lost ]]
}
