#!/usr/bin/env bash
# Runs a command whose nodes have the image's files as their root, and so none of this machine's libraries, CAs or settings of OpenSSL.
# It needs root and no engine. The command finds the node in NODE_UNDER_TEST; see docs/internals/packaging.md.
set -euo pipefail
root=$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)
source "$root/build/programs.sh"
source "$root/build/image.sh"

if [[ $# -eq 0 || $(id -u) -ne 0 ]]; then
  echo "Usage, as root: tests/packages/image-files.sh COMMAND…" >&2
  exit 2
fi
build_programs "$root"
work=$(mktemp -d "$root/artifacts/image-files.XXXXXX")
trap 'rm -rf "$work"' EXIT
make_image_root "$work/root" "$PROGRAMS/paxos-node/paxos-node" "$(uname -m)" ''
cp /etc/hosts "$work/root/etc/"
# Each program replaces the one before, so the node has the process id that the test knows. Its mounts end with it.
cat > "$work/paxos-node" << 'NODE'
#!/bin/sh
exec unshare --mount sh -ec '
  for folder in /proc /sys /dev "${TMPDIR:-/tmp}"; do
    mkdir -p "$0$folder" && mount --rbind "$folder" "$0$folder"
  done
  mkdir -p "$0$PWD"
  exec unshare --root "$0" --wd "$PWD" /app/paxos-node "$@"' "$(dirname "$(readlink -f "$0")")/root" "$@"
NODE
chmod +x "$work/paxos-node"
NODE_UNDER_TEST=$work/paxos-node "$@"
