#!/usr/bin/env bash
# Compiles the Go samples and installs the packages of those in JavaScript, unless the argument is "go".
# It does nothing that is done already.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/../.."
source tests/samples/tools.sh
mkdir -p artifacts/samples
{
  flock 9
  [[ ${1:-} == go ]] || install_npm_packages samples/javascript
  copy_go_samples_for_debian
  debian_go build -o artifacts/samples/go "$DEBIAN_GO_SAMPLES"
} 9> artifacts/samples/lock >&2
