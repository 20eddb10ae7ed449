package main

import (
	"cmp"
	"fmt"

	"gonum.org/v1/plot/plotter"
)

// The steps of the chat benchmark.
const (
	chatFixed  = "chat-200"
	chatSearch = "chat-search"
	chatLong   = "chat-hour"
)

// chatGroup measures the chat benchmark's cost at a fixed rate, finds its highest rate, and then offers longRate for an
// hour. If longRate is 0, it offers half of the highest rate.
func chatGroup(longRate float64) group {
	return group{section: "chat", shards: shards, chat: true, steps: []step{
		{name: chatFixed, title: "200 a second", args: []string{"chat", "--set", chatSet, "--seed", "4", "--rate", "200", "--warmup", "30s", "--duration", "2m"}},
		{name: chatSearch, title: "highest rate", args: []string{"chat", "--set", chatSet, "--search-from", "300", "--search-p99", "1s", "--duration", "1m"}},
		{
			name: chatLong, title: "fixed rate, 1 h", args: []string{"chat", "--set", chatSet, "--seed", "2", "--duration", "1h", "--interval", "1m"},
			rate: func(b *recordStore) float64 { return cmp.Or(longRate, b.report(chatSearch).Saturation/2) },
		},
	}}
}

// chat holds the report fields that are specific to "quorate bench chat".
type chat struct {
	ServerCores    float64        `json:"server_cores"`
	Saturation     float64        `json:"saturation_per_s"`
	List           latency        `json:"chat_list_ms"`
	ListMissing    uint64         `json:"chat_list_missing"`
	CursorsMissing uint64         `json:"cursors_missing"`
	DiskPerMessage float64        `json:"disk_bytes_per_message"`
	Intervals      []chatInterval `json:"intervals"`
}

type chatInterval struct {
	End       float64 `json:"end_s"`
	Completed float64 `json:"completed_per_s"`
	Delivery  latency `json:"delivery_ms"`
	List      latency `json:"chat_list_ms"`
	RSS       float64 `json:"server_rss_bytes"` // 0 if a node did not respond
	Stored    float64 `json:"state_disk_bytes"`
	Debt      float64 `json:"compaction_debt_bytes"`
}

func chatHeads() []string {
	return []string{"", "messages/s", "delivery p50 ms", "p99 ms", "chat list p99 ms", "server cores", "CPU µs", "memory MB", "disk kB", "failed", "missing"}
}

// losses counts a chat run's failed or unsent requests, and its missing deliveries.
func (r *report) losses() (failed, missing uint64) {
	return r.Failed + r.OverLimit, max(r.Missing, r.ListMissing) + r.CursorsMissing
}

func chatRows(title string, r *report) [][]string {
	failed, missing := r.losses()
	return [][]string{{
		title, number(r.Completed, 0), number(r.Delivery.P50, 1), number(r.Delivery.P99, 1), number(r.List.P99, 0),
		number(r.ServerCores, 2), number(r.ServerCPU, 0), number(r.RSS/1e6, 0), number(r.DiskPerMessage/1e3, 1),
		fmt.Sprint(failed), fmt.Sprint(missing),
	}}
}

// chatHeadline gives the CPU use at the fixed rate, the highest rate, and the marginal cost between the two. It is empty
// unless both were measured.
func (b *recordStore) chatHeadline() string {
	fixed, highest := b.report(chatFixed), b.report(chatSearch)
	if fixed.ServerCores == 0 || highest.Saturation == 0 {
		return ""
	}
	text := fmt.Sprintf("**At %s messages a second, the three nodes use %.2f cores in all. The highest rate is %s a second.**",
		number(fixed.Completed, 0), fixed.ServerCores, number(highest.Completed, 0))
	const leastSpread = 1.5 // between closer rates, the difference in CPU use is mostly noise
	if highest.Completed >= leastSpread*fixed.Completed && highest.ServerCores > fixed.ServerCores {
		text += fmt.Sprintf(" In between, each further message costs %.1f ms of CPU time.",
			1e3*(highest.ServerCores-fixed.ServerCores)/(highest.Completed-fixed.Completed))
	}
	return text
}

// longRun describes the worst minutes of the long run, which its totals hide.
func (b *recordStore) longRun() string {
	all := b.report(chatLong).Intervals
	if len(all) == 0 {
		return ""
	}
	slow, latest, stored := 0, 0.0, 0.0
	for _, one := range all {
		if one.Delivery.P99 > 100 {
			slow++
		}
		latest, stored = max(latest, one.List.Max), max(stored, one.Stored)
	}
	text := fmt.Sprintf("The delivery p99 was above 100 ms in %d of the %d minutes, and the slowest chat list update took %.1f s. A node stored up to %.1f GB.",
		slow, len(all), latest/1e3, stored/nodes/1e9)
	if growth, err := memoryGrowth(all); err == nil {
		text += " " + describeGrowth(growth)
	}
	return text
}

// chatCurves draws the long run by minute.
func (b *recordStore) chatCurves() *curves {
	c := &curves{title: "An hour of chat", x: "minute", lines: []line{{name: "messages/s"}, {name: "delivery p99, ms"}, {name: "compaction debt of all nodes, MB"}}}
	for _, one := range b.report(chatLong).Intervals {
		for i, v := range []float64{one.Completed, one.Delivery.P99, one.Debt / 1e6} {
			c.lines[i].points = append(c.lines[i].points, plotter.XY{X: one.End / 60, Y: max(v, 1)}) // the scale is logarithmic
		}
	}
	return c
}
