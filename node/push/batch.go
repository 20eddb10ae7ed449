package push

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"sync/atomic"
	"time"

	"github.com/quorate/quorate/node/push/service"
)

// One push token can fail a request for many. So suspects share no request with other devices, and
// each attempt divides them among splitInto requests.
const splitInto = 8

// keepsRequests reports whether a service's requests are repeated unchanged while it may be down. A
// webhook's request id depends on the tokens, and receivers recognise a repeat by that id.
func keepsRequests(kind string) bool { return kind == "webhook" }

// parcel is one request: a notice, and those who get it.
type parcel struct {
	profile *profile
	notice  *service.Notice
	devices []*device
	count   counter // the number at the icon of the only device; nil: it is not counted
	probe   bool    // it is sent ahead of its turn

	at      time.Time        // when it was sent, by the wall clock
	answers []service.Answer // none: it was not

	began     time.Time
	done      chan struct{} // closed when its request has ended
	claimed   atomic.Bool   // set by the request when it ends, or by the sender when it stops waiting
	abandoned bool          // the sender was first, and must not read the answers

	outcomes map[string]service.Outcome // of an abandoned request, by row; set before done is closed
}

// pack divides devices by what they get, and by the credentials for that. The profile of each parcel
// is to be given back.
func (o *outlet) pack(e *errand, devices []*device) []*parcel {
	type batch struct {
		profile *profile
		suspect bool
	}
	open := map[batch]*parcel{}
	var all []*parcel
	for _, d := range devices {
		one := o.app.vault.take(d, e.content.team)
		if one == nil {
			continue
		}
		_, paused := one.health.paused(d, e.call)
		b := batch{one, one.health.suspects(d)}
		c := open[b]
		if c != nil && b.suspect && len(c.devices)*splitInto >= len(devices) {
			c = nil
		}
		if c == nil || paused || c.count != nil || one.service != nil && len(c.devices) >= one.service.Most() {
			c = &parcel{profile: one, notice: e.notice(o.kind), count: o.app.counterOf(e, d), probe: e.probe, at: time.UnixMilli(o.app.host.Millis())}
			if all = append(all, c); !paused {
				open[b] = c
			}
		} else {
			o.app.vault.give(one)
		}
		c.devices = append(c.devices, d)
	}
	return all
}

func (e *errand) notice(kind string) *service.Notice {
	n := e.content.notice(kind)
	n.ID, n.Group, n.Until, n.Call = e.id, e.group, e.until, e.call
	if e.keepBadge {
		n.Badge, n.More = nil, false
	}
	return n
}

// paused reports whether all its devices are in a backoff.
func (c *parcel) paused() bool {
	for _, d := range c.devices {
		if _, paused := c.profile.health.paused(d, c.notice.Call || c.notice.Urgent); !paused {
			return false
		}
	}
	return true
}

// send sends it, unless it is paused.
func (c *parcel) send(ctx context.Context) {
	if c.paused() {
		return
	}
	if c.count != nil {
		badge, err := c.count(ctx)
		if err != nil {
			c.answers = []service.Answer{{Outcome: service.Wait, Detail: "the number at the icon could not be counted"}}
			return
		}
		c.notice.Badge = &badge
	}
	c.answers = c.try(ctx)
	if short := shorten(c.notice.Text); c.answers[0].Outcome == service.Size && short != c.notice.Text {
		c.notice.Text = short
		c.answers = c.try(ctx)
	}
}

func (c *parcel) try(ctx context.Context) []service.Answer {
	if c.profile.service == nil {
		answers := make([]service.Answer, len(c.devices))
		for i := range answers {
			answers[i] = service.Answer{Outcome: service.Credentials, Detail: c.profile.why.Error()}
		}
		return answers
	}
	tokens := make([]service.Token, len(c.devices))
	for i, d := range c.devices {
		tokens[i] = d.token
	}
	ctx, cancel := context.WithTimeout(ctx, patience)
	defer cancel()
	if len(c.devices) == 1 {
		defer c.profile.health.track(c.devices[0])()
	}
	began := time.Now()
	answers := c.profile.service.Send(ctx, c.notice, tokens)
	if isBadRequest(answers) {
		c.bisect(ctx, tokens, answers)
	}
	if !errors.Is(context.Cause(ctx), context.Canceled) {
		c.profile.health.recheck(hostOf(c.devices[0]), answers, c.probe)
		c.profile.health.note(c.devices, answers, began)
	}
	return answers
}

// isBadRequest reports whether a service has rejected a whole request as malformed.
func isBadRequest(answers []service.Answer) bool {
	return !slices.ContainsFunc(answers, func(a service.Answer) bool { return a.Outcome != service.Wrong })
}

// badPayloadAfter is how many tokens must be rejected alone, before any is accepted, to blame the payload.
const badPayloadAfter = 3

// bisect sends a bad request again in halves, and updates its answers. One malformed token would otherwise
// cost the others every notification. It gives up on a bad payload.
func (c *parcel) bisect(ctx context.Context, tokens []service.Token, answers []service.Answer) {
	accepted, rejected := false, 0
	var divide func(from, to int)
	retry := func(from, to int) {
		if !accepted && rejected >= badPayloadAfter {
			return
		}
		copy(answers[from:to], c.profile.service.Send(ctx, c.notice, tokens[from:to]))
		if isBadRequest(answers[from:to]) {
			divide(from, to)
		} else {
			accepted = true
		}
	}
	divide = func(from, to int) {
		if to-from <= 1 {
			rejected++
			return
		}
		retry(from, (from+to)/2)
		retry((from+to)/2, to)
	}
	divide(0, len(tokens))
}

// answer returns the answer for a device. If it was not sent, that is to wait.
func (c *parcel) answer(i int) *service.Answer {
	if i < len(c.answers) {
		return &c.answers[i]
	}
	reason, _ := c.profile.health.paused(c.devices[i], false)
	return &service.Answer{Outcome: service.Wait, Detail: cmp.Or(reason, "earlier requests have not been answered yet")}
}
