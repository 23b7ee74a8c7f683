# The licences of the libraries that are compiled into the programs.
# shellcheck disable=SC2154 # The script that sources this sets root.

declare -rA PROJECT=([paxos-node]=node/Paxos.Node [paxosctl]=cli/Paxos.Cli [paxos-operator]=operator/Paxos.Operator)

runtime_version() {
  "$DOTNET" msbuild "$root/node/Paxos.Primitives" -getProperty:BundledNETCoreAppPackageVersion
}

# Prints NAME/VERSION of each NuGet package in these programs. Grpc.Tools only generates code.
# The lock files are read without jq, which neither the SDK's image nor every machine that builds an image has.
libraries_of() {
  local program runtime platform
  platform=$(runtime_identifier "$(uname -m)")
  runtime=$(runtime_version)
  printf "%s.$platform/$runtime\n" Microsoft.NETCore.App.Runtime.NativeAOT Microsoft.AspNetCore.App.Runtime
  for program in "$@"; do
    awk -F '"' '$3 ~ /[{]/ { name = $2 } $2 == "resolved" && name != "Grpc.Tools" { print name "/" $4 }' \
      "$root/${PROJECT[$program]}/packages.lock.json"
  done | LC_ALL=C sort -u
}

# Arguments: the folder of a package, and an element of its description.
nuspec_field() {
  sed -nE "s|.*<$2( [^>]*)?>(.*)</$2>.*|\2|p" "$1"/*.nuspec
}

print_heading() {
  printf '\n================================================================================\n%s\n\n' "$1"
}

# Most packages only name their licence. Arguments: that name, and the folder of .NET's runtime.
licence_text() {
  case $1 in
    Apache-2.0) cat "$root/LICENSE" ;;
    MIT) sed -n '/^Permission is hereby granted/,$p' "$2/LICENSE.TXT" ;;
    BSD-3-Clause) cat "$root/build/packaging/BSD-3-Clause.txt" ;;
    *) refuse "A library has the licence '$1', whose text is missing. Add it to licence_text in build/packaging/notices.sh." ;;
  esac
}

# Prints THIRD-PARTY-NOTICES for these programs.
write_notices() {
  local cache libraries library folder licence holder file sum
  local -A licences=() printed=()
  cache=$("$DOTNET" nuget locals global-packages --list --force-english-output | sed 's/^[^/]*//')
  libraries=$(libraries_of "$@")
  printf 'These libraries are compiled into %s. Their licences follow the list.\n\n' "$*"
  echo "The definitions of etcd's API: Apache-2.0; The etcd Authors"
  for library in $libraries; do
    folder=$cache/${library,,}
    [[ -d $folder ]] || refuse "The package $library is not in $cache. Delete artifacts/publish*, so that the programs are built anew."
    licence=$(nuspec_field "$folder" license) holder=$(nuspec_field "$folder" copyright)
    licences[${licence:-none}]=1
    echo "${library/\// }: $licence; ${holder:-$(nuspec_field "$folder" authors)}"
  done
  library=${libraries%%$'\n'*}
  for licence in $(printf '%s\n' "${!licences[@]}" | sort); do
    print_heading "The licence $licence"
    licence_text "$licence" "$cache/${library,,}"
  done
  for library in $libraries; do
    while read -r sum file; do
      [[ -n ${printed[$sum]:-} ]] || { print_heading "${file##*/} of ${library/\// }" && cat "$file"; }
      printed[$sum]=1
    done < <(find "$cache/${library,,}" -maxdepth 1 -type f \( -iname '*licen[cs]e*' -o -iname '*notice*' \) -exec sha256sum {} + | sort)
  done
}
