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

// An agent is called through its Unix socket, so its clients can reach it during a partition.
type agent struct{ http http.Client }

type found struct {
	Key, Value string
	Version    int64
}

// A document has the fields of every response that the clients read.
type document struct {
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

func (a *agent) ledger(method, path, body, ifMatch string) (document, outcome) {
	return a.request(method, "/v1/ledger"+path, body, ifMatch)
}

func (a *agent) request(method, path, body, ifMatch string) (reply document, result outcome) {
	request := must(http.NewRequest(method, "http://localhost"+path, strings.NewReader(body)))
	if ifMatch != "" {
		request.Header.Set("If-Match", ifMatch)
	}
	response, err := a.http.Do(request)
	if cause := new(net.OpError); errors.As(err, &cause) && cause.Op == "dial" {
		return reply, failed
	} else if err != nil {
		return reply, unknown
	}
	defer response.Body.Close()
	text, err := io.ReadAll(response.Body)
	if err != nil || response.StatusCode != http.StatusNoContent && json.Unmarshal(text, &reply) != nil {
		return reply, unknown
	}
	switch strings.TrimPrefix(reply.Type, "urn:murmur:problem:") {
	case "", "not-found":
		if method == "POST" && reply.Results != nil && !reply.Committed {
			return reply, rejected
		}
		return reply, committed
	case "precondition", "held", "no-session":
		return reply, rejected
	case "no-quorum", "contended":
		return reply, failed
	case "outcome-unknown":
	default:
		log.Fatalf("%s %s: %s", method, path, text)
	}
	return reply, unknown
}

// retry repeats a read until it succeeds, for up to three minutes.
func retry(what string, read func() outcome) {
	for end := time.Now().Add(3 * time.Minute); read() != committed; time.Sleep(100 * time.Millisecond) {
		if time.Now().After(end) {
			log.Fatal("no response for three minutes after the faults: ", what)
		}
	}
}
