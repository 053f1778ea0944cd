package main

import (
	"bufio"
	"cmp"
	"encoding/json"
	"fmt"
	"io"
	"log"
	"math/rand/v2"
	"net/url"
	"os"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/anishathalye/porcupine"
)

const (
	deadline = "?deadline=1s"
	// A history hides a lost write that is overwritten before it is read. This file lists keys that are written once.
	keptFile = "acknowledged.txt"
)

var (
	started   = time.Now()
	completed atomic.Int64
)

// awaitProgress ensures that a history on a slow machine is not empty, and so trivially linearizable.
func awaitProgress() {
	enough := completed.Load() + 50
	retry("the clients' requests", func() outcome {
		if completed.Load() < enough {
			return unknown
		}
		return committed
	})
}

type client struct {
	*agent
	history, number, writes int
	random                  *rand.Rand
	seen                    [keyCount]found
	performed               []transaction
}

func history(number int, sockets []string) map[string]int {
	kept := must(os.OpenFile(keptFile, os.O_APPEND|os.O_CREATE|os.O_WRONLY, 0o600))
	var over atomic.Bool
	var working sync.WaitGroup
	repeat := func(random *rand.Rand, work func()) {
		working.Go(func() {
			for !over.Load() {
				work()
				time.Sleep(time.Duration(random.IntN(100)) * time.Millisecond)
			}
		})
	}
	seeded := func(stream int) *rand.Rand { return rand.New(rand.NewPCG(uint64(number), uint64(stream))) }
	prefix := fmt.Sprintf("kept/%d/", number)
	watcher := watch(sockets, prefix)
	repeat(seeded(-1), watcher.follow)
	for i := range 3 {
		at, random := dial(sockets[(number+i)%len(sockets)]), seeded(-2-i)
		repeat(random, func() { countUnderLock(at, random) })
	}
	var agents []*agent
	for _, socket := range sockets {
		agents = append(agents, dial(socket))
	}
	// A client waits for its response, so its read at a paused agent predates the writes that the agent misses.
	// These reads wait for nobody, and are there when a deposed leader resumes.
	probe := func(key string) {
		for _, at := range agents {
			working.Go(func() { checkFresh(at, key) })
		}
	}
	clients := make([]client, 2*len(sockets))
	for i := range clients {
		c := &clients[i]
		*c = client{agent: dial(sockets[i/2]), history: number, number: i, random: seeded(i)}
		repeat(c.random, func() { c.act(kept, probe) })
	}
	awaitProgress()
	fmt.Println()
	var saved backup
	input := bufio.NewScanner(os.Stdin)
	restore := saved.awaitEnd(input)
	awaitProgress()
	over.Store(true)
	working.Wait()
	last := &clients[0]
	retry("the last read", func() outcome {
		last = &clients[(last.number+1)%len(clients)]
		return last.run(read(last.random.Perm(keyCount))...)
	})
	var all []transaction
	for _, c := range clients {
		all = append(all, c.performed...)
	}
	checkKept(last.agent, prefix)
	watched := watcher.finish()
	if restore {
		all = append(all, saved.awaitRestore(input, last))
	}
	slices.SortFunc(all, func(a, b transaction) int { return cmp.Compare(a.begin, b.begin) })
	counts := verify(number, all)
	counts["watched"] = watched
	counts["under a lock"], counts["fenced off"] = int(sections.Load()), int(fencedOff.Load())
	return counts
}

func verify(number int, all []transaction) map[string]int {
	if verdict := check(all, time.Minute); verdict != porcupine.Ok {
		page := fmt.Sprintf("history-%d.html", number)
		_, search := porcupine.CheckOperationsVerbose(model, operations(all), 10*time.Second)
		porcupine.VisualizePath(model, search, page)
		log.Fatalf("Porcupine reports %s: see %s", verdict, page)
	}
	counts := map[string]int{"linearizable": 1}
	for _, t := range all {
		counts[string(t.outcome)]++
	}
	if wrong := withStaleRead(all); wrong != nil {
		counts["falsified: "+string(check(wrong, 5*time.Second))]++
	}
	return counts
}

