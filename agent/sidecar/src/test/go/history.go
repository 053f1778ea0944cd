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
	// A history hides a lost write that is overwritten before anybody reads it. This file names keys that are written once.
	keptFile = "acknowledged.txt"
)

var (
	started  = time.Now()
	answered atomic.Int64
)

// awaitProgress keeps a history on a slow machine from being empty, and so from being linearizable for nothing.
func awaitProgress() {
	enough := answered.Load() + 50
	insist("the clients' requests", func() outcome {
		if answered.Load() < enough {
			return unknown
		}
		return committed
	})
}

type client struct {
	*agent
	history, number, writes int
	dice                    *rand.Rand
	seen                    [keyCount]found
	did                     []transaction
}

func history(number int, sockets []string) map[string]int {
	kept := must(os.OpenFile(keptFile, os.O_APPEND|os.O_CREATE|os.O_WRONLY, 0o600))
	var over atomic.Bool
	var working sync.WaitGroup
	repeat := func(dice *rand.Rand, work func()) {
		working.Go(func() {
			for !over.Load() {
				work()
				time.Sleep(time.Duration(dice.IntN(100)) * time.Millisecond)
			}
		})
	}
	seeded := func(stream int) *rand.Rand { return rand.New(rand.NewPCG(uint64(number), uint64(stream))) }
	prefix := fmt.Sprintf("kept/%d/", number)
	watcher := watch(sockets, prefix)
	repeat(seeded(-1), watcher.follow)
	for i := range 3 {
		at, dice := dial(sockets[(number+i)%len(sockets)]), seeded(-2-i)
		repeat(dice, func() { countUnderLock(at, dice) })
	}
	clients := make([]client, 2*len(sockets))
	for i := range clients {
		c := &clients[i]
		*c = client{agent: dial(sockets[i/2]), history: number, number: i, dice: seeded(i)}
		repeat(c.dice, func() { c.act(kept) })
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
	insist("the last read", func() outcome {
		last = &clients[(last.number+1)%len(clients)]
		return last.run(read(last.dice.Perm(keyCount))...)
	})
	var all []transaction
	for _, c := range clients {
		all = append(all, c.did...)
	}
	checkKept(last.agent, prefix)
	watched := watcher.finish()
	if restore {
		all = append(all, saved.awaitRestore(input, last))
	}
	slices.SortFunc(all, func(a, b transaction) int { return cmp.Compare(a.begin, b.begin) })
	counts := judge(number, all)
	counts["watched"] = watched
	counts["under a lock"], counts["fenced off"] = int(sections.Load()), int(fencedOff.Load())
	return counts
}

func judge(number int, all []transaction) map[string]int {
	if verdict := check(all, time.Minute); verdict != porcupine.Ok {
		page := fmt.Sprintf("history-%d.html", number)
		_, search := porcupine.CheckOperationsVerbose(model, operations(all), 10*time.Second)
		porcupine.VisualizePath(model, search, page)
		log.Fatalf("Porcupine says %s: see %s", verdict, page)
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

func (c *client) act(kept io.Writer) {
	keys := c.dice.Perm(keyCount)
	get := step{op: "get", key: keys[0]}
	put := func(i int) step { return step{"put", keys[i], c.fresh()} }
	switch n := c.dice.IntN(20); {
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
		if _, how := c.ask("PUT", "/"+key+deadline, key, ""); how == committed {
			must(fmt.Fprintln(kept, key))
		}
	}
}

func (c *client) run(steps ...step) outcome {
	begin := int64(time.Since(started))
	said, how := c.send(steps)
	end := int64(time.Since(started))
	if how == committed {
		answered.Add(1)
	}
	if said.Results == nil {
		said.Results = []found{said.found}
	}
	for i, s := range steps {
		if s.op == "get" && how == committed {
			steps[i].value, c.seen[s.key] = said.Results[i].Value, said.Results[i]
		}
	}
	c.did = append(c.did, transaction{c.number, steps, how, begin, end})
	return how
}

// send takes the route that a user would. An expectation goes out as the version with which its value was read.
func (c *client) send(steps []step) (answer, outcome) {
	name := func(s step) string { return fmt.Sprintf("history/%d/%d", c.history, s.key) }
	first := steps[0]
	switch path := "/" + name(first) + deadline; len(steps) {
	case 1:
		return c.ask(strings.ToUpper(first.op), path, first.value, "")
	case 2:
		return c.ask("PUT", path, steps[1].value, fmt.Sprintf(`"%d"`, c.seen[first.key].Version))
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
	return c.ask("POST", deadline, string(must(json.Marshal(map[string]any{"steps": documents}))), "")
}

func list(at *agent, prefix string) map[string]string {
	held := map[string]string{}
	for after, more := "", true; more; {
		var page answer
		insist("the list of keys", func() (how outcome) {
			page, how = at.ask("GET", "?limit=1000&prefix="+prefix+"&after="+url.QueryEscape(after), "", "")
			return how
		})
		for _, key := range page.Keys {
			held[key.Key] = key.Value
		}
		after, more = page.Next, page.Next != ""
	}
	return held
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
