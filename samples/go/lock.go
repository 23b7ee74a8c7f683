package main

import (
	"context"
	"fmt"
	"strconv"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
	"go.etcd.io/etcd/client/v3/concurrency"
)

// lock counts up under a lock. However many copies run, no number is counted twice.
func lock(ctx context.Context, client *clientv3.Client, name string) error {
	get := func(ctx context.Context, key string) (*clientv3.GetResponse, error) {
		return retry(ctx, func(ctx context.Context) (*clientv3.GetResponse, error) { return client.Get(ctx, key) })
	}
	// The end of the session releases the lock.
	return inSessions(ctx, client, func(ctx context.Context, session *concurrency.Session) error {
		mutex := concurrency.NewMutex(session, name)
		if err := mutex.Lock(ctx); err != nil {
			return err
		}
		// Lock also returns when the key was deleted during the wait.
		mine, err := get(ctx, mutex.Key())
		if err != nil {
			return err
		} else if len(mine.Kvs) == 0 {
			return errLost
		}
		token := mine.Kvs[0].CreateRevision
		fmt.Println("locked", token)
		count, err := get(ctx, name+"-count")
		if err != nil {
			return err
		}
		number := 0
		if len(count.Kvs) > 0 {
			if number, err = strconv.Atoi(string(count.Kvs[0].Value)); err != nil {
				return err
			}
		}
		if err := sleep(ctx, 200*time.Millisecond); err != nil { // The work.
			return err
		}
		if err := guarded(ctx, client, mutex.Key(), token, clientv3.OpPut(name+"-count", strconv.Itoa(number+1))); err != nil {
			return err
		}
		fmt.Println("counted", number+1)
		return nil
	})
}
