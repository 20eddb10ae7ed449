package bench

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"
)

// TestTraffic: a period's traffic is the growth of the counters, summed over all nodes. A node without the metric is
// an error, and then no peer messages are reported.
func TestTraffic(t *testing.T) {
	var counted traffic
	node := func(metric string, step int) string {
		total := 1000
		server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
			total += step
			counted.frames.Add(2)
			fmt.Fprintf(w, "# HELP %s Messages.\n%[1]s %d\n%[1]s_other 5\n", metric, total)
		}))
		t.Cleanup(server.Close)
		return server.Listener.Addr().String()
	}
	counted.metrics = []string{node("quorate_peer_messages_total", 3), node("quorate_peer_messages_total", 7)}
	if got, err := counted.between(t.Context(), time.Time{}, time.Time{}); err != nil || got != (trafficCount{frames: 4, peerMessages: 10}) {
		t.Errorf("counted %+v, %v", got, err)
	}
	counted.metrics = append(counted.metrics, node("something_else", 1))
	got, err := counted.between(t.Context(), time.Time{}, time.Time{})
	if err == nil || !strings.Contains(err.Error(), counted.metrics[2]) || got != (trafficCount{frames: 6}) {
		t.Errorf("with a wrong address: counted %+v, %v", got, err)
	}
}
