package main

import "testing"

func TestCounters(t *testing.T) {
	const most = `# HELP quorate_peer_messages_total Messages sent to other nodes.
quorate_peer_messages_total{peer="n 2"} 2
quorate_peer_messages_total{peer="n3"} 3
quorate_log_shared_syncs_total 7
go_memstats_alloc_bytes_total 1e+06
`
	var c counters
	if err := c.add(most + "quorate_query_duration_seconds_count 1\n"); err != nil || c != (counters{1, 5, 7, 1e6}) {
		t.Errorf("%+v, %v", c, err)
	}
	if err := c.add(most); err == nil {
		t.Error("a missing metric counts as 0")
	}
}
