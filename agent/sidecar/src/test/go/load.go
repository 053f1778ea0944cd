package main

import (
	"bytes"
	"fmt"
	"io"
	"log"
	"net/http"
	"slices"
	"sync"
	"time"
)

var value = bytes.Repeat([]byte("v"), 100)

// A dialect builds the request that writes a key.
var dialects = map[string]func(base, key string) *http.Request{
	"murmur": func(base, key string) *http.Request {
		return must(http.NewRequest("PUT", base+"/v1/ledger/"+key, bytes.NewReader(value)))
	},
	"murmur-entry": func(base, key string) *http.Request {
		return must(http.NewRequest("PUT", base+"/v1/entries/"+key, bytes.NewReader(value)))
	},
	"etcd-grpc": func(base, key string) *http.Request {
		// A PutRequest with its fields 1 and 2, in one frame. Every length fits one byte.
		message := slices.Concat([]byte{1<<3 | 2, byte(len(key))}, []byte(key), []byte{2<<3 | 2, byte(len(value))}, value)
		frame := append([]byte{0, 0, 0, 0, byte(len(message))}, message...)
		request := must(http.NewRequest("POST", base+"/etcdserverpb.KV/Put", bytes.NewReader(frame)))
		request.Header.Set("Content-Type", "application/grpc")
		return request
	},
}

// load runs closed-loop clients, each with one write in flight. Any failed write aborts the run.
func load(dialect, base string, clients int, duration time.Duration) map[string]int {
	grpc := dialect == "etcd-grpc"
	transport := &http.Transport{MaxIdleConnsPerHost: clients, Protocols: new(http.Protocols)}
	transport.Protocols.SetHTTP1(!grpc)
	transport.Protocols.SetUnencryptedHTTP2(grpc)
	watchdog := time.AfterFunc(duration+time.Minute, func() { log.Fatal(dialect, " does not respond") })
	defer watchdog.Stop()
	times := make([][]time.Duration, clients)
	begin := time.Now()
	var working sync.WaitGroup
	for c := range clients {
		working.Go(func() {
			for n := 0; time.Since(begin) < duration; n++ {
				sent := time.Now()
				response := must(transport.RoundTrip(dialects[dialect](base, fmt.Sprintf("key-%d-%d", c, n%100))))
				body := must(io.ReadAll(response.Body))
				response.Body.Close()
				if response.StatusCode != 200 || grpc && response.Trailer.Get("Grpc-Status") != "0" {
					log.Fatalf("%s: %s %v %s", dialect, response.Status, response.Header, body)
				}
				times[c] = append(times[c], time.Since(sent))
			}
		})
	}
	working.Wait()
	seconds := time.Since(begin).Seconds()
	all := slices.Concat(times...)
	slices.Sort(all)
	return map[string]int{
		"perSecond":    int(float64(len(all)) / seconds),
		"medianMicros": int(all[len(all)/2].Microseconds()),
		"p99Micros":    int(all[len(all)*99/100].Microseconds()),
	}
}
