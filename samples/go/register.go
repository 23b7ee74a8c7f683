package main

import (
	"context"
	"fmt"

	clientv3 "go.etcd.io/etcd/client/v3"
	"go.etcd.io/etcd/client/v3/concurrency"
)

// register keeps an instance's address in the store for as long as it runs.
func register(ctx context.Context, client *clientv3.Client, key, address string) error {
	return inSessions(ctx, client, func(ctx context.Context, session *concurrency.Session) error {
		_, err := retry(ctx, func(ctx context.Context) (*clientv3.PutResponse, error) {
			return client.Put(ctx, key, address, clientv3.WithLease(session.Lease()))
		})
		if err != nil {
			return err
		}
		fmt.Println("registered")
		<-ctx.Done()
		return ctx.Err()
	})
}
