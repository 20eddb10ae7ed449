package main

import (
	"errors"
	"fmt"
	"path/filepath"
	"strings"
	"time"
)

// The tolerances are the factors by which a reconnect may exceed the baseline's cost. The CPU time of single runs
// varies by up to a third. Counts are steadier, but subtracting those of the idle cluster leaves some noise, which
// countSlack allows for.
const (
	cpuTolerance   = 1.5
	countTolerance = 1.25
	countSlack     = 0.5
)

// regressions names the costs of a reconnect that exceed the baseline's by more than noise.
func regressions(before, now usage) (names []string) {
	for _, c := range []struct {
		name       string
		now, limit float64
	}{
		{"CPU time", now.CPU, cpuTolerance * before.CPU},
		{"queries", now.Queries, countTolerance*before.Queries + countSlack},
		{"Raft entries", now.Entries, countTolerance*before.Entries + countSlack},
	} {
		if c.now > c.limit {
			names = append(names, c.name)
		}
	}
	return names
}

// report returns the tables, and the regressions. Without a baseline, before is nil.
func report(o *options, before, now *results) (text string, regressed error) {
	var b strings.Builder
	builds, names := []*results{now}, []string{"this build"}
	if before != nil {
		builds, names = []*results{before, now}, []string{strings.TrimPrefix(filepath.Base(o.baseline), "baseline-"), "this build"}
	}
	if o.returns {
		fmt.Fprintf(&b, "%d sessions with %d chats each return, %d a second, with %d shards. The figures are for one return, on all nodes.\n\n", o.users, listSize, o.rate, o.shards)
		b.WriteString("| Return | Build | TLS resumed | Queries | Raft entries | Peer messages | Server CPU | Ratio | Regressed |\n|---|---|--:|--:|--:|--:|--:|--:|---|\n")
	}
	for i, cost := range now.reconnects {
		for k, r := range builds {
			u, verdict := r.reconnects[i], " | "
			if k > 0 {
				worse := strings.Join(regressions(before.reconnects[i].usage, u.usage), ", ")
				if verdict = fmt.Sprintf("%.2f | %s", u.CPU/before.reconnects[i].CPU, worse); worse != "" {
					regressed = errors.Join(regressed, fmt.Errorf("%s: more %s than at %s", cost.Name, worse, names[0]))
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
		fmt.Fprintf(&b, "\nWith this build, the live heaps of all nodes together changed by %+.0f bytes for each return.\n\n", now.heapGrowth)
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
	return b.String(), regressed
}
