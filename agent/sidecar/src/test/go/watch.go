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

// A watcher follows keys that are written once, and goes on at another agent every second.
type watcher struct {
	agents         []*agent
	turn           int
	prefix, cursor string
	told           map[string]string
}

func watch(sockets []string, prefix string) *watcher {
	w := &watcher{prefix: prefix, told: map[string]string{}}
	for _, socket := range sockets {
		w.agents = append(w.agents, dial(socket))
	}
	insist("the first cursor", func() outcome {
		page, how := w.agents[0].ask("GET", "?prefix="+prefix, "", "")
		w.cursor = page.Cursor
		return how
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
			w.take(event["id"], event["data"])
			clear(event)
		} else if event["event"] == "progress" || event["event"] == "unavailable" {
			w.cursor = event["id"]
			clear(event)
		}
	}
}

func (w *watcher) take(cursor, data string) {
	var change found
	if json.Unmarshal([]byte(data), &change) != nil || w.told[change.Key] != "" {
		log.Fatal("a watch has told a change twice, or in part: ", data)
	}
	w.cursor, w.told[change.Key] = cursor, change.Value
}

// finish waits until the watch has told exactly the keys that the ledger holds.
func (w *watcher) finish() int {
	insist("the watch's last changes", func() outcome {
		if maps.Equal(w.told, list(w.agents[0], w.prefix)) {
			return committed
		}
		w.follow()
		return unknown
	})
	return len(w.told)
}
