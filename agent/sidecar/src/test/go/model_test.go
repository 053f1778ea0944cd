package main

import (
	"testing"
	"time"

	"github.com/anishathalye/porcupine"
)

func TestCheckAcceptsOnlyLinearizableHistories(t *testing.T) {
	performed := func(result outcome, steps ...step) transaction { return transaction{steps: steps, outcome: result} }
	put := func(key int, value string) step { return step{"put", key, value} }
	saw := func(key int, value string) transaction { return performed(committed, step{"get", key, value}) }
	free := step{"expect", 0, ""}
	for want, histories := range map[porcupine.CheckResult]map[string][]transaction{
		porcupine.Ok: {
			"an open write comes late":         {performed(unknown, put(0, "a")), saw(0, ""), saw(0, "a")},
			"an open write never comes":        {performed(unknown, put(0, "a")), saw(0, "")},
			"an open write causes a rejection": {performed(unknown, put(0, "a")), performed(rejected, free, put(0, "b"))},
		},
		porcupine.Illegal: {
			"a lost write":              {performed(committed, put(0, "a")), saw(0, "")},
			"a stale read":              {performed(committed, put(0, "a")), performed(committed, put(0, "b")), saw(0, "a")},
			"half a transaction":        {performed(unknown, put(0, "a"), put(1, "b")), saw(0, "a"), saw(1, "")},
			"a write applied twice":     {performed(unknown, put(0, "a")), saw(0, "a"), performed(committed, put(0, "b")), saw(0, "a")},
			"a failed write that came":  {performed(failed, put(0, "a")), saw(0, "a")},
			"two winners":               {performed(committed, free, put(0, "a")), performed(committed, free, put(0, "b"))},
			"a rejection without cause": {performed(rejected, free, put(0, "a"))},
		},
	} {
		for name, history := range histories {
			for i := range history {
				history[i].begin, history[i].end = int64(2*i), int64(2*i+1)
			}
			if got := check(history, time.Minute); got != want {
				t.Errorf("%s: %s, want %s", name, got, want)
			}
		}
	}
}
