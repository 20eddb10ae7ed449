package check

import (
	"encoding/json"

	"github.com/quorate/quorate/e2e/sim/history"
)

// exports checks A1 for user exports: each message acknowledged before an export began must appear in it exactly once.
func exports(x *index) {
	var sent []int
	for i := range x.h.Events {
		e := &x.h.Events[i]
		if e.Op == history.OpExportedSend {
			sent = append(sent, i)
		}
		if e.Op != history.OpExport {
			continue
		}
		var messages []struct{ Text string }
		if err := json.Unmarshal([]byte(e.Text), &messages); err != nil {
			x.report("A1", []int{i}, "the exported messages are not JSON: %v", err)
		}
		copies := map[string]int{}
		for _, m := range messages {
			copies[m.Text]++
		}
		for _, send := range sent {
			if text := x.h.Events[send].Text; copies[text] != 1 {
				x.report("A1", []int{send, i}, "the export has the message %s %d times", text, copies[text])
			}
		}
	}
}
