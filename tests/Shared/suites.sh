# Sourced by test.sh: runs suites, one after another or beside each other, and counts their results.
source tests/Shared/times.sh
passed=0
failed=0
failures=()
# The process of each suite that runs, by the suite's name.
declare -A running=()
# The suites in the order of their starts, and the result files of xunit's suites.
started=()
result_files=()
# What was left out for want of a program, which is a failure in continuous integration.
omissions=()
# Precedes the command of each suite, such as 'env' or 'unshare'.
wrapper=()
# A suite starts only when fewer than so many others run.
at_once=1
# Identifies the sources, options and seed of this run. With $continues, a suite that has passed with the same is counted, not run.
fingerprint=
# Ends a suite that hangs.
SUITE_SECONDS_MAX=2400
[[ ${PAXOS_LONG_TESTS:-} != 1 ]] || SUITE_SECONDS_MAX=7200

say() {
  printf '[%4d s] %s\n' "$SECONDS" "$*"
}

fail_suite() {
  say "FAILED: $*"
  failures+=("$*")
  failed=$((failed + 1))
}

slowest_tests() {
  sed -nE 's/.*<UnitTestResult .* testName="([^"(]*).* duration="([0-9]+):([0-9]+):([0-9]+).*/\2 \3 \4 \1/p' "${result_files[@]}" \
    | awk '{ printf "%5d s  %s\n", $1 * 3600 + $2 * 60 + $3, $4 }' | sort -rn | sed -n 1,20p
}

