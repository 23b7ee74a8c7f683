#!/usr/bin/env bash
# Line and branch coverage of the product by the tiers quick and slow: coverage.sh [SUITE…]. See docs/internals/writing-tests.md.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."
source build/programs.sh

readonly SUITES=(Protocol Simulator Node Parsers Swarm Operator Operator.Runtime)
readonly REPORT=artifacts/coverage
readonly REPORT_GENERATOR=dotnet-reportgenerator-globaltool@5.6.0

[[ $# -gt 0 ]] || set -- "${SUITES[@]}"
for suite in "$@"; do
  if [[ " ${SUITES[*]} " != *" $suite "* ]]; then
    echo "There is no suite '$suite'. The suites are: ${SUITES[*]}." >&2
    exit 2
  fi
done

find_dotnet
export_dotnet_root
rm -rf "$REPORT"

failed=()
for suite in "$@"; do
  "$DOTNET" test "tests/Paxos.$suite.Tests" --configuration Release --verbosity quiet --logger 'console;verbosity=minimal' \
    --filter 'Area!=node&Area!=etcd&Area!=kubernetes' \
    -p:RunAnalyzers=false --settings tests/coverage.runsettings \
    --results-directory "$REPORT/suites/$suite" || failed+=("$suite")
done

# Coverlet leaves some generated methods in, whose sources are on no disk.
"$DOTNET" tool exec --yes "$REPORT_GENERATOR" -- "-reports:$REPORT/suites/*/*/coverage.cobertura.xml" "-targetdir:$REPORT" \
  '-reporttypes:Html;Cobertura' '-filefilters:-*/obj/*' -verbosity:Warning

printf '\n%-26s %8s %8s\n' assembly lines branches
sed -nE 's/.*<package name="([^"]+)" line-rate="([^"]+)" branch-rate="([^"]+)".*/\1 \2 \3/p' "$REPORT/Cobertura.xml" \
  | LC_ALL=C awk '{ printf "%-26s %7.1f%% %7.1f%%\n", $1, 100 * $2, 100 * $3 }'
printf '\nThe report is %s/index.html.\n' "$REPORT"

if [[ ${#failed[@]} -gt 0 ]]; then
  echo "These suites have failed: ${failed[*]}." >&2
  exit 1
fi
