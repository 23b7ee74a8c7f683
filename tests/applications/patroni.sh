#!/usr/bin/env bash
# Debian's Patroni keeps a PostgreSQL primary on three members with users, beyond the life of its token and through a rolling restart.
set -uo pipefail
[[ -n ${IN_OWN_NETWORK:-} ]] || IN_OWN_NETWORK=1 exec unshare --map-root-user --net "${BASH_SOURCE[0]}"
cd "$(dirname "${BASH_SOURCE[0]}")/../.." || exit
ip link set lo up
source tests/applications/tools.sh

readonly TOKEN_SECONDS=6
readonly MEMBERS=m1=http://127.0.0.1:2380,m2=http://127.0.0.2:2380,m3=http://127.0.0.3:2380

start_member() {
  launch "m$1" env PAXOS_ANONYMOUS_MEMBER_LIST=true "$NODE" etcd --name "m$1" --data-dir "$work/m$1" --initial-cluster "$MEMBERS" \
    --listen-peer-urls "http://127.0.0.$1:2380" --listen-client-urls "http://127.0.0.$1:2379" --auth-token-ttl "$TOKEN_SECONDS" \
    --bcrypt-cost 4
}

is_ready() {
  curl --silent --fail "http://127.0.0.$1:2379/readyz"
}

start_store() {
  local words
  start_member 1
  start_member 2
  start_member 3
  eventually is_ready 1 || return
  for words in 'user add root:top' 'user grant-role root root' 'user add patroni:secret' 'role add patroni' \
    'role grant-permission patroni readwrite /service/ --prefix' 'user grant-role patroni patroni' 'auth enable'; do
    # shellcheck disable=SC2086 # One word each.
    etcdctl $words || return
  done
}

started_at() {
  psql --host 127.0.0.1 --username postgres --no-psqlrc --tuples-only --command \
    'select pg_postmaster_start_time() where not pg_is_in_recovery()' | grep .
}

start_patroni() {
  cat > "$work/patroni.yaml" << SETTINGS
scope: orders
name: first
restapi: {listen: '127.0.0.1:8008', connect_address: '10.0.0.1:8008'}
etcd3: {hosts: ['127.0.0.1:2379', '127.0.0.2:2379', '127.0.0.3:2379'], username: patroni, password: secret}
bootstrap:
  dcs: {ttl: 20, loop_wait: 1, retry_timeout: 9}
  initdb: [no-sync, {auth: trust}]
postgresql:
  listen: 127.0.0.1:5432
  connect_address: 10.0.0.1:5432
  data_dir: $work/postgres
  pgpass: $work/pgpass
  parameters: {unix_socket_directories: '', fsync: 'off'}
  authentication: {superuser: {username: postgres}, replication: {username: copier}}
SETTINGS
  # PostgreSQL refuses to run as root.
  launch patroni unshare --user --map-user=65534 --map-group=65534 patroni "$work/patroni.yaml"
  eventually has_led 1 && primary=$(started_at)
}

rounds() {
  grep -c 'the leader with the lock' "$work/patroni.log"
}

has_led() {
  (($(rounds) >= $1))
}

# Each round takes a second. Argument: how many more Patroni must get through.
keeps_primary() {
  eventually has_led $(($(rounds) + $1)) && ! grep -i demot "$work/patroni.log" && [[ $(started_at) == "$primary" ]]
}

survives_rolling_restart() {
  local member
  for member in 1 2 3; do
    end "m$member"
    start_member "$member"
    eventually is_ready "$member" && keeps_primary 2 || return
  done
}

check "three members with users" start_store
check "Patroni starts a primary" start_patroni
check "the primary outlives two lives of the token" keeps_primary $((2 * TOKEN_SECONDS))
check "and a rolling restart of the members" survives_rolling_restart
end patroni
end_checks
