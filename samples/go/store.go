package main

import (
	"context"
	"errors"
	"log"
	"os"
	"strings"
	"time"

	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	"go.etcd.io/etcd/client/pkg/v3/transport"
	clientv3 "go.etcd.io/etcd/client/v3"
	"google.golang.org/grpc"
	"google.golang.org/grpc/backoff"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"
)

func connect() (*clientv3.Client, error) {
	config := clientv3.Config{
		Endpoints:   []string{"localhost:6001", "localhost:6002"},
		Username:    os.Getenv("ETCD_USER"),
		Password:    os.Getenv("ETCD_PASSWORD"),
		DialTimeout: 10 * time.Second,
		// Without pings, a watch on a host that has vanished would wait for ever. The timeout also ends a connection whose
		// packets are not acknowledged, so that no second call is sent to a dead host.
		DialKeepAliveTime:    10 * time.Second,
		DialKeepAliveTimeout: time.Second,
		// A load balancer may still lead to a dead host, where gRPC would wait for 20 seconds before it tries again.
		DialOptions: []grpc.DialOption{grpc.WithConnectParams(grpc.ConnectParams{
			MinConnectTimeout: time.Second,
			Backoff:           backoff.Config{BaseDelay: 100 * time.Millisecond, Multiplier: 2, Jitter: 0.2, MaxDelay: 3 * time.Second},
		})},
	}
	if endpoints := os.Getenv("ETCD_ENDPOINTS"); endpoints != "" {
		config.Endpoints = strings.Split(endpoints, ",")
	}
	if ca := os.Getenv("ETCD_CACERT"); ca != "" {
		var err error
		if config.TLS, err = (transport.TLSInfo{TrustedCAFile: ca}).ClientConfig(); err != nil {
			return nil, err
		}
	}
	return clientv3.New(config)
}

// retry repeats a call until it gets a response, or until ctx ends. The call must be idempotent.
func retry[T any](ctx context.Context, call func(context.Context) (T, error)) (T, error) {
	for {
		attempt, cancel := context.WithTimeout(ctx, 2*time.Second)
		response, err := call(attempt)
		cancel()
		if !isTransient(err) || ctx.Err() != nil {
			return response, err
		}
		log.Print(err)
		if err := sleep(ctx, 200*time.Millisecond); err != nil {
			return response, err
		}
	}
}

func isTransient(err error) bool {
	code := status.Code(err)
	var known rpctypes.EtcdError
	if errors.As(err, &known) {
		code = known.Code()
	}
	return code == codes.Unavailable || code == codes.DeadlineExceeded || code == codes.Canceled || code == codes.Internal ||
		errors.Is(err, rpctypes.ErrTooManyRequests) || errors.Is(err, context.DeadlineExceeded)
}

func sleep(ctx context.Context, duration time.Duration) error {
	select {
	case <-ctx.Done():
		return ctx.Err()
	case <-time.After(duration):
		return nil
	}
}
