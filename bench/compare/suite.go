package main

import (
	"context"
	"fmt"
	"slices"
	"time"
)

// step is one measurement with "quorate bench".
type step struct {
	name  string // of its file, and how the document finds it
	title string // of its row; of several steps with one title, the row shows the median by throughput
	lossy bool   // it runs bench/lossy instead
	args  []string
	rate  func(*book) float64 // where --rate follows from what was measured before; nil: it does not

	compare func(*suiteRun, context.Context) (any, error) // runs a comparison instead; args are then those of this program
}

// group is steps on one cluster.
type group struct {
	section string // of the document
	shards  int    // of a new cluster; 0: each step starts nodes of its own
	push    bool   // its app has a push service
	chat    bool   // it uses the cluster that has the chat's data
	steps   []step
}

// shards is what a new cluster has: one a node.
const shards = nodes

// The steps that compare Quorate with other systems.
const (
	ejabberdStep = "ejabberd"
	natsFew      = "nats"
	natsMany     = "nats-many"
)

// suite is all that docs/performance.md shows, the short steps first. d is how long most steps measure.
func suite(d time.Duration, chatRate float64) []group {
	return slices.Concat([]group{
		{section: "sends", shards: shards, steps: rates(d)},
		{section: "sends", shards: shards, steps: dialects(d)},
		{section: "sends", shards: shards, steps: overload(d)},
	}, transportGroups(d), pushGroups(d), []group{
		{section: "fanout", shards: shards, steps: fanouts(d)},
		{section: "failover", steps: []step{{name: "failover", args: []string{"failover", "--shards", fmt.Sprint(shards), "--conversations", "10000", "--rate", "1000"}}}},
		{steps: []step{{name: natsFew, args: []string{"nats"}, compare: (*suiteRun).natsFew}}},
		{steps: []step{{name: natsMany, args: []string{"nats", "-connections", "64", "-conversations", "50000", "-records", "0", "-turns", "2"}, compare: (*suiteRun).natsMany}}},
		{steps: []step{{name: ejabberdStep, args: []string{"chat"}, compare: (*suiteRun).ejabberd}}},
		chatGroup(chatRate),
	})
}

// full is the step that finds how much is taken, with many messages in flight.
const full = "ingest-full"

// rates measure latency at the highest rate, at half of it, and on a nearly idle cluster.
func rates(d time.Duration) []step {
	return []step{
		{name: full, title: "512 in flight", args: []string{"ingest", "--conversations", "1000", "--in-flight", "512", "--duration", d.String()}},
		{name: "ingest-200", title: "200 a second", args: []string{"ingest", "--rate", "200", "--duration", d.String()}},
		{
			name: "ingest-50-percent", title: "half of the first row", args: []string{"ingest", "--conversations", "1000", "--duration", d.String()},
			rate: func(b *book) float64 { return b.report(full).Completed / 2 },
		},
	}
}

// overload alternates the most that 400 connections get through with ten times as much.
func overload(d time.Duration) (all []step) {
	for round := range rounds {
		peak := fmt.Sprint("overload-peak-", round+1)
		args := []string{"ingest", "--conversations", "1000", "--connections", "400", "--duration", d.String()}
		all = append(all, step{name: peak, title: "2,000 in flight", args: slices.Concat(args, []string{"--in-flight", "2000"})}, step{
			name: fmt.Sprint("overload-tenfold-", round+1), title: "overload: 10 times that rate", args: slices.Concat(args, []string{"--limit", "25000"}),
			rate: func(b *book) float64 { return 10 * b.report(peak).Completed },
		})
	}
	return all
}

// fanouts are groups of several sizes, whose online members are each told of
// every message.
func fanouts(d time.Duration) []step {
	var all []step
	for _, g := range []struct{ groups, members, online, inFlight string }{
		{"250", "2", "1", "256"},
		{"5", "100", "1", "64"},
		{"1", "10000", "0.05", "16"},
	} {
		all = append(all, step{name: "fanout-" + g.members, args: []string{
			"fanout", "--groups", g.groups, "--members", g.members, "--online", g.online, "--in-flight", g.inFlight, "--transport", "ws", "--duration", d.String(),
		}})
	}
	return all
}

// dialects are the same sends through both dialects.
func dialects(d time.Duration) (all []step) {
	for _, dialect := range [][2]string{{"native", "native"}, {"leanmessage", "LeanMessage"}} {
		all = append(all, step{name: "dialect-" + dialect[0] + "-64", title: "64 in flight, " + dialect[1] + " protocol", args: []string{
			"ingest", "--dialect", dialect[0], "--conversations", "512", "--in-flight", "64", "--transport", "ws", "--duration", d.String(),
		}})
	}
	return all
}
