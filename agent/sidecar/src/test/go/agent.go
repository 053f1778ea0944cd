package main

import (
	"context"
	"encoding/json"
	"errors"
	"io"
	"log"
	"net"
	"net/http"
	"strings"
	"time"
)

// An agent is asked through its Unix socket, so its clients still reach it while its network is cut.
type agent struct{ http http.Client }

type found struct {
	Key, Value string
	Version    int64
}

// An answer has the fields of all documents that are asked for.
type answer struct {
	found
	Committed       bool
	Results, Keys   []found
	Next, Type      string
	Cursor, Session string
	Token           int64
}

func dial(socket string) *agent {
	connect := func(context.Context, string, string) (net.Conn, error) { return net.Dial("unix", socket) }
	return &agent{http.Client{Timeout: 10 * time.Second, Transport: &http.Transport{DialContext: connect}}}
}

func (a *agent) ask(method, path, body, ifMatch string) (answer, outcome) {
	return a.request(method, "/v1/ledger"+path, body, ifMatch)
}

func (a *agent) request(method, path, body, ifMatch string) (said answer, how outcome) {
	request := must(http.NewRequest(method, "http://localhost"+path, strings.NewReader(body)))
	if ifMatch != "" {
		request.Header.Set("If-Match", ifMatch)
	}
	response, err := a.http.Do(request)
	if cause := new(net.OpError); errors.As(err, &cause) && cause.Op == "dial" {
		return said, failed
	} else if err != nil {
		return said, unknown
	}
	defer response.Body.Close()
	text, err := io.ReadAll(response.Body)
	if err != nil || response.StatusCode != http.StatusNoContent && json.Unmarshal(text, &said) != nil {
		return said, unknown
	}
	switch strings.TrimPrefix(said.Type, "urn:murmur:problem:") {
	case "", "not-found":
		if method == "POST" && said.Results != nil && !said.Committed {
			return said, refused
		}
		return said, committed
	case "precondition", "held", "no-session":
		return said, refused
	case "no-quorum", "contended":
		return said, failed
	case "outcome-unknown":
	default:
		log.Fatalf("%s %s: %s", method, path, text)
	}
	return said, unknown
}

// insist repeats a read after the faults are over.
func insist(what string, read func() outcome) {
	for end := time.Now().Add(3 * time.Minute); read() != committed; time.Sleep(100 * time.Millisecond) {
		if time.Now().After(end) {
			log.Fatal("no answer for three minutes after the faults: ", what)
		}
	}
}
