package main

import (
	"fmt"

	"gonum.org/v1/plot/plotter"
)

// The steps of the chat.
const (
	chatSearch = "chat-search"
	chatLong   = "chat-30m"
)

// chatGroup finds the highest rate of the chat, and then holds it for 30 minutes.
func chatGroup() group {
	return group{section: "chat", shards: shards, chat: true, steps: []step{
		{name: chatSearch, title: "highest rate, 30 s", args: []string{"chat", "--set", "big", "--search-from", "200"}},
		{
			name: chatLong, title: "the same rate, 30 min", args: []string{"chat", "--set", "big", "--seed", "2", "--duration", "30m", "--interval", "1m"},
			rate: func(b *book) float64 { return b.report(chatSearch).Saturation },
		},
	}}
}

// chat is what the bench of a chat has more.
type chat struct {
	Saturation     float64        `json:"saturation_per_s"`
	List           latency        `json:"chat_list_ms"`
	DiskPerMessage float64        `json:"disk_bytes_per_message"`
	Intervals      []chatInterval `json:"intervals"`
}

type chatInterval struct {
	End       float64 `json:"end_s"`
	Completed float64 `json:"completed_per_s"`
	Delivery  latency `json:"delivery_ms"`
	ServerCPU float64 `json:"server_cpu_us_per_message"`
	Debt      float64 `json:"compaction_debt_bytes"`
}

func chatHeads() []string {
	return []string{"", "messages/s", "delivery p50 ms", "p99 ms", "chat list p99 ms", "server CPU µs", "memory MB", "disk kB", "failed", "missing"}
}

func chatRows(title string, r *report) [][]string {
	return [][]string{{
		title, number(r.Completed, 0), number(r.Delivery.P50, 1), number(r.Delivery.P99, 1), number(r.List.P99, 0),
		number(r.ServerCPU, 0), number(r.RSS/1e6, 0), number(r.DiskPerMessage/1e3, 1), fmt.Sprint(r.Failed + r.OverLimit), fmt.Sprint(r.Missing),
	}}
}

// steady compares the last minute of the long run with its second.
func (b *book) steady() string {
	all := b.report(chatLong).Intervals
	if len(all) < 3 || all[1].Completed == 0 || all[1].ServerCPU == 0 {
		return ""
	}
	second, last := all[1], all[len(all)-1]
	return fmt.Sprintf("Minute %d had **%.2f times** the throughput of minute 2, and %.2f times its CPU time per message.",
		len(all), last.Completed/second.Completed, last.ServerCPU/second.ServerCPU)
}

// chatCurves draws the long run by minute.
func (b *book) chatCurves() *curves {
	c := &curves{title: "30 minutes of chat", x: "minute", lines: []line{{name: "messages/s"}, {name: "delivery p99, ms"}, {name: "compaction debt of all nodes, MB"}}}
	for _, one := range b.report(chatLong).Intervals {
		for i, v := range []float64{one.Completed, one.Delivery.P99, one.Debt / 1e6} {
			c.lines[i].points = append(c.lines[i].points, plotter.XY{X: one.End / 60, Y: max(v, 1)}) // the scale is logarithmic
		}
	}
	return c
}
