# What a git URL gives. The checks that compile everything once more run with PAXOS_LONG_TESTS only.
# shellcheck disable=SC2154 # packages.sh sets root and work.

serve_git() {
  local port
  port=$(free_port)
  git_url=git://127.0.0.1:$port/paxos.git
  git clone --quiet --bare "$root" "$work/git/paxos.git" || return 1
  serve "$(git --exec-path)/git-daemon" --listen=127.0.0.1 --port="$port" --reuseaddr --export-all --base-path="$work/git"
  within 30 git ls-remote "$git_url" > /dev/null 2>&1
}

build_from_url() {
  DOCKER_BUILDKIT=0 docker build --force-rm "$@" "$git_url#$(git rev-parse HEAD)"
}

configuration() {
  docker image inspect "$1" | jq --sort-keys '.[0].Config | {User, Entrypoint, Cmd, WorkingDir, ExposedPorts, Volumes, Healthcheck,
    Env: [.Env[]? | select(startswith("PATH=") | not)]} | del(.WorkingDir | select(. == "/" or . == "" or . == null))'
}

# Arguments: the program, and options of 'docker build'.
has_packaged_configuration() {
  load_image "$1" "$PLATFORM" && build_from_url --tag "$RUN:$1" "${@:2}" \
    && diff <(configuration "$RUN:$1") <(configuration "$RUN:$1-$PLATFORM")
}

# Stands in for Microsoft's SDK image, so that no registry is needed: Debian with gcc, this machine's SDK and its NuGet packages.
make_sdk_image() {
  local sdk=${SDK_FOLDER%/*} cache=${NUGET_PACKAGES:-$HOME/.nuget/packages}
  [[ ! -e $work/sdk.tar ]] || { docker image inspect "$RUN:sdk" > /dev/null && return; }
  mmdebstrap --quiet --variant=essential --include=gcc,libc6-dev,libssl3 --dpkgopt=force-unsafe-io \
    "$(sed -n 's/^VERSION_CODENAME=//p' /etc/os-release)" "$work/sdk.tar" \
    && tar --append --file "$work/sdk.tar" "$sdk" "$cache" \
    && docker import --change "ENV PATH=$sdk:/usr/bin:/bin NUGET_PACKAGES=$cache NuGetAudit=false DOTNET_SYSTEM_GLOBALIZATION_INVARIANT=1" \
      "$work/sdk.tar" "$RUN:sdk"
}

image_from_url_serves() {
  make_sdk_image && has_packaged_configuration paxos-node --network none --build-arg "SDK=$RUN:sdk" --build-arg "RUNTIME=$RUN:debian" \
    && docker run --detach --name "$RUN-built" --network none --volume "$UNPACKED:/archive:ro" "$RUN:paxos-node" \
      --config /archive/samples/node.yaml --data /data \
    && within 60 on built /app/paxos-node --check-ready && serves on built /archive/paxosctl
}

operator_from_url_has_notices() {
  # Docker would ask a registry for an image that the earlier check has failed to make.
  docker image inspect "$RUN:sdk" > /dev/null || return 1
  has_packaged_configuration paxos-operator --file operator/Dockerfile --network none --build-arg "SDK=$RUN:sdk" \
    --build-arg "RUNTIME=$RUN:debian" && has_notices paxos-operator "$RUN:paxos-operator"
}

clone_serves() (
  git clone --quiet "$git_url" "$work/clone" && cd "$work/clone" || return 1
  trap './run.sh stop' EXIT
  ./run.sh && serves ./paxosctl
)

test_sources() {
  serve_git || return 1
  check "'docker build URL' finds the node's Dockerfile, which agrees with the package" has_packaged_configuration paxos-node --target local
  check "so does its target for paxos-etcd" has_packaged_configuration paxos-etcd --target local-etcd
  check "the operator's Dockerfile agrees with the package" \
    has_packaged_configuration paxos-operator --target local --file operator/Dockerfile
  if [[ -n ${PAXOS_LONG_TESTS:-} ]]; then
    check "'docker build URL' compiles a node that serves" image_from_url_serves
    check "that image has the licences of its program" has_notices paxos-node "$RUN:paxos-node"
    check "'docker build URL' compiles the operator, with its licences" operator_from_url_has_notices
    check "a clone runs the ten nodes" clone_serves
  fi
}