func read(keys []int) (steps []step) {
	for _, key := range keys {
		steps = append(steps, step{op: "get", key: key})
	}
	return steps
}

func (c *client) fresh() string {
	c.writes++
	return fmt.Sprintf("%d.%d", c.number, c.writes)
}

func (c *client) act(kept io.Writer, probe func(key string)) {
	keys := c.random.Perm(keyCount)
	get := step{op: "get", key: keys[0]}
	put := func(i int) step { return step{"put", keys[i], c.fresh()} }
	switch n := c.random.IntN(20); {
	case n < 6:
		c.run(get)
	case n < 10:
		c.run(put(0))
	case n < 11:
		c.run(step{op: "delete", key: keys[0]})
	case n < 12:
		c.run(read(keys[:3])...)
	case n < 13:
		c.run(put(0), put(1), put(2))
	case n < 16:
		c.run(get)
		steps := []step{{"expect", keys[0], c.seen[keys[0]].Value}, put(0), put(1)}
		c.run(steps[:3-n%2]...)
	default:
		key := fmt.Sprintf("kept/%d/%s", c.history, c.fresh())
		if _, result := c.ledger("PUT", "/"+key+deadline, key, ""); result == committed {
			must(fmt.Fprintln(kept, key))
			probe(key)
		}
	}
}

func (c *client) run(steps ...step) outcome {
	begin := int64(time.Since(started))
	reply, result := c.send(steps)
	end := int64(time.Since(started))
	if result == committed {
		completed.Add(1)
	}
	if reply.Results == nil {
		reply.Results = []found{reply.found}
	}
	for i, s := range steps {
		if s.op == "get" && result == committed {
			steps[i].value, c.seen[s.key] = reply.Results[i].Value, reply.Results[i]
		}
	}
	c.performed = append(c.performed, transaction{c.number, steps, result, begin, end})
	return result
}

// send uses the route that a user would. An expectation is sent as the version at which its value was read.
func (c *client) send(steps []step) (document, outcome) {
	name := func(s step) string { return fmt.Sprintf("history/%d/%d", c.history, s.key) }
	first := steps[0]
	switch path := "/" + name(first) + deadline; len(steps) {
	case 1:
		return c.ledger(strings.ToUpper(first.op), path, first.value, "")
	case 2:
		return c.ledger("PUT", path, steps[1].value, fmt.Sprintf(`"%d"`, c.seen[first.key].Version))
	}
	var documents []map[string]any
	for _, s := range steps {
		document := map[string]any{"op": s.op, "key": name(s)}
		switch s.op {
		case "put":
			document["value"] = s.value
		case "expect":
			document["version"] = c.seen[s.key].Version
		}
		documents = append(documents, document)
	}
	return c.ledger("POST", deadline, string(must(json.Marshal(map[string]any{"steps": documents}))), "")
}

func list(at *agent, prefix string) map[string]string {
	held := map[string]string{}
	for after, more := "", true; more; {
		var page document
		retry("the list of keys", func() (result outcome) {
			page, result = at.ledger("GET", "?limit=1000&prefix="+prefix+"&after="+url.QueryEscape(after), "", "")
			return result
		})
		for _, key := range page.Keys {
			held[key.Key] = key.Value
		}
		after, more = page.Next, page.Next != ""
	}
	return held
}

// checkFresh reads a key whose only write has been acknowledged.
func checkFresh(at *agent, key string) {
	if reply, result := at.ledger("GET", "/"+key+deadline, "", ""); result == committed && reply.Value != key {
		log.Fatal("a read is stale: ", key)
	}
}

func checkKept(at *agent, prefix string) map[string]int {
	held := list(at, prefix)
	for _, key := range strings.Fields(string(must(os.ReadFile(keptFile)))) {
		if strings.HasPrefix(key, prefix) && held[key] != key {
			log.Fatal("an acknowledged write is lost: ", key)
		}
	}
	return map[string]int{"kept": strings.Count(string(must(os.ReadFile(keptFile))), prefix)}
}
