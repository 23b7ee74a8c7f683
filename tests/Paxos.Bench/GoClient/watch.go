package main

import (
	"log"
	"sync/atomic"
	"time"

	"go.etcd.io/etcd/clientv3"
)

// events counts what the watchers of a run must get, and what they have got.
type events struct {
	run                *run
	expected, received atomic.Int64
}

// watch begins the run's number of watches on each prefix.
func (r *run) watch(prefixes []string, options ...clientv3.OpOption) *events {
	counted := &events{run: r}
	streams := make([]clientv3.Watcher, r.streams)
	for index := range streams {
		streams[index] = clientv3.NewWatcher(r.clients[index%len(r.clients)])
	}
	options = append(options, clientv3.WithPrefix(), clientv3.WithCreatedNotify())
	for _, watched := range prefixes {
		for index := 0; index < r.watchers; index++ {
			responses := streams[index%r.streams].Watch(r.ctx, watched, options...)
			<-responses
			go counted.receive(responses)
		}
	}
	return counted
}

func (e *events) receive(responses clientv3.WatchChan) {
	var last int64
	for response := range responses {
		check(response.Err())
		for _, event := range response.Events {
			if event.Kv.ModRevision <= last {
				log.Fatalf("Revision %d came after %d.", event.Kv.ModRevision, last)
			}
			last = event.Kv.ModRevision
		}
		e.received.Add(int64(len(response.Events)))
	}
}

// expect is called for each write, with its error.
func (e *events) expect(err error) {
	if err == nil {
		e.expected.Add(int64(e.run.watchers))
	}
}

func (e *events) drain() {
	for e.received.Load() < e.expected.Load() {
		check(e.run.ctx.Err())
		time.Sleep(time.Millisecond)
	}
}
