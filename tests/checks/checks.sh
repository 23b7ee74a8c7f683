#!/usr/bin/env bash
# The checks that need no build: the limits of the code, the manual, scripts of all kinds, the chart, the workflows and other YAML.
# A failure names file, line and rule. The last line is "N passed, N failed".
set -uo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/../.." || exit
source build/kubernetes-tools.sh
source tests/Shared/checks.sh
source tests/Shared/npm.sh
source tests/checks/chart.sh
source tests/checks/pins.sh
source tests/checks/scripts.sh
trap 'rm -rf "$work"' EXIT

readonly HERE=tests/checks
readonly TOOLS=$HERE/node_modules/.bin
WIDTH=$(sed -n 's/^max_line_length = //p' .editorconfig)
readonly WIDTH

shell_scripts() {
  { git ls-files '*.sh' '*.bash' && git grep -lE '^#!/.*sh$'; } | sort -u
}

check_shell_scripts() {
  shell_scripts | xargs --max-procs "$(nproc)" --max-args 8 \
    shellcheck --shell=bash --external-sources --source-path=SCRIPTDIR --source-path=. --format=gcc
}

check_page_scripts() {
  "$TOOLS/eslint" --config "$HERE/eslint.config.mjs" --max-warnings 0 node/Paxos.Node/Observability/Pages/Assets
}

check_page_types() {
  "$TOOLS/tsc" --project "$HERE" && "$TOOLS/tsc" --project "$HERE/tsconfig.cluster.json"
}

# Templates are YAML only when helm has filled them in; what it makes of them is in manifests/.
check_yaml() {
  git ls-files '*.yaml' '*.yml' ':!*/templates/*' \
    | xargs yamllint --strict --format parsable --config-data "{extends: $HERE/yamllint.yaml, rules: {line-length: {max: $WIDTH}}}"
}

# Says how to get a program that is missing. Arguments: the program, and Debian's package.
has() {
  command -v "$1" > /dev/null || ! echo "skipped: $1 is missing; get it by apt-get install $2, or by ./test.sh --install"
}

check_scripts
check_pins
if has python3 python3; then
  check "the limits of the code, and the protocol's rules" python3 -B "$HERE/tidy.py"
  check "the manual's links, indexes and excerpts" python3 -B "$HERE/manual.py"
fi
has flake8 flake8 && check "these checks (flake8)" flake8 --max-line-length "$WIDTH" "$HERE"/*.py
has mypy mypy && check "the types of these checks (mypy)" mypy --strict --cache-dir artifacts/mypy "$HERE"/*.py
has shellcheck shellcheck && check "shell scripts (shellcheck)" check_shell_scripts
if has npm npm; then
  check "the page's tools are installed (npm)" install_npm_packages "$HERE"
  check "the page's scripts (eslint)" check_page_scripts
  check "the types of the page's scripts (tsc)" check_page_types
fi
if helm=$(kubernetes_tool "$PWD" helm 2>&1); then
  check "the charts (helm lint)" "$helm" lint --strict charts/*
  check_plain_chart
else
  echo "skipped: $helm"
fi
if actionlint=$(PATH=$PATH:artifacts/actionlint/bin type -P actionlint); then
  check "the workflows (actionlint)" "$actionlint" .github/workflows/*
else
  echo "skipped: actionlint is missing; put it on the PATH, or get it by ./test.sh --install"
fi
has yamllint yamllint && check "YAML files (yamllint)" check_yaml
end_checks
