package limits

import (
	"bytes"
	"encoding/json"
	"time"

	"github.com/quorate/quorate/wire"
)

// nodesPerQuotaInterval is for how many nodes the interval of unchanged reports grows by quotaInterval.
const nodesPerQuotaInterval = 10

type quotaReport struct {
	Sessions map[wire.AppID]int64 `json:"sessions,omitempty"`
	Storage  []shardSize          `json:"storage,omitempty"`
	// Interval is when an unchanged report is repeated, if that is not after quotaInterval.
	Interval time.Duration `json:"interval,omitempty"`
}

// quotaReporter remembers what all nodes were told last.
type quotaReporter struct {
	body []byte
	at   time.Time
}

// send reports a change to all nodes. In a large cluster a repeat is rare, except for nodes that need it.
func (q *quotaReporter) send(l *Limiter, c *config) {
	r := &quotaReport{Storage: l.storage.own()}
	if c.sessionQuotas {
		r.Sessions = l.sessions.own()
	}
	if !c.isLarge() {
		l.send(c.others, report{Quotas: r})
		return
	}
	r.Interval = quotaInterval * time.Duration(len(c.hosts)/nodesPerQuotaInterval)
	body, _ := json.Marshal(r) // numbers and strings always encode
	due := !bytes.Equal(body, q.body) || time.Since(q.at) >= r.Interval
	if due {
		q.body, q.at = body, time.Now()
	}
	var to []wire.NodeID
	for _, id := range c.others {
		switch link := l.opts.Link(id); {
		case !link.Connected: // its users sign in elsewhere long before its report expires
			l.sessions.forget(id)
		case due, !link.CanIdle(), link.Since.After(q.at):
			to = append(to, id)
		}
	}
	l.send(to, report{Quotas: r})
}
