// The client of the benchmark's part "loads": etcd's Go client, which most applications have. It runs one load once, prints "begun" when the
// warm-up is over, and then the result as JSON.
package main

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"encoding/json"
	"flag"
	"fmt"
	"log"
	"math/rand"
	"os"
	"runtime/debug"
	"strings"
	"time"

	"go.etcd.io/etcd/clientv3"
	"go.etcd.io/etcd/version"
)

const (
	prefix = "/load/"
	warmup = 500 * time.Millisecond
)

// A run has one connection to each endpoint.
type run struct {
	ctx      context.Context
	clients  []*clientv3.Client
	workers  int
	keys     int
	watchers int
	streams  int
	value    string
}

func main() {
	endpoints := flag.String("endpoints", "localhost:6001", "host:port, separated by commas")
	name := flag.String("load", "put", "put, get, update, list, renew, renew-once or hold")
	workers := flag.Int("workers", 1, "requests under way at once")
	keys := flag.Int("keys", 10000, "keys that the requests are spread over")
	valueBytes := flag.Int("value-bytes", 256, "the size of a value")
	watchers := flag.Int("watchers", 0, "watches that get each event")
	streams := flag.Int("streams", 3, "streams that those watches share")
	duration := flag.Duration("duration", 3*time.Second, "how long it is measured")
	authority := flag.String("cacert", "", "the file with the servers' CA, for TLS")
	login := flag.String("user", "", "name:password of the load's user; root must have the same password")
	printsVersion := flag.Bool("version", false, "prints the version of the client")
	flag.Parse()
	if *printsVersion {
		fmt.Println("etcd's for Go,", version.Version)
		return
	}
	prepare, isKnown := loads[*name]
	if !isKnown {
		log.Fatalf("There is no load %q. See --help.", *name)
	}

	// The client shares the processor with the servers, and should take little of it.
	debug.SetGCPercent(400)
	ctx, cancel := context.WithTimeout(context.Background(), *duration+5*time.Minute)
	defer cancel()
	value := make([]byte, *valueBytes)
	must(rand.New(rand.NewSource(1)).Read(value))
	r := &run{ctx: ctx, workers: *workers, keys: *keys, watchers: *watchers, streams: *streams, value: string(value)}
	user, password, _ := strings.Cut(*login, ":")
	for _, endpoint := range strings.Split(*endpoints, ",") {
		r.clients = append(r.clients, connect(endpoint, *authority, user, password))
	}
	administrator := r.clients[0]
	if user != "" {
		administrator = connect(strings.Split(*endpoints, ",")[0], *authority, "root", password)
	}
	r.clear(administrator)
	outcome := measure(prepare(r), r.workers, *duration)
	check(json.NewEncoder(os.Stdout).Encode(outcome))
}

func connect(endpoint, authority, user, password string) *clientv3.Client {
	config := clientv3.Config{Endpoints: []string{endpoint}, DialTimeout: 10 * time.Second, Username: user, Password: password}
	if authority != "" {
		config.Endpoints = []string{"https://" + endpoint}
		config.TLS = &tls.Config{RootCAs: x509.NewCertPool()}
		config.TLS.RootCAs.AppendCertsFromPEM(must(os.ReadFile(authority)))
	}
	return must(clientv3.New(config))
}

// clear removes what earlier runs have left, so that each begins with the same store.
func (r *run) clear(administrator *clientv3.Client) {
	must(administrator.Delete(r.ctx, prefix, clientv3.WithPrefix()))
	revision := must(administrator.Put(r.ctx, "/cleared", "")).Header.Revision
	must(administrator.Compact(r.ctx, revision, clientv3.WithCompactPhysical()))

	// A watch at a member that lags would get the deletions.
	for _, client := range r.clients {
		must(client.Get(r.ctx, prefix))
	}
}

// A lone worker is faster at the leader, so it calls each endpoint in turn.
func (r *run) client(worker, number int) *clientv3.Client {
	if r.workers == 1 {
		return r.clients[number%len(r.clients)]
	}
	return r.clients[worker%len(r.clients)]
}

func must[T any](value T, err error) T {
	check(err)
	return value
}

func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}
