#!/usr/bin/env bash
# Searches each model exhaustively with Spin, and then shows that it fails without each of its rules; see docs/internals/models.md.
# With the name of a rule, it prints the counterexample without that rule.
set -uo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")" || exit
source ../Shared/checks.sh
trap 'rm -rf "$work"' EXIT
cp ./*.pml rules.h "$work"
cd "$work" || exit

readonly PROGRESS=writes_resume
bounds=(-DWRITES=1 -DEVENTS=2)
# Optimizing would take longer than the short searches.
tuning=(-DMEMLIM=1024)
[[ ${PAXOS_LONG_TESTS:-} != 1 ]] || bounds=(-DWRITES=3 -DEVENTS=3)

# Leaves the result in search.txt. Arguments: the model, one property or 0 for all those of safety, and definitions.
search() {
  local model=$1 property=$2 compiler=(-DSAFETY -DNOCLAIM) options=(-E)
  if [[ $property == "$PROGRESS" ]]; then
    # Looks for a cycle in which no process starves, and ignores the assertions.
    property=0 compiler=(-DNFAIR=3) options=(-a -f -A)
  fi
  definitions=("-DPROPERTY=$property" "${@:3}")
  rm -f ./*.trail search.txt
  spin "${definitions[@]}" -a "$model" > spin.txt || ! cat spin.txt || return 1
  gcc -w -DNOREDUCE "${tuning[@]}" "${compiler[@]}" -o pan pan.c && ./pan -n -b -w21 -m100000 "${options[@]}" > search.txt
}

print_counterexample() {
  spin "${definitions[@]}" -t -p "$1"
}

holds() {
  search "$@" && cat search.txt || return 1
  [[ ! -f $1.trail ]] || ! print_counterexample "$1" | grep -B 30 -E 'is violated|START OF CYCLE' || return 1
  grep -q 'errors: 0$' search.txt && ! grep -qE 'Search not completed|too small' search.txt
}

is_violated() {
  search "$@" && cat search.txt && grep -qE '^pan:1: (assertion violated 0|acceptance cycle)' search.txt
}

check_whole() {
  [[ ${PAXOS_LONG_TESTS:-} != 1 ]] || local tuning=(-O2 -DMEMLIM=4096)
  check "$1" holds "${@:2}" "${bounds[@]}"
  grep -o '[0-9]* states, stored' search.txt
}

# Prints model, rule, property and definition of each rule that a model uses. One that names no property fails its check.
list_rules() {
  local model rule
  for model in *.pml; do
    grep -oP '\b(HAS|BY|READ_INDEX)\(\K(?!rule\b)\w+' "$model" | sort -u | while read -r rule; do
      echo "$model $rule $(sed -nE "s|^  $rule,? +/\* (.*) \*/$|\1|p" "$model")"
    done
  done
}

if [[ $# -gt 0 ]]; then
  if ! read -r model rule property definition < <(list_rules | awk -v rule="$1" '$2 == rule'); then
    echo "'$1' is no rule. They are listed at the top of each model." >&2
    exit 2
  fi
  search "$model" "$property" "-DWITHOUT=$rule" ${definition:+"-D$definition"} && print_counterexample "$model"
  exit
fi

check_whole 'forwarded votes and reads are safe' votes.pml 0
check_whole 'the fence of an etcd is safe' fence.pml 0 -DETCD=1
check_whole 'the fence of an etcd ends' fence.pml "$PROGRESS" -DETCD=1
check_whole 'the fence of this store is safe' fence.pml 0 -DETCD=0
check_whole 'the fence of this store ends' fence.pml "$PROGRESS" -DETCD=0
check_whole 'the primary of a lineage is safe' lineage.pml 0
while read -r -u 3 model rule property definition; do
  check "$model without $rule violates $property" is_violated "$model" "$property" "-DWITHOUT=$rule" ${definition:+"-D$definition"}
done 3< <(list_rules)
end_checks