# The failures are listed again at the end, where they are found without a search.
report() {
  if [[ ${#result_files[@]} -gt 0 ]]; then
    echo "The slowest tests:"
    slowest_tests
  fi
  if [[ ${#started[@]} -gt 0 ]]; then
    print_times "$RESULTS" "${started[@]}"
  fi
  if [[ ${#omissions[@]} -gt 0 ]]; then
    printf '%s\n' "${omissions[@]}"
  fi
  if [[ ${#failures[@]} -gt 0 ]]; then
    printf 'failed: %s\n' "${failures[@]}"
  fi
  echo "$passed passed, $failed failed"
  [[ $failed -eq 0 && $passed -gt 0 ]]
  exit
}

# Runs a command for at most so many seconds.
bounded() {
  local seconds=$1
  shift
  timeout --kill-after=30 "$seconds" "$@" < /dev/null
}

# Prints the names of a .trx file's failed tests, each with the beginning of its message.
failed_tests() {
  awk '/<UnitTestResult .* outcome="Failed"/ { sub(/.* testName="/, ""); sub(/".*/, ""); print; failed = 1; next }
    failed && sub(/^ *<Message>/, "") { left = 12 }
    left > 0 { left = sub(/<\/Message>.*/, "") ? 0 : left - 1; print "  " substr($0, 1, 300) }
    /<\/UnitTestResult>/ { failed = 0 }' "$1"
}

# Prints the tests that had begun and not ended when their process died, from the runner's own record.
unfinished_tests() {
  find "$1" -name 'Sequence_*.xml' -exec sed -nE 's/.*<Test Name="([^"]*)".* Completed="False".*/  \1/p' {} + | sort -u
}

# Adds the counts of a .trx file. Every test that ran and did not pass counts as failed. A file without tests is no result.
count_results() {
  local counters total executed passed_here
  counters=$(grep -o '<Counters [^>]*' "$1") || return 1
  total=$(sed -E 's/.* total="([0-9]+)".*/\1/' <<< "$counters")
  executed=$(sed -E 's/.* executed="([0-9]+)".*/\1/' <<< "$counters")
  passed_here=$(sed -E 's/.* passed="([0-9]+)".*/\1/' <<< "$counters")
  result_files+=("$1")
  passed=$((passed + passed_here))
  failed=$((failed + executed - passed_here))
  mapfile -t -O "${#failures[@]}" failures < <(failed_tests "$1")
  if [[ $executed -eq 0 ]]; then
    return 1
  fi
  say "$(basename "$1" .trx): $passed_here passed, $((executed - passed_here)) failed, $((total - executed)) skipped"
}

# Counts the tests of an xunit suite. If its process died, that is one more failure.
count_tests() {
  local name=$1 status=$2 failed_before=$failed
  if [[ ! -f $RESULTS/$name/$name.trx ]] || ! count_results "$RESULTS/$name/$name.trx"; then
    fail_suite "$name left no result (exit code $status)"
  elif [[ $status -ne 0 && $failed -eq $failed_before ]]; then
    fail_suite "$name did not end in order (exit code $status); at work were:"
    mapfile -t -O "${#failures[@]}" failures < <(unfinished_tests "$RESULTS/$name")
  fi
}

# Counts the result of a program, which is the last line of its output: "N passed, N failed" or "skipped: why". A non-zero exit code without
# a failure is one more failure.
count_program() {
  local name=$1 status=$2 last passed_here failed_here
  last=$(tail -n 1 "$RESULTS/$name.txt")
  mapfile -t -O "${#omissions[@]}" omissions < <(sed -n "s/^skipped:/$name &/p" "$RESULTS/$name.txt")
  if [[ -n ${CI:-} ]] && grep -q '^skipped:' "$RESULTS/$name.txt"; then
    fail_suite "$name has left something out"
  fi
  if [[ $last == skipped:* && $status -eq 0 ]]; then
    return
  fi
  if [[ ! $last =~ ^([0-9]+)\ passed,\ ([0-9]+)\ failed$ ]]; then
    fail_suite "$name left no result (exit code $status)"
    return
  fi
  passed_here=${BASH_REMATCH[1]}
  failed_here=${BASH_REMATCH[2]}
  passed=$((passed + passed_here))
  failed=$((failed + failed_here))
  if [[ $failed_here -gt 0 ]]; then
    failures+=("$failed_here of $name, see $RESULTS/$name.txt")
  fi
  say "$name: $passed_here passed, $failed_here failed"
  if [[ $status -ne 0 && $failed_here -eq 0 ]]; then
    fail_suite "$name ended with exit code $status"
  fi
}

has_passed() {
  [[ -n $fingerprint ]] && grep -qsxF "0 $fingerprint" "$RESULTS/$1.status"
}

has_ended() {
  [[ -s $RESULTS/$1.status ]] || ! kill -0 "${running[$1]}" 2> /dev/null
}

# Finishes suites as they end, until at most so many run. The output of the last one is shown as it comes.
finish_all_but() {
  local name
  while [[ ${#running[@]} -gt $1 ]]; do
    for name in "${!running[@]}"; do
      if has_ended "$name" || [[ ${#running[@]} -eq 1 ]]; then
        finish "$name"
        continue 2
      fi
    done
    sleep 0.2
  done
}

finish_all() {
  finish_all_but 0
}

# Starts a suite when it has its turn. Arguments: its name and its command.
start() {
  local name=$1
  shift
  finish_all_but $((at_once - 1))
  started+=("$name")
  if [[ -n ${continues:-} ]] && has_passed "$name"; then
    say "$name has passed before"
    running[$name]=
    return
  fi
  say "Starting $name"
  rm -rf "${RESULTS:?}/$name" "$RESULTS/$name".{status,times}
  : > "$RESULTS/$name.txt"
  timeout --kill-after=30 "$SUITE_SECONDS_MAX" tests/Shared/record-suite.sh "$RESULTS/$name" "$fingerprint" "${wrapper[@]}" "$@" \
    < /dev/null >> "$RESULTS/$name.txt" 2>&1 &
  running[$name]=$!
}

end_suites() {
  jobs -pr | xargs --no-run-if-empty kill 2> /dev/null
}

# Shows the output of a suite, and counts its result.
finish() {
  local name=$1 status failed_before=$failed
  # The process id of a suite that has ended may be another's by now, and bash then forgets its exit code.
  if [[ -s $RESULTS/$name.status ]]; then
    cat "$RESULTS/$name.txt"
    read -r status _ < "$RESULTS/$name.status"
  else
    tail --lines=+1 --follow --sleep-interval=0.2 --pid="${running[$name]}" "$RESULTS/$name.txt"
    wait "${running[$name]}"
    status=$?
  fi
  unset "running[$name]"
  if [[ $name == *.Tests ]]; then
    count_tests "$name" "$status"
  else
    count_program "$name" "$status"
  fi
  # A suite can fail, or leave something out, and still exit with 0.
  if [[ $failed -ne $failed_before ]] || grep -q '^skipped:' "$RESULTS/$name.txt"; then
    rm -f "$RESULTS/$name.status"
  fi
}

run() {
  start "$@"
  finish "$1"
}
