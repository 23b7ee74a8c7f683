#!/usr/bin/env bash
# Runs the commands of docs/operate/etcd-recovery.md against Debian's etcd, with a network and processes of their own.
set -uo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/../.." || exit
if [[ -z ${IN_OWN_NETWORK:-} ]]; then
  source build/programs.sh
  NODE_UNDER_TEST=${NODE_UNDER_TEST:-$(build_program "$PWD" paxos-node)} || exit
  PAXOSCTL_UNDER_TEST=${PAXOSCTL_UNDER_TEST:-$(build_program "$PWD" paxosctl)} || exit
  export NODE_UNDER_TEST PAXOSCTL_UNDER_TEST IN_OWN_NETWORK=1
  exec unshare --map-root-user --net --pid --kill-child --mount-proc tests/applications/etcd-recovery.sh
fi
ip link set lo up
source tests/applications/tools.sh

readonly PAGE=$PWD/docs/operate/etcd-recovery.md
PATH=${NODE%/*}:${PAXOSCTL_UNDER_TEST%/*}:$PATH
export PAXOS_ARCHIVE_INTERVAL=500ms
moment=
cd "$work" || exit

# Prints the page's nth block of commands, with the time of this test.
block() {
  awk -v wanted="$1" '/^```/ { inside = $0 == "```sh" && ++count == wanted; next } inside' "$PAGE" | sed "s/yesterday 14:05/$moment/"
}

# A node that the block leaves running ends with the test.
type_block() {
  timeout --foreground 120 bash -ec "$(block "$1"); echo \$! > started" > "block$1.log" 2>&1 || ! cat "block$1.log" || return 1
  [[ -z $(< started) ]] || nodes+=("$(< started)")
}

start_etcd() {
  launch etcd etcd --name m1 --data-dir "$1" --listen-client-urls http://127.0.0.1:2379 --advertise-client-urls http://127.0.0.1:2379
  eventually etcdctl endpoint health
}

# Arguments: the values of all keys in their order, and the program with its options.
has_values() {
  diff <(echo "$1") <("${@:2}" get '' --from-key --print-value-only | paste -sd ' ')
}

archives() {
  start_etcd original && etcdctl put app/colour green && type_block 1
}

is_archived() {
  rm -f newest.db
  paxosctl backup export newest.db --archive backups --revision "$1"
}

has_accident() {
  etcdctl put other before && has_values 'green before' paxosctl && eventually is_archived 3 || return
  moment=$(date --utc +%FT%T.%3NZ)
  # The archive vouches for a time once the node has found itself current after it.
  eventually is_vouched_for || return
  etcdctl del app/ --prefix && etcdctl put other after && has_values after paxosctl && etcdctl compaction 5 && eventually is_archived 5
}

is_vouched_for() {
  rm -f then.db
  paxosctl backup export then.db --archive backups --at "$moment"
}

shows_the_past() {
  type_block 2 && grep -x green block2.log && paxosctl history app/colour | grep -i delete
}

puts_keys_back() {
  launch mirror bash -c "exec $(block 3)"
  eventually has_values 'green after' etcdctl && end mirror
}

was_never_fenced() {
  ! grep -i alarm etcd.log
}

puts_etcd_back() {
  end etcd
  type_block 4 && start_etcd restored && has_values 'green before' etcdctl || return
  grep -E '"revision":[0-9]{13,14},' <(etcdctl put other anew -w json) && grep compacted <(timeout 60 etcdctl watch other --rev 7 2>&1)
}

is_replaced() {
  grep SourceReplaced <(paxosctl replica status)
}

follows_again() {
  eventually is_replaced && type_block 5 && has_values 'green anew' paxosctl && paxosctl backup now --wait && is_vouched_for
}

nodes=()
check 'a node archives etcd' archives
check 'keys are deleted, and etcd compacts their history' has_accident
check 'a temporary node has the earlier state' shows_the_past
check 'a prefix is put back, and nothing else' puts_keys_back
check 'etcd got no alarm' was_never_fenced
check 'etcd is restored with a higher revision' puts_etcd_back
check 'the archive goes on, and keeps the earlier times' follows_again
check 'the page has no other commands' test -z "$(block 6)"
kill -KILL "${nodes[@]}"
end_checks
