package main

import (
	"sync/atomic"
	"time"
)

const (
	leaseSeconds = 10
	granters     = 500
)

// heldLeases keeps as many leases alive as the run has keys, by the client's own renewals. A lease that it loses counts as a failure.
func heldLeases(r *run) load {
	var lost atomic.Int64
	inParallel(granters, func(worker int) {
		client := r.clients[worker%len(r.clients)]
		for index := worker; index < r.keys; index += granters {
			renewals := must(client.KeepAlive(r.ctx, must(client.Grant(r.ctx, leaseSeconds)).ID))
			go func() {
				// The client closes the channel when the lease has expired, or was not renewed in time.
				for range renewals {
				}
				lost.Add(1)
			}()
		}
	})
	return load{lost: lost.Load, request: func(_, _ int) error {
		time.Sleep(warmup)
		return nil
	}}
}
