#!/usr/bin/env bash
# Prometheus loads the chart's alert rules, and each fires on its cause and not without it.
set -uo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/../.." || exit
source tests/Shared/checks.sh
trap 'rm -rf "$work"' EXIT
PATH+=:$PWD/artifacts/promtool/usr/bin

readonly RULES=charts/paxos-operator/alerts/paxos.yaml
readonly CASES=tests/applications/alerts.yaml

has_all_cases() {
  ! sed -n 's/.*- alert: //p' "$RULES" | grep -vxFf <(grep -oP 'alertname="\K\w+' "$CASES")
}

check "the rules load" promtool check rules "$RULES"
check "each alert has a case" has_all_cases
check "the cases hold" promtool test rules "$CASES"
end_checks
