# The packages for the other processor: this machine refuses them, and an emulator runs them.
# shellcheck disable=SC2154 # packages.sh sets root and work.

rejects_other_processor() {
  ends_with 1 "package architecture ($OTHER_ARCHITECTURE) does not match system" on plain dpkg -i "${DEB%_*}_$OTHER_ARCHITECTURE.deb" \
    && on plain test ! -e /usr/bin/paxos-node
}

test_cross() {
  local archive=$PACKAGES/${OTHER_UNPACKED##*/}.tar.gz program qemu
  [[ -f $archive ]] || echo "There are no packages for $OTHER_PLATFORM. Make them: PAXOS_LONG_TESTS=1 tests/packages/prepare.sh"
  tar -xzf "$archive" -C "$work/my downloads" && start_host plain 'sleep 600' && as_user / mkdir /tmp/home || return 1
  check "an archive for another processor is not installed" \
    is_refused 2 "This archive is for $OTHER_MACHINE processors" "$OTHER_UNPACKED/install.sh"
  check "a node for another processor is not started" \
    is_refused 2 "is built for $OTHER_PLATFORM" ./paxosctl local up --node-binary "$OTHER_UNPACKED/paxos-node"
  check "a deb for another processor is refused" rejects_other_processor
  for program in paxos-node paxos-etcd paxos-operator; do
    check "$program for $OTHER_PLATFORM loads, with labels and a true list of its files" \
      is_described "$program" "$OTHER_PLATFORM" "$OTHER_ARCHITECTURE"
    check "it has the licences of all that is in it" has_all_notices "$program" "$RUN:$program-$OTHER_PLATFORM"
  done
  # The programs run in an emulator, on the libraries of their own images.
  qemu=$(readlink -f "$(command -v "qemu-$OTHER_MACHINE-static")")
  check "the operator for $OTHER_PLATFORM starts" prints "$VERSION" docker run --rm --network none --volume "$qemu:/qemu:ro" \
    --entrypoint /qemu "$RUN:paxos-operator-$OTHER_PLATFORM" /app/paxos-operator --version
  check_tls "$OTHER_PLATFORM" "$OTHER_UNPACKED" "$qemu" || return 1
  remove_containers
}
