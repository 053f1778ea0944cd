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

// countUnderLock reads a counter and writes it back, protected only by a lock. The same transaction
// adds to a second counter, so the two differ as soon as two holders overlap.
func countUnderLock(at *agent, random *rand.Rand) {
	opened, result := at.request("POST", "/v1/sessions"+deadline+"&ttl=1s", "", "")
	if result != committed {
		return
	}
	defer at.request("DELETE", "/v1/sessions/"+opened.Session+deadline, "", "")
	permit, result := at.request("PUT", "/v1/locks/counter"+deadline+"&wait=500ms&session="+opened.Session, "", "")
	if result != committed {
		return
	}
	before, result := at.ledger("GET", "/locked/counter"+deadline, "", "")
	if result != committed {
		return
	}
	var count, lastToken int64
	fmt.Sscan(before.Value, &count, &lastToken)
	if random.IntN(10) == 0 {
		time.Sleep(2 * time.Second) // The session expires meanwhile, so only the token can stop this holder.
	}
	after, result := at.ledger("POST", deadline, fmt.Sprintf(`{"steps": [
		{"op": "expect", "key": "counter", "token": %d},
		{"op": "put", "key": "locked/counter", "value": "%d %[1]d"},
		{"op": "add", "key": "locked/sections", "amount": 1}]}`, permit.Token, count+1), "")
	switch result {
	case rejected:
		fencedOff.Add(1)
	case committed:
		sections.Add(1)
		if sum := after.Results[2].Value; sum != strconv.FormatInt(count+1, 10) || permit.Token <= lastToken {
			log.Fatalf("two holders of a lock overlap: token %d read %q in section %s", permit.Token, before.Value, sum)
		}
	}
}
