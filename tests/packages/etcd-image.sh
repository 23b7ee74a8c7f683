# The image paxos-etcd, with the arguments, variables, volumes and checks that other projects give to etcd's images.
# shellcheck disable=SC2154 # packages.sh sets root and work.
readonly ETCD_IMAGE=$RUN:paxos-etcd-$PLATFORM
readonly ANY_ADDRESS=http://0.0.0.0

# Replaces the container of that name. Arguments: the name, and the rest of 'docker run'.
start_member() {
  docker rm --force "$RUN-$1" 2> /dev/null
  docker run --detach --name "$RUN-$1" --network "$RUN" --network-alias "$1" --publish 127.0.0.1::2379 "${@:2}"
}

# Calls a member's published port. Arguments: the member, the path, and options of curl.
call_member() {
  curl --silent --insecure --max-time 10 "${scheme:-http}://$(docker port "$RUN-$1" 2379)/$2" "${@:3}"
}

becomes_healthy() {
  within 60 call_member "$1" health --fail || ! docker logs "$RUN-$1"
}

takes_colour() {
  becomes_healthy "$1" && call_member "$1" v3/kv/put --fail --data '{"key": "Y29sb3Vy", "value": "Ymx1ZQ=="}'
}

has_colour() {
  becomes_healthy "$1" && prints Ymx1ZQ== call_member "$1" v3/kv/range --data '{"key": "Y29sb3Vy"}'
}

# Arguments: those of 'docker run'.
outlasts_container() {
  start_member etcd "$@" && takes_colour etcd && start_member etcd "$@" && has_colour etcd
}

starts_by_default() {
  start_member etcd "$ETCD_IMAGE" && within 60 on etcd etcdctl put colour blue && has_data on etcd etcdctl && ! call_member etcd health
}

starts_for_milvus() {
  outlasts_container --env=ETCD_{AUTO_COMPACTION_{MODE=revision,RETENTION=1000},QUOTA_BACKEND_BYTES=4294967296,SNAPSHOT_COUNT=50000} \
    --volume "$work/milvus:/etcd" "$ETCD_IMAGE" \
    etcd -advertise-client-urls=http://etcd:2379 -listen-client-urls "$ANY_ADDRESS:2379" --data-dir /etcd \
    && on etcd etcdctl endpoint health
}

