package push

import (
	"cmp"
	"context"
	"iter"
	"maps"
	"slices"
	"time"

	"github.com/quorate/quorate/internal/eventsink"
	"github.com/quorate/quorate/node/push/service"
	"github.com/quorate/quorate/shard/state"
	"github.com/quorate/quorate/wire"
)

// A 500 or a timeout does not show whether the device or the service is at fault. Only a success for another device
// does. In an app with little traffic, that device's notification is queued behind the failed one, so it is sent out of
// order, as a probe. If the probe succeeds and the first device fails again, that device's notifications move to the
// retry queue. Otherwise everything stays on disk.
//
// It would be simpler to assume a device fault until several users have failed. But a small app would then keep all
// notifications of an outage in memory, and lose them if the leader changed.

const (
	// maxSuspects is how many devices of a conversation or page may be waiting before probes stop. Beyond it, the
	// service is assumed to be at fault.
	maxSuspects = 100
	// probePages is how many pages one step of an announcement searches for a device to probe.
	probePages = 10
)

var _ eventsink.LookAheader = (*sink)(nil)

// worthProbing reports whether the failure may be limited to the waiting devices.
func (p *progress) worthProbing() bool {
	return p != nil && !p.outage && len(p.waiting) > 0 && len(p.waiting) <= maxSuspects
}

// LookAhead implements [eventsink.LookAheader]. A device that is waiting for one message gets no later ones, which keeps its
// notifications in order.
func (o *sink) LookAhead(ctx context.Context, id wire.ConversationID, failed wire.Offset, later iter.Seq[*state.Entry]) (time.Duration, bool) {
	first, delay := o.savedProgress(pushKey{conversation: id, offset: failed}), eventsink.Never
	if first != nil && len(first.inFlight) > 0 {
		delay = retryInterval
	}
	if !first.worthProbing() {
		return delay, false
	}
	blocked := maps.Clone(first.waiting)
	for entry := range later {
		at := pushKey{conversation: id, offset: entry.Offset}
		before := o.savedProgress(at)
		if !o.pushes(entry) || before != nil && before.waitsOnlyFor(blocked) {
			continue
		}
		prog, _ := o.attempt(ctx, at, entry.Message, blocked) // errors are reported when the message is delivered in order
		if prog == nil {
			break
		}
		o.saveProgress(at, prog)
		delay = min(delay, prog.nextProbe(before, blocked))
		if maps.Copy(blocked, prog.waiting); prog.outage || len(blocked) > maxSuspects {
			break
		}
	}
	return delay, true
}

// touchesOutage reports whether several devices are blocked, as in an outage, and this probe includes one of them.
func (e *job) touchesOutage() bool {
	return len(e.blocked) > 1 && slices.ContainsFunc(e.devices, func(d *device) bool { return e.blocked[d.row.ID] })
}

// waitsOnlyFor reports whether every waiting device is in rows.
func (p *progress) waitsOnlyFor(rows map[string]bool) bool {
	for row := range p.waiting {
		if !rows[row] {
			return false
		}
	}
	return p.finished || len(p.waiting) > 0 // false if the last attempt was interrupted
}

// nextProbe returns the delay before a conversation is retried after a probe.
func (p *progress) nextProbe(before *progress, blocked map[string]bool) time.Duration {
	switch {
	case len(p.done) > 0 && (before == nil || len(p.done) > len(before.done)):
		return 0 // the service works, so the failed notification may move to the retry queue
	case len(p.inFlight) > 0:
		return retryInterval
	case p.waitsOnlyFor(blocked):
		return eventsink.Never
	default:
		return max(firstBackoff, time.Since(p.since)) // exponential backoff
	}
}

// probe sends an announcement to one device beyond a page that has failed, and records the outcome in prog. Each call
// uses the next device. After the last device it starts again at the end of the page.
func (s *announcementStep) probe(ctx context.Context, o *sink, e job, prog *progress, pageEnd string) {
	if pageEnd == "" || !prog.worthProbing() || len(prog.ahead) >= maxSuspects {
		return
	}
	settings := s.app.settings.Load()
	for range probePages {
		e.page, e.devices, e.probe = cmp.Or(prog.searched, pageEnd), nil, true
		last, err := s.page(ctx, &e)
		if err != nil {
			return // the next step tries again
		}
		i := slices.IndexFunc(e.devices, func(d *device) bool { return settings.route(d).kind == o.kind && prog.ahead[d.row.ID] == 0 })
		if i >= 0 {
			prog.searched, e.devices = e.devices[i].row.ID, e.devices[i:i+1]
			result := newProgress("")
			_ = o.deliverRest(ctx, &e, result) // a device without an outcome is tried with its own page
			maps.Copy(result.done, prog.ahead)
			prog.ahead = result.done
			return
		}
		if prog.searched = last; last == "" {
			return
		}
	}
}

// recheck ends the backoffs of a host's tokens when the host accepts a probe, or accepts any request after a failed
// probe. An outage may just have ended, and their notifications should then not move to the retry queue. A token is
// rechecked at most once in each run of failures.
func (h *health) recheck(name string, answers []service.Answer, probe bool) {
	h.mu.Lock()
	defer h.mu.Unlock()
	if probe && !slices.Contains(h.probed, name) {
		h.probed = append(h.probed, name)
	}
	i := slices.Index(h.probed, name)
	if i < 0 || !slices.ContainsFunc(answers, func(a service.Answer) bool { return a.Outcome != service.Wait }) {
		return
	}
	h.probed = slices.Delete(h.probed, i, i+1)
	for _, f := range h.tokens {
		if f.host == name && !f.answer.PerToken && f.count > 0 && f.rechecked.IsZero() {
			f.last, f.rechecked = time.Time{}, time.Now()
		}
	}
}
