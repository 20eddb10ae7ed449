package main

import (
	"fmt"
	"testing"
)

func TestReportFailsOnRegressions(t *testing.T) {
	of := func(u usage) *results { return &results{reconnects: []reconnectCost{{"edge", u}}} }
	for now, want := range map[usage]string{
		{CPU: 2, Queries: 4}:                 "<nil>",
		{CPU: 2.7, Queries: 5, Entries: 0.1}: "<nil>",
		{CPU: 3.1, Queries: 4}:               "edge: more CPU time than at abc",
		{CPU: 1, Queries: 6, Entries: 1}:     "edge: more queries, Raft entries than at abc",
	} {
		_, err := report(&options{baseline: "bin/baseline-abc"}, of(usage{CPU: 2, Queries: 4}), of(now))
		if fmt.Sprint(err) != want {
			t.Errorf("%+v: %v, want %s", now, err, want)
		}
	}
}
