package main

import (
	"context"
	"fmt"

	"go.etcd.io/etcd/clientv3"
)

// put writes a value. A put of a fixed value may be repeated where no one else writes that key.
func put(ctx context.Context, client *clientv3.Client, key, value string) error {
	answer, err := retry(ctx, func(ctx context.Context) (*clientv3.PutResponse, error) { return client.Put(ctx, key, value) })
	if err == nil {
		fmt.Println("written", answer.Header.Revision)
	}
	return err
}
