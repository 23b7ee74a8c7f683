# Sourced by the scripts that build and check the samples.
source tests/Shared/npm.sh

readonly DEBIAN_GO_SAMPLES=./artifacts/samples/go-sources

# Debian's package of etcd's client is not a module.
debian_go() {
  GO111MODULE=off GOPATH=/usr/share/gocode GOCACHE=$PWD/artifacts/samples/go-cache GOFLAGS=-buildvcs=false CGO_ENABLED=0 go "$@"
}

# Debian has etcd 3.4, whose packages have older import paths. A copy with those builds without a Go module proxy.
copy_go_samples_for_debian() {
  local copy=$DEBIAN_GO_SAMPLES.new
  rm -rf "$copy"
  mkdir -p "$copy"
  cp samples/go/*.go "$copy"
  sed -i -e 's,etcd/client/v3,etcd/clientv3,' -e 's,etcd/client/pkg/v3,etcd/pkg,' \
    -e 's,etcd/api/v3/v3rpc,etcd/etcdserver/api/v3rpc,' -e 's,etcd/api/v3/mvccpb,etcd/mvcc/mvccpb,' "$copy"/*.go
  # The linters may be reading a current copy.
  if ! diff -r "$copy" "$DEBIAN_GO_SAMPLES" &> /dev/null; then
    rm -rf "$DEBIAN_GO_SAMPLES"
    mv "$copy" "$DEBIAN_GO_SAMPLES"
  fi
}
