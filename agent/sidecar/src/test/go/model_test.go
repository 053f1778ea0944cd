package main

import (
	"testing"
	"time"

	"github.com/anishathalye/porcupine"
)

func TestTheCheckerTellsRightHistoriesFromWrongOnes(t *testing.T) {
	did := func(how outcome, steps ...step) transaction { return transaction{steps: steps, outcome: how} }
	put := func(key int, value string) step { return step{"put", key, value} }
	saw := func(key int, value string) transaction { return did(committed, step{"get", key, value}) }
	free := step{"expect", 0, ""}
	for want, histories := range map[porcupine.CheckResult]map[string][]transaction{
		porcupine.Ok: {
			"an open write comes late":       {did(unknown, put(0, "a")), saw(0, ""), saw(0, "a")},
			"an open write never comes":      {did(unknown, put(0, "a")), saw(0, "")},
			"an open write causes a refusal": {did(unknown, put(0, "a")), did(refused, free, put(0, "b"))},
		},
		porcupine.Illegal: {
			"a lost write":             {did(committed, put(0, "a")), saw(0, "")},
			"a stale read":             {did(committed, put(0, "a")), did(committed, put(0, "b")), saw(0, "a")},
			"half a transaction":       {did(unknown, put(0, "a"), put(1, "b")), saw(0, "a"), saw(1, "")},
			"a write applied twice":    {did(unknown, put(0, "a")), saw(0, "a"), did(committed, put(0, "b")), saw(0, "a")},
			"a failed write that came": {did(failed, put(0, "a")), saw(0, "a")},
			"two winners":              {did(committed, free, put(0, "a")), did(committed, free, put(0, "b"))},
			"a refusal without reason": {did(refused, free, put(0, "a"))},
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
