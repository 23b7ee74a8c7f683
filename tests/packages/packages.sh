#!/usr/bin/env bash
# Installs each package as a user does, from an empty home outside the sources, and writes, reads and asks for the status with it.
# prepare.sh comes first. Arguments: the parts to run; by default all but 'first_put', and 'docker_alone' and 'cross' with
# PAXOS_LONG_TESTS=1 only.
# The last line is "N passed, N failed".
set -uo pipefail
root=$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)
cd "$root" || exit
source build/programs.sh
source build/image.sh
source build/kubernetes-tools.sh
source tests/Shared/engine.sh
source tests/Shared/npm.sh
source tests/Shared/writers.sh
source tests/packages/tools.sh
source tests/packages/archive.sh
source tests/packages/shell.sh
source tests/packages/deb.sh
source tests/packages/images.sh
source tests/packages/etcd-image.sh
source tests/packages/first-put.sh
source tests/packages/tls.sh
source tests/packages/kubernetes.sh
source tests/packages/sources.sh
source tests/packages/release.sh
source tests/packages/docker-alone.sh
source tests/packages/cross.sh

if [[ $# -eq 0 ]]; then
  set -- archive shell deb images etcd_image tls kubernetes sources release
  [[ ${PAXOS_LONG_TESTS:-} != 1 ]] || set -- "$@" docker_alone cross
fi
[[ -f $PACKAGES/SHA256SUMS && -f artifacts/debian.tar ]] || skip "the packages are missing; tests/packages/prepare.sh makes them"
# shellcheck disable=SC2119 # The engine needs no further options here.
start_engine
trap clean EXIT
set_up > /dev/null || exit
for part in "$@"; do
  "test_$part" || check "the part '$part' runs to its end" false
done
end_checks
