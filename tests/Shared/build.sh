#!/usr/bin/env bash
# One build for the tests, as a suite of test.sh. Arguments: 'managed' and a project or solution, 'native', 'native-with-operator', or
# 'last-release' and which of its programs (see released-node.sh).
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/../.."
source build/programs.sh
find_dotnet
export_dotnet_root

readonly COMPILER=paxos-$$-tests

case $1 in
  managed)
    trap 'end_compiler "$COMPILER"' EXIT
    "$DOTNET" build "$2" --configuration Release --nologo -v quiet -p:RestoreLockedMode=true \
      -p:UseSharedCompilation=true "-p:SharedCompilationId=$COMPILER"
    ;;
  native) build_programs "$PWD" ;;
  native-with-operator) build_all_programs "$PWD" ;;
  last-release)
    version=$(basename --multiple tests/Paxos.Node.Tests/Released/*/ | sort --version-sort | tail -n 1)
    tests/Shared/released-node.sh "$version" "$2"
    ;;
  *)
    echo "'$1' is no build. Name managed, native, native-with-operator or last-release." >&2
    exit 2
    ;;
esac
echo "1 passed, 0 failed"
