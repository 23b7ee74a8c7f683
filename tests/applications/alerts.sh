#!/usr/bin/env bash
# Prometheus loads the chart's alert rules, and each fires on its cause and not without it.
set -uo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/../.." || exit
source tests/Shared/checks.sh
trap 'rm -rf "$work"' EXIT
PATH+=:$PWD/artifacts/promtool/usr/bin

readonly RULES=charts/paxos-operator/alerts/paxos.yaml
readonly CASES=tests/applications/alerts.yaml
readonly STATES=tests/applications/alerts-by-state.txt

has_all_cases() {
  ! sed -n 's/.*- alert: //p' "$RULES" | grep -vxFf <(grep -ohP '(alertname="|\s)\KPaxos\w+' "$CASES" "$STATES")
}

# Prints a case for each line of the table, in which the state lasts for half an hour.
print_cases_of_states() {
  local mode state writes healthy heals alert severity sample
  printf 'rule_files: [%s]\nevaluation_interval: 1m\ntests:\n' "$PWD/$RULES"
  grep -v '^#' "$STATES" | while read -r mode state writes healthy heals alert severity; do
    printf -- '- name: %s, %s\n  interval: 1m\n  input_series:\n' "$mode" "$state"
    printf "  - {series: 'paxos_replica_%s', values: %sx30}\n" "state{state=\"$state\"}" 1 read_only $((1 - writes)) healthy "$healthy" \
      resynchronizing "$heals" "mode{mode=\"$mode\"}" 1 \
      lag_seconds "$([[ $state == Lagging || $heals == 1 ]] && echo 90 || echo 0)"
    sample="{labels: '{alertname=\"$alert\", severity=\"$severity\"}', value: 1}"
    printf "  promql_expr_test:\n  - {expr: '%s', eval_time: 30m, exp_samples: [%s]}\n" \
      'count by (alertname, severity) (ALERTS{alertstate="firing"})' "${alert:+$sample}"
  done
}

check "the rules load" promtool check rules "$RULES"
check "each alert has a case" has_all_cases
check "the cases hold" promtool test rules "$CASES"
print_cases_of_states > "$work/states.yaml"
check "each mode and state has its alert, and no other" promtool test rules "$work/states.yaml"
end_checks
