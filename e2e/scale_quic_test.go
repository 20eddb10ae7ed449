//go:build e2e

package e2e

import (
	"encoding/json"
	"fmt"
	"os"
	"strings"
	"testing"

	loads "github.com/quorate/quorate/bench"
)

// TestScaleQUIC compares the nodes' CPU time for a chat message over QUIC and over WebSocket with TLS.
// "make scale-quic" runs it.
func TestScaleQUIC(t *testing.T) {
	out := os.Getenv("QUORATE_SCALE_REPORT")
	if out == "" {
		t.Skip("a measurement: make scale-quic")
	}
	c := Start(t)
	c.UseTLS()
	const target = 1.25
	var table strings.Builder
	table.WriteString("| transport | server CPU µs per message | delivery p50 ms | p99 ms | load generator's cores |\n|---|--:|--:|--:|--:|\n")
	cpu := map[string]float64{}
	// This order cancels a steady drift, such as from the growing data.
	for i, transport := range []string{"ws", "quic", "quic", "ws"} {
		var r loads.ChatReport
		sure(0, json.Unmarshal([]byte(c.Run(nil, "bench", "chat", "--set", "scale", "--users", "5000", "--population", "10000", "--conversations", "20000",
			"--rate", "200", "--warmup", "11s", "--duration", "15s", "--seed", fmt.Sprint(i+1), "--transport", transport, "--json")), &r))
		if r.ServerCPU == 0 {
			t.Fatal("the nodes have not reported their CPU time")
		}
		cpu[transport] += r.ServerCPU
		fmt.Fprintf(&table, "| %s | %.0f | %.0f | %.0f | %.2f |\n", map[string]string{"ws": "WebSocket over TLS", "quic": "QUIC"}[transport], r.ServerCPU, r.Delivery.P50, r.Delivery.P99, r.BenchCores)
	}
	ratio := cpu["quic"] / cpu["ws"]
	fmt.Fprintf(&table, "\nQUIC takes %.2f times the CPU of WebSocket over TLS. The target is at most %.2f.\n", ratio, target)
	t.Log("\n" + table.String())
	sure(0, os.WriteFile(out, []byte(table.String()), 0o600))
	if ratio > target {
		t.Error("the target is missed")
	}
}
