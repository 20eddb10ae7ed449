package main

import (
	"errors"
	"fmt"
	"path/filepath"
	"strings"
	"time"
)

// target is the share of the baseline's CPU time that a return may cost.
const target = 1.0 / 3

// report returns the tables, and the targets that were missed. Without a baseline, before is nil.
func report(o *options, before, now *results) (text string, missed error) {
	var b strings.Builder
	builds, names := []*results{now}, []string{"this build"}
	if before != nil {
		builds, names = []*results{before, now}, []string{strings.TrimPrefix(filepath.Base(o.baseline), "quorate-"), "this build"}
	}
	if o.returns {
		fmt.Fprintf(&b, "%d sessions with %d chats each return, %d a second, with %d shards. The figures are for one return, on all nodes.\n\n", o.users, listSize, o.rate, o.shards)
		b.WriteString("| Return | Build | TLS resumed | Queries | Raft entries | Peer messages | Server CPU | Ratio | Target |\n|---|---|--:|--:|--:|--:|--:|--:|---|\n")
	}
	for i, cost := range now.returns {
		for k, r := range builds {
			u, verdict := r.returns[i], " | "
			if k > 0 {
				ratio := u.CPU / before.returns[i].CPU
				if verdict = fmt.Sprintf("%.2f | ≤ 0.33", ratio); ratio > target {
					verdict += ", **missed**"
					missed = errors.Join(missed, fmt.Errorf("%s: %.2f times the baseline's CPU time", cost.Name, ratio))
				}
			}
			fmt.Fprintf(&b, "| %s | %s | %.0f%% | %.1f | %.2f | %.1f | %.2f ms | %s |\n",
				u.Name, names[k], 100*u.Resumed, u.Queries, u.Entries, u.PeerMessages, u.CPU, verdict)
		}
	}
	for _, u := range now.bare {
		fmt.Fprintf(&b, "| Only a connection, without a sign-in, %s | this build | %.0f%% | | | | %.2f ms | | |\n", u.Name, 100*u.Resumed, u.CPU)
	}
	if o.returns {
		fmt.Fprintf(&b, "\nWith this build, the live heaps of all nodes together changed by %+.0f bytes for each return.\n\n", now.leftBehind)
	}
	if len(now.storms) > 0 {
		fmt.Fprintf(&b, "An edge with %d sessions is killed. %d users on the other edge exchange %d messages a second.\n\n", o.sessions, 2*pairs, time.Second/sendInterval)
		b.WriteString("| Transport | Build | All lists are back after | Delivery p99, before | Delivery p99, meanwhile | Server CPU for each session |\n|---|---|--:|--:|--:|--:|\n")
	}
	for i := range now.storms {
		for k, r := range builds {
			s := r.storms[i]
			fmt.Fprintf(&b, "| %s | %s | %.1f s | %.0f ms | %.0f ms | %.2f ms |\n", s.Scheme, names[k], s.AllBack.Seconds(), 1000*s.QuietP99.Seconds(), 1000*s.StormP99.Seconds(), s.CPU)
		}
	}
	return b.String(), missed
}
