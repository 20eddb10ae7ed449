package push

import (
	"maps"
	"slices"
	"time"

	"github.com/quorate/quorate/node/push/service"
)

// mostPartly is for how many messages an outlet remembers which devices were sent them. Beyond it,
// some devices are sent a notification again, which shows once.
const mostPartly = 10_000

// partly is the progress of a message, or of an announcement's page, that is still on disk. Each
// attempt works on a copy, and the outlet's own never changes.
type partly struct {
	page     string // as its errand has it
	since    time.Time
	done     map[string]service.Outcome // by the ids of their rows
	refused  string                     // why the last of them will not have it; empty: all have
	inFlight []*parcel                  // requests that an attempt has stopped waiting for
	hook     *hookAnswer

	// These describe the last attempt.
	waiting  map[string]bool // rows without an outcome, up to one more than maxSuspects
	outage   bool            // the host of one of them is down
	probe    bool            // it was ahead of the message's turn
	finished bool            // nothing is left to send

	// These are for an announcement's probes.
	ahead    map[string]service.Outcome // of rows on later pages
	searched string                     // the row after which the next probe looks for a device
}

func newPartly(page string) *partly {
	return &partly{page: page, since: time.Now(), done: map[string]service.Outcome{}}
}

// wait notes that a device has no outcome yet.
func (p *partly) wait(d *device) {
	if p.waiting == nil {
		p.waiting = map[string]bool{}
	}
	if len(p.waiting) <= maxSuspects {
		p.waiting[d.row.ID] = true
	}
}

// collect takes the outcomes of the abandoned requests that have ended, and returns the rows of the others.
func (p *partly) collect() map[string]bool {
	rows := map[string]bool{}
	p.inFlight = slices.DeleteFunc(p.inFlight, func(c *parcel) bool {
		select {
		case <-c.done:
			maps.Copy(p.done, c.outcomes)
			return true
		default:
			for _, d := range c.devices {
				rows[d.row.ID] = true
			}
			return false
		}
	})
	return rows
}

// progress returns what earlier attempts have left; nil: there was none.
func (o *outlet) progress(at place) *partly {
	o.mu.Lock()
	defer o.mu.Unlock()
	return o.partly[at]
}

// before returns the progress with which an attempt begins.
func (o *outlet) before(e *errand) *partly {
	had, p := newPartly(e.page), o.progress(e.at)
	had.hook, had.probe = e.hook, e.probe
	if p == nil {
		return had
	}
	if had.ahead = p.ahead; p.page != e.page {
		return had
	}
	had.done, had.refused, had.inFlight, had.searched = maps.Clone(p.done), p.refused, slices.Clone(p.inFlight), p.searched
	if p.probe == e.probe { // a success from before the message's turn does not rule out an outage now
		had.since = p.since
	}
	return had
}

// after remembers an attempt's progress; nil: no further attempt follows.
func (o *outlet) after(at place, p *partly) {
	o.mu.Lock()
	defer o.mu.Unlock()
	if p == nil {
		delete(o.partly, at)
		return
	}
	if len(o.partly) >= mostPartly { // no attempt follows for a message that has left this node's logs
		maps.DeleteFunc(o.partly, func(at place, p *partly) bool {
			return at.announcement == "" && time.Since(p.since) > worth*time.Millisecond
		})
	}
	makeRoom(o.partly, mostPartly, func(p *partly) bool { return len(p.done)+len(p.inFlight) == 0 })
	o.partly[at] = p
}
