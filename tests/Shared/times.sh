# Sourced by the scripts that run suites: what each suite costs.

machine_cpu_seconds() {
  awk '$1 == "cpu" { printf "%.0f\n", ($2 + $3 + $4 + $7 + $8) / 100 }' /proc/stat
}

MACHINE_CPU_AT_START=$(machine_cpu_seconds)

# Writes FILES.times with this shell's wall seconds, the CPU seconds of its children, and those of the whole machine. The last has what the
# second lacks: containers and compiler servers, for which no child waits. Argument: FILES.
record_times() {
  local own
  # A subshell has no children yet, so this cannot be a pipe.
  LC_ALL=C times > "$1.times"
  own=$(LC_ALL=C awk -F '[ms ]+' 'NR == 2 { printf "%.0f", 60 * ($1 + $3) + $2 + $4 }' "$1.times")
  echo "$SECONDS $own $(($(machine_cpu_seconds) - MACHINE_CPU_AT_START))" > "$1.times"
}

# Arguments: the folder of the results, and the suites.
print_times() {
  local row='%6s %6s %8s  %s\n' name wall own machine
  # shellcheck disable=SC2059 # All rows have one format.
  {
    echo "Seconds of each suite: wall clock, its own CPU, and the whole machine's CPU meanwhile."
    printf "$row" wall CPU machine suite
    for name in "${@:2}"; do
      # A suite that had to be killed has left none.
      read -r wall own machine < <(cat "$1/$name.times" 2> /dev/null || echo '? ? ?')
      printf "$row" "$wall" "$own" "$machine" "$name"
    done
    printf "$row" "$SECONDS" '' $(($(machine_cpu_seconds) - MACHINE_CPU_AT_START)) "all, on $(nproc) cores"
  }
}
