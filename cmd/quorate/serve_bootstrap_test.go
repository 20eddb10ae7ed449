package main

import (
	"encoding/json"
	"testing"
	"testing/synctest"
	"time"
)

func TestFounderNeedsEverySeed(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		f := &bootstrapper{seeds: []string{"a", "b", "c"}, lastRequest: map[string]time.Time{}}
		for i, step := range []struct {
			after        time.Duration
			from, first  string
			lost, founds bool
		}{
			{from: "b", first: "a"},
			{from: "b", first: "a"},
			{from: "d", first: "a"},
			{from: "c", first: "c"},
			{from: "c", first: "a", lost: true},
			{from: "c", first: "a", after: seedRequestTTL},
			{from: "b", first: "a", founds: true},
		} {
			time.Sleep(step.after)
			r := seedRequest{FirstSeed: step.first}
			r.Node.Peer, r.Lost = step.from, step.lost
			request, _ := json.Marshal(r)
			f.handle(t.Context(), "", request)
			if reason := f.waitReason(); (reason == "") != step.founds {
				t.Errorf("step %d, %+v: the obstacle is %q", i, step, reason)
			}
		}
	})
}
