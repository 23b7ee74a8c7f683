#!/usr/bin/env bash
# Builds a copy of the sources with the oldest SDK that global.json allows, as the README's two commands do.
# PAXOS_OLDEST_SDK names its folder; by default it is fetched from conda-forge.
set -uo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/../.." || exit
source tests/Shared/checks.sh
trap 'rm -rf "$work"' EXIT

VERSION=$(sed -nE 's/.*"version": "(.*)".*/\1/p' global.json)
readonly VERSION
if [[ -z ${PAXOS_OLDEST_SDK:-} ]] && ! build/install-from-conda.sh oldest-sdk "dotnet-sdk=$VERSION" dotnet-aspnetcore=10.0.0; then
  echo "skipped: the .NET SDK $VERSION is missing; name its folder by PAXOS_OLDEST_SDK"
  exit
fi
export DOTNET_ROOT=${PAXOS_OLDEST_SDK:-$PWD/artifacts/oldest-sdk/lib/dotnet}
unset PAXOS_STRICT

mkdir "$work/sources"
git ls-files -z --cached --others --exclude-standard | tar --null --files-from - --ignore-failed-read -c | tar -x -C "$work/sources"
cd "$work/sources" || exit
check "the SDK is $VERSION" test "$("$DOTNET_ROOT/dotnet" --version)" = "$VERSION"
check "the solution builds" "$DOTNET_ROOT/dotnet" build PaxosOperator.sln --disable-build-servers -v quiet -p:RestoreLockedMode=true
check "the programs of ./run.sh build, and paxosctl runs" ./paxosctl --help
end_checks
