package main

import (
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
}

// group is steps on one cluster.
type group struct {
	section string // of the document
	shards  int    // of a new cluster; 0: each step starts nodes of its own
	push    bool   // its app has a push service
	chat    bool   // it may use the cluster of -chat-profile
	steps   []step
}

// shards is what a new cluster has: one a node.
const shards = nodes

// suite is all that docs/performance.md tells of Quorate by itself. d is how long
// most steps measure.
func suite(d time.Duration) []group {
	return slices.Concat([]group{
		chatGroup(),
		{section: "cold", shards: shards, steps: cold(d)},
		{section: "rates", shards: shards, steps: rates(d)},
		{section: "overload", shards: shards, steps: overload(d)},
	}, transportGroups(d), []group{
		{section: "sizes", shards: shards, steps: sizes(d)},
		{section: "cost", steps: []step{cost(d)}},
		{section: "fanout", shards: shards, steps: fanouts(d)},
		{section: "dialect", shards: shards, steps: dialects(d)},
		{section: "dialectfanout", shards: shards, steps: dialectFanouts(d)},
		{section: "history", shards: shards, steps: []step{history(d, 5000)}},
		withShards(d, shards), withShards(d, 10*shards),
		{section: "login", shards: shards, steps: []step{{name: "login", args: []string{"login"}}}},
		{section: "failover", steps: []step{{name: "failover", args: []string{"failover", "--shards", fmt.Sprint(shards), "--conversations", "10000", "--rate", "1000"}}}},
	}, pushGroups(d))
}

// The rows of the section "cold".
const (
	fewConversations  = "64 conversations"
	manyConversations = "1,000,000 conversations"
)

// cold is the same sends to few conversations and to a million. Creating those takes minutes, so they have one round.
func cold(d time.Duration) []step {
	sends := func(name, title, conversations string, d time.Duration) step {
		return step{name: name, title: title, args: []string{
			"ingest", "--connections", "64", "--conversations", conversations, "--in-flight", "512", "--duration", d.String(),
		}}
	}
	few := func(round int) step { return sends(fmt.Sprint("cold-64-", round), fewConversations, "64", d) }
	return []step{few(1), few(2), sends("cold-million", manyConversations, "1000000", 6*d), few(3)}
}

// cost compares a small world with a large one, on clusters of its own.
func cost(d time.Duration) step {
	return step{name: "cost", args: []string{
		"cost", "--shards", fmt.Sprint(shards), "--rate", "1000", "--warmup", "1s", "--duration", (d / 3).Round(time.Second).String(),
	}}
}

// history reads pages of conversations that are so long.
func history(d time.Duration, messages int) step {
	return step{name: fmt.Sprint("history-", messages), title: number(float64(messages), 0), args: []string{
		"history", "--conversations", "100", "--messages", fmt.Sprint(messages), "--in-flight", "16", "--duration", (d / 2).String(),
	}}
}

// withShards is the same sends on a cluster of so many shards.
func withShards(d time.Duration, n int) group {
	g := group{section: "shards", shards: n}
	for _, inFlight := range []int{64, 512} {
		g.steps = append(g.steps, step{
			name: fmt.Sprintf("shards-%d-%d", n, inFlight), title: fmt.Sprintf("%d shards, %d in flight", n, inFlight),
			args: []string{"ingest", "--conversations", "1000", "--in-flight", fmt.Sprint(inFlight), "--duration", d.String()},
		})
	}
	return g
}

// full is the step that finds how much is taken, with many messages in flight.
const full = "ingest-full"

// rates measure latency at shares of the highest rate.
func rates(d time.Duration) []step {
	all := []step{
		{name: full, title: "512 in flight", args: []string{"ingest", "--conversations", "1000", "--in-flight", "512", "--duration", d.String()}},
		{name: "ingest-200", title: "200 a second", args: []string{"ingest", "--rate", "200", "--duration", d.String()}},
	}
	for _, percent := range []int{10, 25, 50, 75, 90} {
		title := fmt.Sprintf("%d %% of the first row", percent)
		all = append(all, step{
			name: fmt.Sprintf("ingest-%d-percent", percent), title: title, args: []string{"ingest", "--conversations", "1000", "--duration", d.String()},
			rate: func(b *book) float64 { return b.report(full).Completed * float64(percent) / 100 },
		})
	}
	return all
}

// overload alternates the most that 400 connections get through with ten times as much.
func overload(d time.Duration) (all []step) {
	for round := range rounds {
		peak := fmt.Sprint("overload-peak-", round+1)
		args := []string{"ingest", "--conversations", "1000", "--connections", "400", "--duration", d.String()}
		all = append(all, step{name: peak, title: "2,000 in flight", args: slices.Concat(args, []string{"--in-flight", "2000"})}, step{
			name: fmt.Sprint("overload-tenfold-", round+1), title: "10 times that rate", args: slices.Concat(args, []string{"--limit", "25000"}),
			rate: func(b *book) float64 { return 10 * b.report(peak).Completed },
		})
	}
	return all
}

// sizes are bodies of several sizes.
func sizes(d time.Duration) (all []step) {
	for _, bytes := range []int{256, 1024, 4096} {
		all = append(all, step{name: fmt.Sprintf("size-%d-ws", bytes), title: number(float64(bytes), 0) + " B", args: []string{
			"ingest", "--in-flight", "512", "--body", fmt.Sprint(bytes), "--transport", "ws", "--duration", d.String(),
		}})
	}
	return all
}

// fanouts are groups of several sizes, whose online members are each told of
// every message.
func fanouts(d time.Duration) []step {
	var all []step
	for _, g := range []struct{ groups, members, online, inFlight string }{
		{"250", "2", "1", "256"},
		{"50", "10", "1", "128"},
		{"5", "100", "1", "64"},
		{"1", "1000", "0.5", "16"},
		{"1", "10000", "0.05", "16"},
	} {
		all = append(all, step{name: "fanout-" + g.members, args: []string{
			"fanout", "--groups", g.groups, "--members", g.members, "--online", g.online, "--in-flight", g.inFlight, "--transport", "ws", "--duration", d.String(),
		}})
	}
	return all
}

// dialects are the same sends through both dialects.
func dialects(d time.Duration) []step {
	var all []step
	for _, inFlight := range []int{64, 512} {
		for _, dialect := range []string{"native", "leanmessage"} {
			all = append(all, step{
				name: fmt.Sprintf("dialect-%s-%d", dialect, inFlight), title: fmt.Sprintf("%s, %d in flight", dialect, inFlight), args: []string{
					"ingest", "--dialect", dialect, "--conversations", "512", "--in-flight", fmt.Sprint(inFlight), "--transport", "ws", "--duration", d.String(),
				},
			})
		}
	}
	return all
}

// dialectFanouts are the same messages told to members who speak one of them: as
// many as can be, and as many for both.
func dialectFanouts(d time.Duration) []step {
	var all []step
	for _, load := range []struct{ name, title, flag, value string }{
		{"", ", 16 in flight", "--in-flight", "16"}, {"-rate", ", 500 messages a second", "--rate", "500"},
	} {
		for _, dialect := range []string{"native", "leanmessage"} {
			all = append(all, step{name: "dialect-fanout-" + dialect + load.name, title: dialect + load.title, args: []string{
				"fanout", "--dialect", dialect, "--members", "400", "--online", "1", load.flag, load.value, "--transport", "ws", "--duration", d.String(),
			}})
		}
	}
	return all
}
