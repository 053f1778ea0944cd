package main

import (
	"bufio"
	"fmt"
	"log"
	"os"
	"slices"
	"time"
)

// A backup is a read of all keys at some instant while its command ran. Its result becomes visible when it is restored.
type backup struct {
	begin, end int64
	kept       []byte // the keys that were acknowledged before it started
}

// awaitEnd acknowledges the lines "backup" and "saved", which surround the command. It returns true at the line
// "restore", and false at the end of the input.
func (b *backup) awaitEnd(input *bufio.Scanner) bool {
	for input.Scan() {
		switch input.Text() {
		case "backup":
			b.kept = must(os.ReadFile(keptFile))
			b.begin = int64(time.Since(started))
		case "saved":
			b.end = int64(time.Since(started))
		case "restore":
			return true
		}
		fmt.Println()
	}
	return false
}

// awaitRestore lets the restore run while no client works. It returns the restored keys as the read of the backup.
func (b *backup) awaitRestore(input *bufio.Scanner, c *client) transaction {
	before, token := c.seen, freshToken(c.agent)
	fmt.Println()
	input.Scan()
	retry("the restored keys", func() outcome { return c.run(read(c.random.Perm(keyCount))...) })
	for key, restored := range c.seen {
		if restored.Version != 0 && restored.Version <= before[key].Version {
			log.Fatalf("a restore has not raised the version: %v after %v", restored, before[key])
		}
	}
	if next := freshToken(c.agent); next <= token {
		log.Fatalf("a restore has not raised the token: %d after %d", next, token)
	}
	if err := os.WriteFile(keptFile, b.kept, 0o600); err != nil {
		log.Fatal(err)
	}
	checkKept(c.agent, "kept/")
	return transaction{c.number, slices.Clone(c.performed[len(c.performed)-1].steps), committed, b.begin, b.end}
}

func freshToken(at *agent) int64 {
	var permit document
	retry("a token", func() outcome {
		opened, result := at.request("POST", "/v1/sessions?ttl=5s", "", "")
		if result == committed {
			permit, result = at.request("PUT", "/v1/locks/token?session="+opened.Session, "", "")
			at.request("DELETE", "/v1/sessions/"+opened.Session, "", "")
		}
		return result
	})
	return permit.Token
}
