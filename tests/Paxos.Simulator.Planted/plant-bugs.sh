#!/usr/bin/env bash
# Copies the sources that have planted bugs into a folder and applies every patch of Paxos.Simulator/PlantedBugs/ to the copy.
# Called by this project's build: plant-bugs.sh FOLDER
set -euo pipefail
repository=$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)
target=$(realpath -m "$1")

rm -rf "$target"
mkdir -p "$target"
cd "$repository"
find node/Paxos.{Primitives,Consensus,Store,Replication,Serving,Disk} \
  node/Paxos.Backup/{Etcd,Format,Origins,Reading,Secrets,Storage,Writing} \
  \( -name bin -o -name obj \) -prune -o -name '*.cs' -print0 \
  | xargs -0 cp --parents --target-directory="$target"

# Git must take the copy for a folder of its own: in a repository it would pass over ignored files.
GIT_CEILING_DIRECTORIES=$(dirname "$target")
export GIT_CEILING_DIRECTORIES
for patch in "$repository"/tests/Paxos.Simulator/PlantedBugs/*.patch; do
  if ! message=$(git -C "$target" apply "$patch" 2>&1); then
    # The form in which MSBuild knows an error.
    echo "$patch(1,1): error PLANT01: This planted bug no longer fits the code; docs/internals/simulator.md says how to correct it. ${message//$'\n'/ }"
    exit 1
  fi
done
