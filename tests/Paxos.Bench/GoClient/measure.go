package main

import (
	"fmt"
	"log"
	"sort"
	"sync"
	"time"
)

// A load is ready to be measured.
type load struct {
	// request is a worker's next request. Their numbers count up from 0.
	request func(worker, number int) error
	// drain returns when the watchers have all events; nil without watchers.
	drain func()
	// lost counts the failures outside of requests; nil if there can be none.
	lost func() int64
}

type outcome struct {
	Answered           int     `json:"answered"`
	Failed             int     `json:"failed"`
	Seconds            float64 `json:"seconds"`
	MedianMilliseconds float64 `json:"medianMilliseconds"`
	SlowMilliseconds   float64 `json:"slowMilliseconds"`
	TailMilliseconds   float64 `json:"tailMilliseconds"`
}

// measure counts the time until every watcher has every event, so that a server gains nothing by letting them fall behind.
func measure(l load, workers int, duration time.Duration) outcome {
	numbers := make([]int, workers)
	repeat(l, numbers, warmup)
	fmt.Println("begun")
	begun := time.Now()
	times, failed := repeat(l, numbers, duration)
	seconds := time.Since(begun).Seconds()
	if len(times) == 0 {
		log.Fatal("No request was answered.")
	}
	if l.lost != nil {
		failed += int(l.lost())
	}
	sort.Float64s(times)
	quantile := func(part float64) float64 { return times[int(part*float64(len(times)))] }
	return outcome{len(times), failed, seconds, quantile(0.5), quantile(0.99), quantile(0.999)}
}

func repeat(l load, numbers []int, duration time.Duration) (milliseconds []float64, failed int) {
	var gate sync.Mutex
	end := time.Now().Add(duration)
	inParallel(len(numbers), func(worker int) {
		for begun := time.Now(); begun.Before(end); begun = time.Now() {
			err := l.request(worker, numbers[worker])
			numbers[worker]++
			gate.Lock()
			if err == nil {
				milliseconds = append(milliseconds, 1000*time.Since(begun).Seconds())
			} else if failed++; failed == 1 {
				log.Print(err)
			}
			gate.Unlock()
		}
	})
	if l.drain != nil {
		l.drain()
	}
	return milliseconds, failed
}

func inParallel(workers int, work func(worker int)) {
	var group sync.WaitGroup
	group.Add(workers)
	for worker := 0; worker < workers; worker++ {
		go func(worker int) {
			defer group.Done()
			work(worker)
		}(worker)
	}
	group.Wait()
}
