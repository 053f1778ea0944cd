package main

import (
	"fmt"
	"log"
	"math/rand/v2"
	"strconv"
	"sync/atomic"
	"time"
)

var sections, fencedOff atomic.Int64

// countUnderLock reads a counter and writes it back, with nothing but a lock against other writers. The same transaction
// adds to a second counter, so the two differ as soon as two holders overlap.
func countUnderLock(at *agent, dice *rand.Rand) {
	opened, how := at.request("POST", "/v1/sessions"+deadline+"&ttl=1s", "", "")
	if how != committed {
		return
	}
	defer at.request("DELETE", "/v1/sessions/"+opened.Session+deadline, "", "")
	permit, how := at.request("PUT", "/v1/locks/counter"+deadline+"&wait=500ms&session="+opened.Session, "", "")
	if how != committed {
		return
	}
	before, how := at.ask("GET", "/locked/counter"+deadline, "", "")
	if how != committed {
		return
	}
	var count, lastToken int64
	fmt.Sscan(before.Value, &count, &lastToken)
	if dice.IntN(10) == 0 {
		time.Sleep(2 * time.Second) // The session ends meanwhile, and only the token can stop this holder.
	}
	after, how := at.ask("POST", deadline, fmt.Sprintf(`{"steps": [
		{"op": "expect", "key": "counter", "token": %d},
		{"op": "put", "key": "locked/counter", "value": "%d %[1]d"},
		{"op": "add", "key": "locked/sections", "amount": 1}]}`, permit.Token, count+1), "")
	switch how {
	case refused:
		fencedOff.Add(1)
	case committed:
		sections.Add(1)
		if sum := after.Results[2].Value; sum != strconv.FormatInt(count+1, 10) || permit.Token <= lastToken {
			log.Fatalf("two holders of a lock overlap: token %d read %q in section %s", permit.Token, before.Value, sum)
		}
	}
}
