// Small programs on etcd's Go client. With Go modules, the packages are go.etcd.io/etcd/client/v3 and its concurrency.
package main

import (
	"context"
	"fmt"
	"log"
	"os"
	"os/signal"
	"syscall"
)

const usage = "Usage: samples put KEY VALUE | watch PREFIX | lock NAME | election NAME CANDIDATE | register KEY ADDRESS"

var argumentCounts = map[string]int{"put": 2, "watch": 1, "lock": 1, "election": 2, "register": 2}

func main() {
	if len(os.Args) < 3 || argumentCounts[os.Args[1]] != len(os.Args)-2 {
		fmt.Fprintln(os.Stderr, usage)
		os.Exit(2)
	}
	// A signal cancels the context, so that the program gives up its lease.
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()
	if err := run(ctx, os.Args[1], os.Args[2:]); err != nil && ctx.Err() == nil {
		log.Fatal(err)
	}
}

func run(ctx context.Context, program string, arguments []string) error {
	client, err := connect()
	if err != nil {
		return err
	}
	defer client.Close()
	switch program {
	case "put":
		return put(ctx, client, arguments[0], arguments[1])
	case "watch":
		return watch(ctx, client, arguments[0])
	case "lock":
		return lock(ctx, client, arguments[0])
	case "election":
		return election(ctx, client, arguments[0], arguments[1])
	default:
		return register(ctx, client, arguments[0], arguments[1])
	}
}
