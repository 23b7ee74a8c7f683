package main

import (
	"errors"
	"fmt"

	"go.etcd.io/etcd/clientv3"
	"go.etcd.io/etcd/etcdserver/etcdserverpb"
)

const (
	// The kinds of objects that updates are spread over, each with watchers of its own.
	kinds    = 8
	pageKeys = 500
	fillers  = 64
)

var loads = map[string]func(*run) load{
	"put": puts, "get": gets, "update": updates, "list": lists, "renew": renewals, "renew-once": renewalsOnce, "hold": heldLeases,
}

func key(index int) string {
	return fmt.Sprintf("%s%d/%07d", prefix, index%kinds, index)
}

// index gives each worker keys of its own, if their number is a multiple of the workers'.
func (r *run) index(worker, number int) int {
	return (worker + number*r.workers) % r.keys
}

// fill writes every key, and returns their revisions.
func (r *run) fill() []int64 {
	revisions := make([]int64, r.keys)
	inParallel(fillers, func(worker int) {
		for index := worker; index < r.keys; index += fillers {
			revisions[index] = must(r.client(worker, index).Put(r.ctx, key(index), r.value)).Header.Revision
		}
	})
	return revisions
}

func puts(r *run) load {
	watched := r.watch([]string{prefix})
	return load{drain: watched.drain, request: func(worker, number int) error {
		_, err := r.client(worker, number).Put(r.ctx, key(r.index(worker, number)), r.value)
		watched.expect(err)
		return err
	}}
}

func gets(r *run) load {
	r.fill()
	return load{request: func(worker, number int) error {
		answer, err := r.client(worker, number).Get(r.ctx, key(r.index(worker, number)))
		if err == nil && len(answer.Kvs) != 1 {
			return errors.New("a key is missing")
		}
		return err
	}}
}

// updates are those of Kubernetes: the revision is compared, and watchers get the previous value.
func updates(r *run) load {
	revisions := r.fill()
	var prefixes []string
	for kind := 0; kind < kinds; kind++ {
		prefixes = append(prefixes, fmt.Sprintf("%s%d/", prefix, kind))
	}
	watched := r.watch(prefixes, clientv3.WithPrevKV())
	return load{drain: watched.drain, request: func(worker, number int) error {
		index := r.index(worker, number)
		answer, err := r.client(worker, number).Txn(r.ctx).If(clientv3.Compare(clientv3.ModRevision(key(index)), "=", revisions[index])).
			Then(clientv3.OpPut(key(index), r.value)).Else(clientv3.OpGet(key(index))).Commit()
		if err == nil && !answer.Succeeded {
			err = errors.New("a comparison failed")
		} else if err == nil {
			revisions[index] = answer.Header.Revision
		}
		watched.expect(err)
		return err
	}}
}

// lists read all keys in pages, at the revision of the first page.
func lists(r *run) load {
	r.fill()
	end := clientv3.WithRange(clientv3.GetPrefixRangeEnd(prefix))
	return load{request: func(worker, number int) error {
		for from, revision, count := prefix, int64(0), 0; count < r.keys; {
			page, err := r.client(worker, number).Get(r.ctx, from, end, clientv3.WithLimit(pageKeys), clientv3.WithRev(revision))
			if err != nil {
				return err
			} else if len(page.Kvs) == 0 {
				return errors.New("keys are missing")
			} else if revision == 0 {
				revision = page.Header.Revision
			}
			from, count = string(page.Kvs[len(page.Kvs)-1].Key)+"\x00", count+len(page.Kvs)
		}
		return nil
	}}
}

func (r *run) grant() []clientv3.LeaseID {
	leases := make([]clientv3.LeaseID, r.workers)
	inParallel(r.workers, func(worker int) { leases[worker] = must(r.client(worker, 0).Grant(r.ctx, 3600)).ID })
	return leases
}

func renewalsOnce(r *run) load {
	leases := r.grant()
	return load{request: func(worker, number int) error {
		_, err := r.client(worker, number).KeepAliveOnce(r.ctx, leases[worker])
		return err
	}}
}

func renewals(r *run) load {
	leases := r.grant()
	streams := make([]etcdserverpb.Lease_LeaseKeepAliveClient, r.workers)
	for worker := range streams {
		streams[worker] = must(etcdserverpb.NewLeaseClient(r.client(worker, 0).ActiveConnection()).LeaseKeepAlive(r.ctx))
	}
	return load{request: func(worker, _ int) error {
		if err := streams[worker].Send(&etcdserverpb.LeaseKeepAliveRequest{ID: int64(leases[worker])}); err != nil {
			return err
		}
		answer, err := streams[worker].Recv()
		if err == nil && answer.TTL <= 0 {
			return errors.New("a lease has expired")
		}
		return err
	}}
}
