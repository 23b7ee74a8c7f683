#!/usr/bin/env bash
# Runs the default topology of ten nodes on this machine, or three combined nodes. Builds them first where their sources changed.
set -euo pipefail

usage() {
  cat << 'USAGE'
Usage: ./run.sh [up] [--combined] [--fresh] [--acceptors 3|4|5] [--tls] [--archive URL] [--restore-from SOURCE [--at TIME]]
                [--replica-of URLS]
                                 start the nodes that are not running, and wait until all are ready;
                                 --combined: three nodes that each hold all four roles, instead of the ten;
                                 --fresh stops them if they are running, and deletes their data first;
                                 --acceptors changes their number while the cluster serves;
                                 --tls: TLS on every port, with certificates in .paxos/tls/, until --tls=false or --fresh;
                                 --archive: continuous backup to a folder or to S3, for point-in-time recovery;
                                 --restore-from: restore a new cluster from such an archive, or from a snapshot file;
                                 --archive-key-file FILE: the keys of both, if they are encrypted;
                                 --replica-of: make a new cluster a read-only replica of an etcd or of another cluster;
                                 paths are relative to this script's folder
       ./run.sh stop             stop the nodes, the ten or the three; their data stays in .paxos/
       ./run.sh status           show each node's process and whether it is ready
       ./run.sh swarm            run them on Docker Swarm instead, which needs only Docker; see docs/operate/swarm.md
With any command, --native first compiles the programs to machine code, as they are shipped. That takes minutes, and gcc or clang.
This script and ./paxosctl then use them until the sources change. Nodes that run keep their program until they are stopped.
More options, such as --timeout 90s or -o json, are those of 'paxosctl local'.
USAGE
}

# This comes first, because it needs neither Linux nor the SDK.
if [[ ${1:-} == swarm && " $* " != *' --native '* ]]; then
  shift
  exec "$(dirname "${BASH_SOURCE[0]}")/swarm/run.sh" "$@"
fi

# shellcheck source=build/programs.sh
source "$(dirname "${BASH_SOURCE[0]}")/build/programs.sh"

build=find_or_build_programs
words=()
for word in "$@"; do
  if [[ $word == --native ]]; then
    build=build_programs
  else
    words+=("$word")
  fi
done
set -- "${words[@]}"

verb=up
case ${1:-} in
  up | status) verb=$1 && shift ;;
  stop | down) verb=down && shift ;;
  swarm) shift && exec "$(dirname "${BASH_SOURCE[0]}")/swarm/run.sh" "$@" ;;
  -h | --help | help) usage && exit 0 ;;
  '' | -*) ;;
  *)
    echo "Unknown command '$1'." >&2
    usage >&2
    exit 2
    ;;
esac

cd "$(dirname "${BASH_SOURCE[0]}")"
"$build" "$PWD"
exec "$PROGRAMS/paxosctl/paxosctl" local "$verb" "$@"
