package main

import (
	"context"
	"errors"
	"fmt"
	"log"
	"time"

	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	clientv3 "go.etcd.io/etcd/client/v3"
	"go.etcd.io/etcd/client/v3/concurrency"
)

const leaseSeconds = 10

var errLost = errors.New("the key of the lock or the leadership is gone")

// inSessions runs work again and again, each time with a new lease. The work's context ends when the lease does.
func inSessions(ctx context.Context, client *clientv3.Client, work func(context.Context, *concurrency.Session) error) error {
	for ctx.Err() == nil {
		err := inSession(ctx, client, work)
		if err == nil || ctx.Err() != nil {
			continue
		}
		if !endsSession(err) {
			return err
		}
		log.Print(err)
		fmt.Println("lost")
	}
	return nil
}

func inSession(ctx context.Context, client *clientv3.Client, work func(context.Context, *concurrency.Session) error) error {
	lease, err := retry(ctx, func(ctx context.Context) (*clientv3.LeaseGrantResponse, error) {
		return client.Grant(ctx, leaseSeconds)
	})
	if err != nil {
		return err
	}
	session, err := concurrency.NewSession(client, concurrency.WithLease(lease.ID))
	if err != nil {
		return err
	}
	defer func() {
		session.Orphan()
		// Where this fails, the next in line waits until the lease expires.
		closing, cancel := context.WithTimeout(context.Background(), 2*time.Second)
		defer cancel()
		_, _ = retry(closing, func(ctx context.Context) (*clientv3.LeaseRevokeResponse, error) { return client.Revoke(ctx, lease.ID) })
	}()
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	go func() {
		// The client notices an expired lease up to a second late, so only a guarded write is safe.
		<-session.Done()
		cancel()
	}()
	return work(ctx, session)
}

// guarded executes operations only if the key is still the one that was created at the token, however long this process was paused.
func guarded(ctx context.Context, client *clientv3.Client, key string, token int64, operations ...clientv3.Op) error {
	response, err := retry(ctx, func(ctx context.Context) (*clientv3.TxnResponse, error) {
		return client.Txn(ctx).If(clientv3.Compare(clientv3.CreateRevision(key), "=", token)).Then(operations...).Commit()
	})
	if err == nil && !response.Succeeded {
		return errLost
	}
	return err
}

// endsSession says whether a new session may do better. A compaction cancels the watch of a contender that waits.
func endsSession(err error) bool {
	return isTransient(err) || errors.Is(err, errLost) || errors.Is(err, context.Canceled) ||
		errors.Is(err, rpctypes.ErrLeaseNotFound) || errors.Is(err, rpctypes.ErrCompacted)
}
