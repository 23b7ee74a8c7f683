#!/usr/bin/env bash
# Puts the licence and a program's third-party notices into an image's root file system. Arguments: the program, and that folder.
# The notices come from NuGet's cache, so the program is compiled first.
set -euo pipefail
shopt -s inherit_errexit
umask 022

refuse() {
  echo "build/install-notices.sh: $*" >&2
  exit 2
}

root=$(cd "$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")/.." && pwd)
source "$root/build/programs.sh"
source "$root/build/packaging/notices.sh"

[[ $# -eq 2 && -n $1 && -n $2 ]] || refuse "Name a program and a folder."
[[ -n ${PROJECT[$1]:-} ]] || refuse "There is no program '$1'. Name one of: ${!PROJECT[*]}."
find_dotnet
export_dotnet_root
documents=$2/usr/share/doc/$1
install -D -m 644 -t "$documents" "$root/LICENSE"
write_notices "$1" > "$documents/THIRD-PARTY-NOTICES"
