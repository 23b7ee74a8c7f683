# The archive, on a machine without .NET; bad input at a first start; the .NET tool.
# shellcheck disable=SC2154 # packages.sh sets root and work.

checksums_hold() (
  cd "$PACKAGES" && sha256sum --check --quiet SHA256SUMS && cd "$UNPACKED" && sha256sum --check --quiet SHA256SUMS
)

archives_are_small() {
  ls -l "$PACKAGES"/*.tar.gz && [[ -z $(find "$PACKAGES" -name '*.tar.gz' ! -size -40000000c) ]]
}

# Runs a command in the read-only folder of the archive, as a user without an account. Arguments: the home, and the command.
as_user() {
  docker exec --user 4711 --env "HOME=$1" --workdir "$UNPACKED" "$RUN-plain" "${@:2}"
}

runs_ten_nodes() {
  local paxosctl=(as_user /tmp/home ./paxosctl)
  as_user / mkdir /tmp/home && prints 'in /tmp/home/.local/state/paxos' "${paxosctl[@]}" local up && serves "${paxosctl[@]}" \
    && prints '"value":"Ymx1ZQ=="' "${paxosctl[@]}" get colour -w json && prints '"Value" : "blue"' "${paxosctl[@]}" get colour -w fields \
    && prints 'Stopped 10 nodes' "${paxosctl[@]}" local down
}

runs_without_home() {
  local paxosctl=(as_user /nonexistent ./paxosctl)
  prints 'in /tmp/paxos-4711' "${paxosctl[@]}" local up --combined && serves "${paxosctl[@]}" && "${paxosctl[@]}" local down
}

# A node's lock file has the id of the last process that looked at the folder.
list_files() {
  on plain find /tmp /usr/local -type d -printf '%p\n' -o ! -name lock -printf '%p %s %T@\n' | sort
}

# Runs a command that must be refused without a change. Arguments: the exit code, a part of the message, and the command.
is_refused() {
  list_files > "$work/files" && ends_with "$1" "$2" as_user /tmp/home timeout 60 "${@:3}" && list_files | diff "$work/files" -
}

occupy_port() {
  # shellcheck disable=SC2016 # The variables are Perl's.
  on plain perl -MIO::Socket::INET -e 'my $socket = IO::Socket::INET->new(LocalAddr => "127.0.0.1:$ARGV[0]", Listen => 1, ReuseAddr => 1)
    or die; exit if fork; close STDOUT; close STDERR; sleep 600' "$1"
}

# Prints a valid superblock of format version 99, without a body (docs/internals/disk-format.md).
newer_superblock() {
  local copy
  for copy in 0 1 2 3; do
    perl -e 'print pack("a8 V V Q< Q<", "PAPXSB01", 99, 0, 1, shift)' "$copy" > "$work/header"
    cat "$work/header"
    perl -e 'print pack("a131040", scalar reverse pack("H32", shift))' "$(xxhsum -H2 < "$work/header")"
  done
}

test_bad_input() {
  local node=(./paxos-node --config samples/node.yaml --data)
  as_user / mkdir -p /tmp/etcd/member/snap /tmp/newer/acceptor && on plain mkdir /tmp/roots || return 1
  newer_superblock | docker exec --interactive --user 4711 "$RUN-plain" sh -c 'cat > /tmp/newer/acceptor/superblock'
  check "nothing is installed into another user's folder" is_refused 2 'is not a folder that this user may write' ./install.sh /usr/local
  check "no cluster starts in another user's folder" is_refused 1 "another user's" ./paxosctl local up --directory /tmp/roots
  check "no cluster starts among other files" is_refused 1 'was not written by paxosctl' ./paxosctl local up --directory /tmp/etcd
  check "no node starts on another store's data" is_refused 2 'has data of etcd' "${node[@]}" /tmp/etcd
  check "no node starts on data of a newer version" is_refused 2 'has format version 99' "${node[@]}" /tmp/newer
  occupy_port 6001 || return 1
  check "a port in use leaves no data folder" is_refused 1 '127.0.0.1:6001: address already in use' "${node[@]}" /tmp/new
  check "a port in use leaves no cluster folder" is_refused 1 'port 6001 (client of client1)' ./paxosctl local up --directory /tmp/new
  check "a port in use keeps --fresh from deleting" is_refused 1 'port 6001 (client of client1)' ./paxosctl local up --fresh
}

dotnet_tool_serves() {
  local paxosctl=(at_home .dotnet/tools/paxosctl)
  at_home DOTNET_NOLOGO=1 DOTNET_CLI_TELEMETRY_OPTOUT=1 "$DOTNET" tool install --global --source "$PACKAGES/nuget" paxosctl \
    && "${paxosctl[@]}" local up --combined && serves "${paxosctl[@]}" && "${paxosctl[@]}" local down
}

keeps_foreign_output() {
  ends_with 2 'was not written by build/package' build/package --output "$UNPACKED" && checksums_hold
}

# Each library of a project's lock file is named, and each kind of licence has its text. Arguments: the project, and the notices.
has_licences() {
  local text notices
  notices=$(< "$2")
  while read -r text; do
    [[ $notices == *"$text"* ]] || ! echo "The notices for $1 lack: $text" || return 1
  done < <(jq -r '.dependencies[] | to_entries[] | select(.value.resolved and .key != "Grpc.Tools") | "\(.key) \(.value.resolved): "' \
    "$1/packages.lock.json" && printf '%s\n' 'END OF TERMS AND CONDITIONS' 'Permission is hereby granted' 'Neither the name' NativeAOT)
}

packages_have_licences() {
  local server=node/Paxos.Node cli=cli/Paxos.Cli name=THIRD-PARTY-NOTICES
  has_licences operator/Paxos.Operator "$UNPACKED/$name" && has_licences "$server" "$UNPACKED/$name" \
    && has_licences "$cli" <(unzip -p "$PACKAGES/nuget/paxosctl.$PLATFORM.$VERSION.nupkg" "$name") \
    && has_licences "$cli" <(dpkg-deb --fsys-tarfile "$PACKAGES"/*_"$ARCHITECTURE".deb | tar -xO "./usr/share/doc/paxos-node/$name")
}

archive_has_bill_of_materials() (
  local bill=$PACKAGES/${UNPACKED##*/}.cdx.json
  diff <(jq -r '.components[] | select(.type == "library") | .name' "$bill" | grep -v '\.App$' | sort) \
    <(jq -r '.dependencies[] | to_entries[] | select(.value.resolved and .key != "Grpc.Tools") | "\(.key) \(.value.resolved)"' \
      {node/Paxos.Node,cli/Paxos.Cli,operator/Paxos.Operator}/packages.lock.json | sort -u | cut -d ' ' -f 1 | sort) || return 1
  cd "$UNPACKED" && jq -r '.components[] | select(.type == "file") | "\(.hashes[0].content)  .\(.name)"' "$bill" | sha256sum --check --quiet
)

test_archive() {
  check "the checksums hold" checksums_hold
  check "each archive is below 40 MB" archives_are_small
  check "the packages have the licences of their libraries" packages_have_licences
  check "the archive's bill of materials names its libraries and files" archive_has_bill_of_materials
  check "build/package leaves a folder with other files alone" keeps_foreign_output
  start_host plain 'sleep 600' || return 1
  check "the archive runs ten nodes from a read-only path with spaces, as any user" runs_ten_nodes
  check "it runs for a user without a home" runs_without_home
  test_bad_input || return 1
  check "the .NET tool is installed from a folder, and serves" dotnet_tool_serves
  remove_containers
}
