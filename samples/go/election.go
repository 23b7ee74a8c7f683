package main

import (
	"context"
	"fmt"
	"strconv"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
	"go.etcd.io/etcd/client/v3/concurrency"
)

// election campaigns, works while it leads, and campaigns again when it has lost the leadership.
func election(ctx context.Context, client *clientv3.Client, name, candidate string) error {
	return inSessions(ctx, client, func(ctx context.Context, session *concurrency.Session) error {
		campaign := concurrency.NewElection(session, name)
		if err := campaign.Campaign(ctx, candidate); err != nil {
			return err
		}
		// Campaign also returns when the key was deleted during the wait.
		key, token := campaign.Key(), campaign.Rev()
		if err := guarded(ctx, client, key, token); err != nil {
			return err
		}
		fmt.Println("leading", token)
		for {
			if err := guarded(ctx, client, key, token, clientv3.OpPut(name+"-work", strconv.FormatInt(token, 10))); err != nil {
				return err
			}
			if err := sleep(ctx, 200*time.Millisecond); err != nil {
				return err
			}
		}
	})
}
