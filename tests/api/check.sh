#!/usr/bin/env bash
# Compares the public C# API of the last Release build with that of each released version, by Microsoft's ApiCompat.
# With PAXOS_RELEASE=VERSION it first records this build as that version. The last line is "N passed, N failed".
set -uo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/../.." || exit
source build/programs.sh
source tests/Shared/checks.sh
trap 'rm -rf "$work"' EXIT
find_dotnet && export_dotnet_root || exit

readonly API_COMPAT=Microsoft.DotNet.ApiCompat.Tool@10.0.401
readonly RELEASED=tests/Paxos.Node.Tests/Released
readonly LIBRARIES=(node/Paxos.{Api,Backup,Protocol} operator/Paxos.Operator.{Api,Planning})

# Fails if the second folder lacks anything of the first. Further arguments are options.
compare() {
  local runtimes=("$DOTNET_ROOT"/shared/Microsoft.NETCore.App/10.0.*)
  local references=${runtimes[0]},$work/packages
  "$DOTNET" tool exec --yes "$API_COMPAT" -- --left "$1" --right "$2" --lref "$1,$references" --rref "$2,$references" \
    --enable-rule-cannot-change-parameter-name "${@:3}"
}

keeps_api_of() {
  local suppressions=()
  [[ ! -f tests/api/$1.xml ]] || suppressions=(--suppression-file "tests/api/$1.xml")
  mkdir "$work/$1" && tar -xzf "$RELEASED/$1/api.tar.gz" -C "$work/$1" || return 1
  compare "$work/$1" "$work/current" "${suppressions[@]}" \
    || ! echo "Keep each of these as an obsolete forwarder; see docs/internals/testing.md#the-c-api."
}

# In the other direction, ApiCompat reports each new type as missing. Those that protoc generates are public by design.
adds_no_type_to() {
  compare "$work/current" "$work/$1" > "$work/additions" 2>&1 || grep -q '^CP0' "$work/additions" || ! cat "$work/additions" || return 1
  sed -nE "s/^CP0001: Type '([^']*)'.*/\1/p" "$work/additions" | grep -vF .Protos. | while read -r type; do
    grep -qsE "^public .*\b${type##*.}\b" {node,operator}/*/Compatibility/*.cs || echo "$type is new and public. Make it internal."
  done > "$work/types"
  ! grep . "$work/types"
}

other_projects_are_internal() {
  ! grep -rnE --include '*.cs' --exclude-dir obj '^public ' cli node operator swarm \
    | grep -vFf <(printf '%s/\n' "${LIBRARIES[@]}")
}

mkdir "$work"/{current,packages}
for library in "${LIBRARIES[@]}"; do
  cp "$library/obj/Release/net10.0/ref/${library##*/}.dll" "$work/current" || exit
done
find cli/Paxos.Cli/bin/Release/net10.0 -maxdepth 1 -name '*.dll' ! -iname 'paxos*' -exec cp --target-directory "$work/packages" {} +
if [[ -n ${PAXOS_RELEASE:-} ]]; then
  tar -czf "$RELEASED/$PAXOS_RELEASE/api.tar.gz" --owner 0 --group 0 -C "$work/current" . || exit
fi

mapfile -t versions < <(dirname "$RELEASED"/*/api.tar.gz | sed 's|.*/||' | sort --version-sort)
for version in "${versions[@]}"; do
  check "the public API of $version is still there" keeps_api_of "$version"
done
check "the libraries have no new public type" adds_no_type_to "${versions[-1]}"
check "the other projects have no public type" other_projects_are_internal
end_checks
