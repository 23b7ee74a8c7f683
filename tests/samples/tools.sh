# Sourced by the scripts that build and check the samples.
source tests/Shared/npm.sh

# Debian's package of etcd's client is no module.
debian_go() {
  GO111MODULE=off GOPATH=/usr/share/gocode GOCACHE=$PWD/artifacts/samples/go-cache GOFLAGS=-buildvcs=false CGO_ENABLED=0 go "$@"
}
