# The Debian package: paxos-node as a service of systemd, and paxosctl.
# shellcheck disable=SC2153,SC2154 # build/package and release.sh set the variables.

# Prints the newest version of the C library that these programs refer to.
needed_glibc() {
  readelf --version-info "$@" | grep -oP 'GLIBC_\K[0-9.]+' | sort --version-sort | tail -n 1
}

lay_out_deb() {
  local programs=$1 folder=$2 from=$root/build/deb share=$2/usr/share
  install -D -t "$folder/usr/bin" "$programs"/{paxos-node,paxosctl}
  ln -s paxosctl "$folder/usr/bin/kubectl-paxos"
  ln -s paxosctl "$folder/usr/bin/kubectl_complete-paxos"
  install -D -t "$folder/usr/libexec/paxos" "$from/wait-until-ready"
  # Not on the PATH, where it would collide with an installed etcd.
  ln -s ../../bin/paxos-node "$folder/usr/libexec/paxos/etcd"
  install -D -m 644 -t "$folder/etc/paxos" "$from/node.yaml"
  install -D -m 644 -t "$folder/lib/systemd/system" "$from/paxos-node.service"
  cp -r "$work/share" "$share"
  mv "$share/zsh/site-functions" "$share/zsh/vendor-completions"
  rm "$share"/man/man1/paxos-operator*
  gzip -9n "$share"/man/man1/*
  ln -s paxosctl-operator.1.gz "$share/man/man1/kubectl-paxos.1.gz"
  install -D -m 644 -t "$share/doc/paxos-node" "$from/copyright" "$root"/{CHANGELOG,SECURITY}.md
  cp -r "$root/docs" "$share/doc/paxos-node/"
  (cd "$root" && cp -r --parents samples/haproxy samples/control-plane "$share/doc/paxos-node/")
  write_notices paxos-node paxosctl > "$share/doc/paxos-node/THIRD-PARTY-NOTICES"
}

# Arguments: the platform, and the folder with its programs.
make_deb() {
  local architecture=${ARCHITECTURE[$1]} programs=$2 folder=$work/$1/deb
  lay_out_deb "$programs" "$folder"
  install -D -t "$folder/DEBIAN" "$root"/build/deb/{postinst,prerm,postrm}
  echo /etc/paxos/node.yaml > "$folder/DEBIAN/conffiles"
  (cd "$folder" && find lib usr -type f -print0 | LC_ALL=C sort -z | xargs -0 md5sum > DEBIAN/md5sums)
  # dpkg sorts 1.0-beta after 1.0, and 1.0~beta before it.
  cat > "$folder/DEBIAN/control" << CONTROL
Package: paxos-node
Version: ${VERSION/-/\~}
Architecture: $architecture
Maintainer: $AUTHORS <${DEBEMAIL:-maintainers@paxos.invalid}>
Installed-Size: $(du --summarize --apparent-size --block-size 1024 "$folder" | cut -f 1)
Depends: libc6 (>= $(needed_glibc "$programs"/*)), libssl3 | libssl3t64, passwd
Section: database
Priority: optional
Description: ${SUMMARY[paxos-node]}
 The store is replicated by Multi-Paxos. This package has the node as a service
 of systemd, and paxosctl, which is also the kubectl plugin "kubectl paxos".
CONTROL
  dpkg-deb --root-owner-group -Zgzip -z6 --build "$folder" "$packages/paxos-node_${VERSION}_$architecture.deb" > /dev/null
}
