#!/usr/bin/env bash
# Prints the path of a released version's paxos-node, which it builds from this repository's history unless it has done so before.
# Argument: the version.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/../.."
source build/programs.sh

readonly FOLDER=$PWD/artifacts/released/${1:?name the version}
readonly SOURCES=$FOLDER.sources
readonly COMPILER=paxos-$$-released

mkdir -p artifacts/released
exec 9> "$FOLDER.lock"
flock 9
if [[ ! -d $FOLDER ]]; then
  commit=$(< "tests/Paxos.Node.Tests/Released/$1/commit.txt")
  find_dotnet
  export_dotnet_root
  trap 'end_compiler "$COMPILER"; rm -rf "$SOURCES"' EXIT
  mkdir -p "$SOURCES"
  if ! git archive "$commit" | tar -x -C "$SOURCES"; then
    echo "This clone lacks commit $commit, which is version $1. Get it by: git fetch --unshallow" >&2
    exit 1
  fi
  "$DOTNET" build "$SOURCES/node/Paxos.Node" --configuration Release --nologo -v quiet -p:RunAnalyzers=false \
    -p:UseSharedCompilation=true "-p:SharedCompilationId=$COMPILER" >&2 9>&-
  mv "$SOURCES/node/Paxos.Node/bin/Release/net10.0" "$FOLDER"
fi
echo "$FOLDER/paxos-node"
