# The README's ways for a machine that has only Docker. With PAXOS_LONG_TESTS=1 they really compile; otherwise the SDK is a stand-in.
# shellcheck disable=SC2154 # packages.sh sets root, work and daemon.

# The notices need the descriptions and licences of NuGet's packages.
make_stand_in_sdk() {
  local folder=$work/stand-in cache=${NUGET_PACKAGES:-$HOME/.nuget/packages} runtime
  runtime=$("$DOTNET" msbuild node/Paxos.Primitives -getProperty:BundledNETCoreAppPackageVersion)
  install -D -t "$folder/programs" "$UNPACKED"/{paxos-node,paxosctl} && install -D -t "$folder/usr/bin" tests/packages/stand-ins/dotnet \
    && ln -s false "$folder/usr/bin/gcc" && find "$cache" -maxdepth 3 -type f \( -name '*.nuspec' -o -iname '*license*' \) \
    -exec cp --parents --target-directory "$folder" {} + || return 1
  printf '%s\n' "FROM $RUN:debian" 'COPY . /' "ENV NUGET_PACKAGES=$cache RUNTIME_VERSION=$runtime" > "$folder/Dockerfile"
  docker build --tag "$RUN:sdk" "$folder"
}

make_base_images() {
  if [[ ${PAXOS_LONG_TESTS:-} == 1 ]]; then make_sdk_image; else make_stand_in_sdk; fi \
    && tar --create --dereference --transform 's|.*|usr/local/bin/docker|' "$(command -v docker)" | docker import - "$RUN:client"
}

# Runs a command in a clone, with the SDK's folder hidden.
without_sdk() {
  # shellcheck disable=SC2016 # The inner shell expands them.
  env --chdir "$work/alone" SDK{,_IMAGE}="$RUN:sdk" RUNTIME{,_IMAGE}="$RUN:debian" DOCKER_CLI_IMAGE="$RUN:client" \
    XDG_CONFIG_HOME="$work/alone-config" unshare --mount sh -c 'mount -t tmpfs none "$0" && exec "$@"' "${SDK_FOLDER%/*}" timeout 3000 "$@" \
    < /dev/null
}

compose_in_clone() {
  local program=(docker compose)
  docker compose version > /dev/null 2>&1 || program=(docker-compose)
  without_sdk "${program[@]}" --project-name "$RUN" --file manifests/compose.yaml "$@"
}

compose_needs_only_docker() {
  without_sdk docker build --build-arg=SDK --build-arg=RUNTIME -f node/Dockerfile -t "paxos-node:$VERSION" . \
    && compose_in_clone up --detach && within 120 curl --silent --fail --fail-early --max-time 5 'http://127.0.0.1:[8001-8010]/readyz' \
    && prints OK compose_in_clone run --rm paxosctl --timeout 30s put colour blue && has_data compose_in_clone run --rm paxosctl
}

built_image_is_as_packaged() {
  load_image paxos-etcd "$PLATFORM" && diff <(configuration "paxos-etcd:$VERSION") <(configuration "$ETCD_IMAGE") \
    && has_notices paxos-etcd "paxos-etcd:$VERSION"
}

swarm_needs_only_docker() {
  prints 'Building inside Docker' without_sdk ./run.sh swarm && prints OK without_sdk ./paxosctl --timeout 30s put colour blue \
    && has_data without_sdk ./paxosctl && [[ ! -e $work/alone/artifacts ]]
}

default_stack_is_closed() {
  mkdir "$work/elsewhere" && has_data without_sdk env --chdir "$work/elsewhere" "$work/alone/paxosctl" \
    && ends_with 1 'user name is empty' without_sdk ./paxosctl --insecure-skip-tls-verify get colour \
    && [[ -d $work/alone/manifests/samples/paxos.tls && -z $(git -C "$work/alone" status --porcelain) ]]
}

no_file_stays_in_container() {
  ends_with 5 'Read-only file system' without_sdk ./paxosctl snapshot save /tmp/lost.db \
    && without_sdk ./paxosctl snapshot save kept.db && [[ -s $work/alone/kept.db ]]
}

context_has_only_sources() {
  local image container files
  image=$(printf 'FROM scratch\nCOPY . /\n' | docker build --quiet --file - "$work/alone") \
    && container=$(docker create "$image" none) && files=$(docker export "$container" | tar --list) && docker rm "$container" \
    && grep -qx build/publish.proj <<< "$files" && ! grep -E '\.(db|key)$' <<< "$files"
}

application_is_elected() {
  without_sdk ./run.sh swarm -f swarm/orders.yaml \
    && without_sdk docker stack deploy --resolve-image never --compose-file swarm/application.yml checkout \
    && within 90 prints /checkout/leader/ timeout 10 docker service logs checkout_worker
}

store_is_private() {
  local worker
  worker=$(docker ps --quiet --latest --filter name=checkout_worker --filter status=running)
  ! docker service inspect orders_acceptor{1..3} | grep PublishedPort \
    && ends_with 1 'permission denied' docker exec "$worker" etcdctl put /billing/key value \
    && ends_with 1 'user name is empty' docker exec --env=ETCDCTL_{CERT,KEY}= "$worker" etcdctl get /checkout/leader
}

test_docker_alone() {
  local -x DOCKER_BUILDKIT=0
  # The README's commands use fixed names and switch Swarm mode on.
  if [[ -z $daemon ]]; then
    echo "skipped: the ways with Docker alone need an engine of their own, and one runs already"
    return
  fi
  git clone --quiet "$root" "$work/alone" && make_base_images > "$work/base.log" 2>&1 || ! cat "$work/base.log" || return 1
  check "with Docker alone, Compose starts the ten nodes, writes and reads" compose_needs_only_docker
  compose_in_clone down --volumes > /dev/null 2>&1
  check "paxos-etcd from the Dockerfile agrees with the package" built_image_is_as_packaged
  check "with Docker alone, ./run.sh swarm starts the ten nodes, and ./paxosctl writes and reads" swarm_needs_only_docker
  check "it admits its owner from any folder and no stranger, and Git sees none of its keys" default_stack_is_closed
  check "a snapshot is saved where the host has it, or not at all" no_file_stays_in_container
  check "neither that snapshot nor a key enters the build of the next image" context_has_only_sources
  docker stack rm paxos > /dev/null 2>&1
  check "an application on a stack's own network logs in and is elected" application_is_elected
  check "that store publishes no port, and admits only its users to their keys" store_is_private
  if [[ ${PAXOS_LONG_TESTS:-} == 1 ]]; then
    check "its nodes restart one after another for new certificates" without_sdk ./paxosctl swarm renew -f swarm/orders.yaml
  fi
  docker swarm leave --force > /dev/null
}
