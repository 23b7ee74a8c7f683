#!/usr/bin/env bash
# Prints the path of a released version's paxos-node, which it builds from this repository's history unless it has done so before.
# Arguments: the version, and optionally "operator" for its paxos-operator, or "native" for the node as it was shipped. A native build takes
# minutes; a managed one is ready sooner, but compiles its code during the first calls.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/../.."
source build/programs.sh

readonly BUILD=${2:-node}
readonly PROGRAM=${BUILD/native/node}
readonly FOLDER=$PWD/artifacts/released/${1:?name the version}${BUILD#node}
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
  if [[ $BUILD == native ]]; then
    mkdir -p "$SOURCES/artifacts"
    publish_programs "$SOURCES" "$SOURCES/artifacts" "$(uname -m)" paxos-node
    mv "$SOURCES/artifacts/paxos-node" "$FOLDER"
  else
    "$DOTNET" build "$SOURCES/$PROGRAM/Paxos.${PROGRAM^}" --configuration Release --nologo -v quiet -p:RunAnalyzers=false \
      -p:TreatWarningsAsErrors=false -p:UseSharedCompilation=true "-p:SharedCompilationId=$COMPILER" >&2 9>&-
    mv "$SOURCES/$PROGRAM/Paxos.${PROGRAM^}/bin/Release/net10.0" "$FOLDER"
  fi
fi
echo "$FOLDER/paxos-$PROGRAM"