# Its files are for Bitnami's image. Arguments: options of 'docker run'.
starts_for_apisix() {
  outlasts_container --env=ETCD_{ENABLE_V2=true,ADVERTISE_CLIENT_URLS=http://etcd:2379,LISTEN_CLIENT_URLS="$ANY_ADDRESS:2379"} \
    --env ALLOW_NONE_AUTHENTICATION=yes "$@" "$ETCD_IMAGE"
}

# Arguments: a part of the message, and those of 'docker run'.
does_not_start() {
  ends_with 2 "$1" timeout 60 docker run --rm "${@:2}"
}

refuses_layer_beside_volume() {
  mkdir -p "$work/unused" && echo 'name: one' > "$work/etcd.yaml" \
    && does_not_start 'to /default.etcd' --volume "$work/unused:/default.etcd" "$ETCD_IMAGE" \
    && does_not_start 'to /data.etcd' --volume "$work/unused:/data.etcd" "$ETCD_IMAGE" etcd --data-dir=data.etcd \
    && does_not_start 'to /bitnami/etcd' --volume "$work/unused:/bitnami/etcd" \
      --volume "$work/etcd.yaml:/opt/bitnami/etcd/conf/etcd.yaml" "$ETCD_IMAGE" \
    && outlasts_container --volume "$work/unused:/default.etcd" "$ETCD_IMAGE" etcd --data-dir=/default.etcd \
      --{listen,advertise}"-client-urls=$ANY_ADDRESS:2379" && prints 'The data folder is /default.etcd' docker logs "$RUN-etcd"
}

# Arguments: the member, and options of 'docker run' up to the flags that do not concern the peers.
start_one_of_three() {
  start_member "$@" "--name=$1" "--initial-advertise-peer-urls=http://$1:2380" "--listen-peer-urls=$ANY_ADDRESS:2380" \
    --initial-cluster-state=new --initial-cluster-token=test \
    --initial-cluster=etcd0=http://etcd0:2380,etcd1=http://etcd1:2380,etcd2=http://etcd2:2380
}

starts_for_go() {
  local name
  start_member etcd "$ETCD_IMAGE" etcd --name=default --{listen,advertise}"-client-urls=$ANY_ADDRESS:2379" && takes_colour etcd || return 1
  for name in etcd{0..2}; do
    start_one_of_three "$name" "$ETCD_IMAGE" etcd "--advertise-client-urls=http://$name:2379" "--listen-client-urls=$ANY_ADDRESS:2379" \
      --data-dir=/data.etcd || return 1
  done
  takes_colour etcd0 && has_colour etcd2
}

starts_for_jetcd() {
  local name scheme=https folder=/etc/ssl/etcd
  remove_containers
  mkdir "$work/jetcd" && openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=etcd -out "$work/jetcd/server.pem" \
    -keyout "$work/jetcd/server-key.pem" && chmod -R a+rX "$work/jetcd" || return 1
  for name in etcd{0..2}; do
    start_one_of_three "$name" --user 4711 --env=ETCD_{LOG_LEVEL=info,LOGGER=zap} --volume "$work/jetcd:$folder:ro" "$ETCD_IMAGE" etcd \
      --{listen,advertise}-client-urls=https://0.0.0.0:2379 --data-dir /tmp/etcd-data \
      --cert-file "$folder/server.pem" --key-file "$folder/server-key.pem" || return 1
  done
  takes_colour etcd0 && has_colour etcd2 && within 10 prints 'ready to serve client requests' docker logs "$RUN-etcd0"
}

# Ryuk, which cleans up after a crash, would be pulled from a registry.
starts_for_node() {
  install_npm_packages tests/packages/testcontainers && PATH=$root/artifacts/nodejs/bin:$PATH TESTCONTAINERS_RYUK_DISABLED=true \
    TESTCONTAINERS_HOST_OVERRIDE=127.0.0.1 timeout 120 node tests/packages/testcontainers/start.js "$ETCD_IMAGE"
}

# Succeeds once a write without a login is refused for that reason. One that got through would leave its key.
refuses_stranger() {
  prints 'user name is empty' call_member etcd v3/kv/put --data '{"key": "b3Blbg=="}'
}

start_locked() {
  start_member etcd --env "ETCD_ROOT_PASSWORD=$1" --volume "$work/locked:/bitnami/etcd" "$ETCD_IMAGE" "${@:2}" && within 60 refuses_stranger
}

password_locks() {
  start_locked hunter2 && on etcd etcdctl --user root:hunter2 put colour blue \
    && [[ $(on etcd etcdctl --user root:hunter2 get '' --prefix --keys-only) == colour ]] && ! docker logs "$RUN-etcd" 2>&1 | grep hunter2
}

# A store that is locked already serves while the node still compares the passwords.
other_password_is_reported() {
  start_locked other && has_data on etcd etcdctl --user root:hunter2 \
    && within 60 prints 'differs from ETCD_ROOT_PASSWORD' docker logs "$RUN-etcd"
}

etcdutl_restores() {
  on etcd etcdctl --user root:hunter2 snapshot save saved.db && prints '"totalKey":1' on etcd etcdutl snapshot status saved.db -w json \
    && on etcd etcdutl snapshot restore saved.db --data-dir /bitnami/etcd/restored \
    && start_locked hunter2 etcd --data-dir /bitnami/etcd/restored && has_data on etcd etcdctl --user root:hunter2 \
    && on etcd etcdutl defrag --data-dir /bitnami/etcd/data && ends_with 1 'not a data folder' on etcd etcdutl defrag --data-dir /tmp
}

test_etcd_image() {
  load_image paxos-etcd "$PLATFORM" > /dev/null || return 1
  check "paxos-etcd starts without arguments, on loopback, where its etcdctl finds it" starts_by_default
  check "it starts as in Milvus' Compose file" starts_for_milvus
  check "as in APISIX's example" starts_for_apisix --volume "$work/apisix:/bitnami/etcd"
  check "as in APISIX's other files" starts_for_apisix --user root --env ETCD_DATA_DIR=/etcd_data --volume "$work/apisix-other:/etcd_data"
  check "it keeps no store on its layer beside a volume for the data" refuses_layer_beside_volume
  check "it refuses Bitnami's ETCD_CFG_ variables" does_not_start ETCD_CFG_CERT_FILE --env ETCD_CFG_CERT_FILE=/a "$ETCD_IMAGE"
  check "as Testcontainers for Go starts one member and three" starts_for_go
  check "as jetcd starts three with TLS, as any user" starts_for_jetcd
  remove_containers
  check "Testcontainers for Node starts it" starts_for_node
  check "ETCD_ROOT_PASSWORD locks a new store from its start" password_locks
  check "a later password is reported" other_password_is_reported
  check "its etcdutl restores a snapshot with its users" etcdutl_restores
  remove_containers
}
