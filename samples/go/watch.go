package main

import (
	"context"
	"errors"
	"fmt"
	"log"
	"time"

	"go.etcd.io/etcd/api/v3/mvccpb"
	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	clientv3 "go.etcd.io/etcd/client/v3"
)

// watch lists a prefix and follows its changes, without missing one or seeing one twice.
func watch(ctx context.Context, client *clientv3.Client, prefix string) error {
	// The revision that has been reached, from which any endpoint can go on; 0 when a list is needed.
	var revision int64
	for {
		var err error
		if revision == 0 {
			if revision, err = list(ctx, client, prefix); err != nil && !errors.Is(err, rpctypes.ErrCompacted) {
				return err
			}
			continue
		}
		if revision, err = follow(ctx, client, prefix, revision); err != nil && !isTransient(err) {
			// The changes since the revision are compacted, or the right to them is gone. A list tells which.
			revision = 0
		}
		if err := sleep(ctx, 200*time.Millisecond); err != nil {
			return err
		}
		log.Print(err)
	}
}

func list(ctx context.Context, client *clientv3.Client, prefix string) (int64, error) {
	var pairs []*mvccpb.KeyValue
	var revision int64
	for from, more := prefix, true; more; {
		page, err := retry(ctx, func(ctx context.Context) (*clientv3.GetResponse, error) {
			end := clientv3.GetPrefixRangeEnd(prefix)
			return client.Get(ctx, from, clientv3.WithRange(end), clientv3.WithLimit(500), clientv3.WithRev(revision))
		})
		if err != nil {
			return 0, err
		}
		if revision == 0 {
			// All pages are read at the revision of the first.
			revision = page.Header.Revision
		}
		pairs = append(pairs, page.Kvs...)
		if more = page.More; more {
			from = string(pairs[len(pairs)-1].Key) + "\x00"
		}
	}
	fmt.Println("listed", revision)
	for _, pair := range pairs {
		fmt.Printf("has %s %s\n", pair.Key, pair.Value)
	}
	return revision, nil
}

// follow returns the revision that it has reached. The client itself resumes the watch after a broken connection.
func follow(ctx context.Context, client *clientv3.Client, prefix string, revision int64) (int64, error) {
	// With WithRequireLeader, a node that is cut off from the others cancels the watch.
	ctx, cancel := context.WithCancel(clientv3.WithRequireLeader(ctx))
	defer cancel()
	for response := range client.Watch(ctx, prefix, clientv3.WithPrefix(), clientv3.WithRev(revision+1)) {
		if err := response.Err(); err != nil {
			return revision, err
		}
		for _, event := range response.Events {
			revision = event.Kv.ModRevision
			if event.Type == mvccpb.DELETE {
				fmt.Printf("delete %d %s\n", revision, event.Kv.Key)
			} else {
				fmt.Printf("put %d %s %s\n", revision, event.Kv.Key, event.Kv.Value)
			}
		}
	}
	return revision, ctx.Err()
}
