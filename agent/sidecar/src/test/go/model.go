package main

import (
	"fmt"
	"math"
	"slices"
	"time"

	"github.com/anishathalye/porcupine"
)

// All keys form one object, so a partly visible transaction has no linearization.
const keyCount = 6

// A missing key is empty. No value is written twice.
type state [keyCount]string

// A step is a get with what it read, or a put, delete or expect with its argument.
type step struct {
	op    string
	key   int
	value string
}

type outcome string

const (
	committed outcome = "committed"
	rejected  outcome = "rejected" // an expectation did not hold
	unknown   outcome = "unknown"  // it takes effect at any later time, or never
	failed    outcome = "failed"   // it must have no effect
)

type transaction struct {
	client     int
	steps      []step
	outcome    outcome
	begin, end int64
}

func (t transaction) apply(before state) (legal bool, after state) {
	after = before
	for _, s := range t.steps {
		switch {
		case s.op == "put" || s.op == "delete":
			after[s.key] = s.value
		case s.op == "expect" && after[s.key] != s.value:
			return t.outcome != committed, before
		case s.op == "get" && t.outcome == committed && after[s.key] != s.value:
			return false, before
		}
	}
	return t.outcome != rejected, after
}

func (t transaction) has(op string) bool {
	return slices.ContainsFunc(t.steps, func(s step) bool { return s.op == op })
}

var model = porcupine.Model{
	Init:              func() any { return state{} },
	Step:              func(before, t, _ any) (bool, any) { return t.(transaction).apply(before.(state)) },
	DescribeOperation: func(t, _ any) string { return fmt.Sprint(t.(transaction).steps, t.(transaction).outcome) },
}

func operations(history []transaction) (all []porcupine.Operation) {
	for _, t := range history {
		if t.outcome == failed || t.outcome == unknown && !t.has("put") && !t.has("delete") {
			continue
		}
		if t.outcome == unknown {
			t.end = math.MaxInt64 / 2
		}
		all = append(all, porcupine.Operation{ClientId: t.client, Input: t, Call: t.begin, Return: t.end})
	}
	return all
}

// Each write with an unknown outcome doubles the search, so the first attempt assumes that unread ones never happened.
func check(history []transaction, timeout time.Duration) porcupine.CheckResult {
	read := map[string]bool{}
	for _, t := range history {
		for _, s := range t.steps {
			read[s.value] = read[s.value] || s.op == "get"
		}
	}
	likely := slices.DeleteFunc(slices.Clone(history), func(t transaction) bool {
		return t.outcome == unknown && !slices.ContainsFunc(t.steps, func(s step) bool { return s.op != "expect" && read[s.value] })
	})
	if porcupine.CheckOperationsTimeout(model, operations(likely), timeout) == porcupine.Ok {
		return porcupine.Ok
	}
	return porcupine.CheckOperationsTimeout(model, operations(history), timeout)
}

// withStaleRead returns a copy in which one read shows a value that had been overwritten before the read began.
// It returns nil if the history has no such read.
func withStaleRead(history []transaction) []transaction {
	wrong := slices.Clone(history)
	var writes [keyCount][]transaction // one after the other
	for i, t := range wrong {
		s := t.steps[0]
		earlier := writes[s.key]
		if t.outcome != committed || len(earlier) > 0 && t.begin <= earlier[len(earlier)-1].end {
			continue
		}
		if s.op == "put" {
			writes[s.key] = append(earlier, t)
		} else if s.op == "get" && len(earlier) > 1 {
			wrong[i].steps = []step{{"get", s.key, earlier[len(earlier)-2].steps[0].value}}
			return wrong
		}
	}
	return nil
}
