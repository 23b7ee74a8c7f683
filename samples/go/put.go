package main

import (
	"context"
	"fmt"

	clientv3 "go.etcd.io/etcd/client/v3"
)

// put writes a value. A put of a fixed value may be repeated where no one else writes that key.
func put(ctx context.Context, client *clientv3.Client, key, value string) error {
	response, err := retry(ctx, func(ctx context.Context) (*clientv3.PutResponse, error) { return client.Put(ctx, key, value) })
	if err == nil {
		fmt.Println("written", response.Header.Revision)
	}
	return err
}
