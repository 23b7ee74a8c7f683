#!/usr/bin/env bash
# The linters and type checkers of the samples that the compiler of C# does not see. They need the samples' libraries.
set -uo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/../.." || exit
source tests/Shared/checks.sh
source tests/samples/tools.sh
trap 'rm -rf "$work"' EXIT

readonly TOOLS=tests/checks/node_modules/.bin

is_formatted() {
  ! gofmt -d samples/go tests/Paxos.Bench/GoClient | grep .
}

check "the samples are built" tests/samples/prepare.sh
check "the linters of JavaScript are installed" install_npm_packages tests/checks
check "Go (gofmt)" is_formatted
check "Go (vet)" debian_go vet "$DEBIAN_GO_SAMPLES" ./tests/Paxos.Bench/GoClient
check "Python (flake8)" flake8 --max-line-length 140 samples/python
# The client has no annotations, so what it returns has the type Any.
check "Python (mypy)" mypy --strict --ignore-missing-imports --no-warn-return-any --cache-dir "$work" samples/python
check "JavaScript (eslint)" "$TOOLS/eslint" --config tests/checks/eslint.config.mjs --max-warnings 0 samples/javascript
check "JavaScript (tsc)" "$TOOLS/tsc" --project samples/javascript
end_checks
