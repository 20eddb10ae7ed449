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

// A 500 or a timeout does not say whether the device or the service is at fault. Only a success for
// another device does, and in a quiet app that device's notification waits behind the failed one.
// So it is sent ahead of its turn, as a probe. If the probe succeeds and the first device fails again,
// that device's notifications move to the retry queue. Otherwise everything stays on disk.
//
// Blaming the device until several users have failed would be simpler. But a small app would then
// keep a whole outage in memory, and lose it with the leader.

const (
	// maxSuspects is how many devices of a conversation or page may wait before probes stop. Beyond
	// it the service is at fault.
	maxSuspects = 100
	// probePages is how many pages one step of an announcement searches for a device to probe.
	probePages = 10
)

var _ eventsink.LookAheader = (*outlet)(nil)

// worthProbing reports whether the devices that wait may be the only ones that fail.
func (p *partly) worthProbing() bool {
	return p != nil && !p.outage && len(p.waiting) > 0 && len(p.waiting) <= maxSuspects
}

// LookAhead implements [eventsink.LookAheader]. A device that waits for one message is sent no later one,
// which keeps its notifications in order.
func (o *outlet) LookAhead(ctx context.Context, id wire.ConversationID, failed wire.Offset, later iter.Seq[*state.Entry]) (time.Duration, bool) {
	first, delay := o.progress(place{conversation: id, offset: failed}), eventsink.Never
	if first != nil && len(first.inFlight) > 0 {
		delay = retryInterval
	}
	if !first.worthProbing() {
		return delay, false
	}
	blocked := maps.Clone(first.waiting)
	for entry := range later {
		at := place{conversation: id, offset: entry.Offset}
		before := o.progress(at)
		if !o.pushes(entry) || before != nil && before.waitsOnlyFor(blocked) {
			continue
		}
		had, _ := o.attempt(ctx, at, entry.Message, blocked) // the message's own turn reports errors
		if had == nil {
			break
		}
		o.after(at, had)
		delay = min(delay, had.nextProbe(before, blocked))
		if maps.Copy(blocked, had.waiting); had.outage || len(blocked) > maxSuspects {
			break
		}
	}
	return delay, true
}

// touchesOutage reports whether several devices wait, as in an outage, and a probe is for one of them.
func (e *errand) touchesOutage() bool {
	return len(e.blocked) > 1 && slices.ContainsFunc(e.devices, func(d *device) bool { return e.blocked[d.row.ID] })
}

// waitsOnlyFor reports whether every device that waits is one of these rows.
func (p *partly) waitsOnlyFor(rows map[string]bool) bool {
	for row := range p.waiting {
		if !rows[row] {
			return false
		}
	}
	return p.finished || len(p.waiting) > 0 // else its last attempt was interrupted
}

// nextProbe returns how soon a conversation is tried again after a probe.
func (p *partly) nextProbe(before *partly, blocked map[string]bool) time.Duration {
	switch {
	case len(p.done) > 0 && (before == nil || len(p.done) > len(before.done)):
		return 0 // the service works, so the failed message may leave the log
	case len(p.inFlight) > 0:
		return retryInterval
	case p.waitsOnlyFor(blocked):
		return eventsink.Never
	default:
		return max(firstPause, time.Since(p.since)) // it doubles
	}
}

// probe sends an announcement to one device behind a page that has failed, and notes the outcome in
// had. Each call takes the next device, and after the last one it starts again behind the page.
func (s *announcing) probe(ctx context.Context, o *outlet, e errand, had *partly, pageEnd string) {
	if pageEnd == "" || !had.worthProbing() || len(had.ahead) >= maxSuspects {
		return
	}
	settings := s.app.settings.Load()
	for range probePages {
		e.page, e.devices, e.probe = cmp.Or(had.searched, pageEnd), nil, true
		last, err := s.page(ctx, &e)
		if err != nil {
			return // the next step tries again
		}
		i := slices.IndexFunc(e.devices, func(d *device) bool { return settings.route(d).kind == o.kind && had.ahead[d.row.ID] == 0 })
		if i >= 0 {
			had.searched, e.devices = e.devices[i].row.ID, e.devices[i:i+1]
			result := newPartly("")
			_ = o.deliverRest(ctx, &e, result) // a device without an outcome is tried with its own page
			maps.Copy(result.done, had.ahead)
			had.ahead = result.done
			return
		}
		if had.searched = last; last == "" {
			return
		}
	}
}

// recheck ends the backoffs of a host's tokens when it accepts a probe, or a request after a failed
// probe. An outage may just have ended, and their notifications should then not move to memory.
// A token is rechecked once in each run of failures.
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
