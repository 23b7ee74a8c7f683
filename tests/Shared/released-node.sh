#!/usr/bin/env bash
# Prints the path of a released version's paxos-node, which it builds from this repository's history unless it has done so before.
# Arguments: the version, and "operator" for its paxos-operator instead.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/../.."
source build/programs.sh

readonly PROGRAM=${2:-node}
readonly FOLDER=$PWD/artifacts/released/${1:?name the version}${PROGRAM#node}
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
  "$DOTNET" build "$SOURCES/$PROGRAM/Paxos.${PROGRAM^}" --configuration Release --nologo -v quiet -p:RunAnalyzers=false \
    -p:UseSharedCompilation=true "-p:SharedCompilationId=$COMPILER" >&2 9>&-
  mv "$SOURCES/$PROGRAM/Paxos.${PROGRAM^}/bin/Release/net10.0" "$FOLDER"
fi
echo "$FOLDER/paxos-$PROGRAM"
