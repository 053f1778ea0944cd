package main

import (
	"bufio"
	"context"
	"encoding/json"
	"log"
	"maps"
	"net/http"
	"strings"
	"time"
)

// A watcher follows keys that are written once, and resumes at another agent every second.
type watcher struct {
	agents         []*agent
	turn           int
	prefix, cursor string
	received       map[string]string
}

func watch(sockets []string, prefix string) *watcher {
	w := &watcher{prefix: prefix, received: map[string]string{}}
	for _, socket := range sockets {
		w.agents = append(w.agents, dial(socket))
	}
	retry("the first cursor", func() outcome {
		page, result := w.agents[0].ledger("GET", "?prefix="+prefix, "", "")
		w.cursor = page.Cursor
		return result
	})
	return w
}

func (w *watcher) follow() {
	second, cancel := context.WithTimeout(context.Background(), time.Second)
	defer cancel()
	w.turn++
	url := "http://localhost/v1/ledger-watch?prefix=" + w.prefix + "&since=" + w.cursor
	response, err := w.agents[w.turn%len(w.agents)].http.Do(must(http.NewRequestWithContext(second, "GET", url, nil)))
	if err != nil {
		return
	}
	defer response.Body.Close()
	event := map[string]string{}
	for lines := bufio.NewScanner(response.Body); lines.Scan(); {
		if field, text, _ := strings.Cut(lines.Text(), ":"); lines.Text() != "" {
			event[field] = strings.TrimSpace(text)
		} else if event["event"] == "change" {
			w.record(event["id"], event["data"])
			clear(event)
		} else if event["event"] == "progress" || event["event"] == "unavailable" {
			w.cursor = event["id"]
			clear(event)
		}
	}
}

func (w *watcher) record(cursor, data string) {
	var change found
	if json.Unmarshal([]byte(data), &change) != nil || w.received[change.Key] != "" {
		log.Fatal("a watch delivered a duplicate or malformed change: ", data)
	}
	w.cursor, w.received[change.Key] = cursor, change.Value
}

// finish waits until the watch has delivered exactly the keys that the ledger contains.
func (w *watcher) finish() int {
	retry("the watch's last changes", func() outcome {
		if maps.Equal(w.received, list(w.agents[0], w.prefix)) {
			return committed
		}
		w.follow()
		return unknown
	})
	return len(w.received)
}
