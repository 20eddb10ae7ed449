package main

import (
	"fmt"
	"time"
)

// rounds is how often each side of a comparison is measured, alternating with the other side.
const rounds = 3

// transportGroups compare QUIC with WebSocket.
func transportGroups(d time.Duration) []group {
	busy := group{section: "sends", shards: shards}
	for round := range rounds {
		for _, t := range [][2]string{{"ws", webSocket + " without TLS"}, {"quic", quic}} {
			busy.steps = append(busy.steps, step{name: fmt.Sprintf("transport-%s-%d", t[0], round+1), title: "512 connections, " + t[1], args: []string{
				"ingest", "--connections", "512", "--conversations", "512", "--in-flight", "512", "--transport", t[0], "--duration", d.String(),
			}})
		}
	}
	return []group{
		busy,
		{section: "lossy", steps: []step{{name: "lossy", lossy: true}}},
		{section: "sessions", shards: shards, steps: []step{connections("ws", webSocket)}},
		{section: "sessions", shards: shards, steps: []step{connections("quic", quic)}},
	}
}

const (
	webSocket = "WebSocket"
	quic      = "QUIC"
)

// connections returns a step that measures idle sessions, which subscribe only to their user's log.
func connections(transport, title string) step {
	return step{
		name: "sessions-" + transport + "-0", title: title,
		args: []string{"connections", "--sessions", "5000", "--conversations", "0", "--transport", transport},
	}
}

// lossyTransport is the result of bench/lossy for one transport.
type lossyTransport struct {
	Transport string  `json:"transport"`
	First     latency `json:"first_message_ms"`
	Send      latency `json:"latency_ms"`
	Pause     latency `json:"address_change_ms"`
}

func lossyHeads() []string {
	return []string{"", "first message p50 ms", "p99 ms", "send p50 ms", "p99 ms", "address change p50 ms", "p99 ms"}
}

func lossyRows(_ string, r *report) (rows [][]string) {
	for _, t := range r.Transports {
		row := []string{map[string]string{"quic": quic, "wss": "WebSocket with TLS"}[t.Transport]}
		for _, l := range []latency{t.First, t.Send, t.Pause} {
			row = append(row, number(l.P50, 0), number(l.P99, 0))
		}
		rows = append(rows, row)
	}
	return rows
}
