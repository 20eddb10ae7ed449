package push

import (
	"maps"
	"slices"
	"time"

	"github.com/quorate/quorate/node/push/service"
)

// maxProgressEntries is the number of messages for which a sink tracks which devices were notified. Beyond it, some
// devices get a duplicate, which has the same ID and is shown once.
const maxProgressEntries = 10_000

// progress is the delivery state of a message, or of an announcement's page, that is still pending on disk. A value is
// immutable once the sink has saved it. Each attempt works on a copy.
type progress struct {
	page     string // see job.page
	since    time.Time
	done     map[string]service.Outcome // by the device's row ID
	refused  string                     // the reason for the latest final failure; empty if there was none
	inFlight []*request                 // requests that an attempt has stopped waiting for
	hook     *hookAnswer

	// These describe the last attempt.
	waiting  map[string]bool // rows without an outcome, up to one more than maxSuspects
	outage   bool            // the host of a waiting device is down
	probe    bool            // it was a probe
	finished bool            // nothing is left to send

	// These are for an announcement's probes.
	ahead    map[string]service.Outcome // outcomes of rows on later pages
	searched string                     // the row after which the next probe looks for a device
}

func newProgress(page string) *progress {
	return &progress{page: page, since: time.Now(), done: map[string]service.Outcome{}}
}

// wait records that a device has no outcome yet.
func (p *progress) wait(d *device) {
	if p.waiting == nil {
		p.waiting = map[string]bool{}
	}
	if len(p.waiting) <= maxSuspects {
		p.waiting[d.row.ID] = true
	}
}

// collect records the outcomes of the abandoned requests that have ended. It returns the rows of those still in flight.
func (p *progress) collect() map[string]bool {
	rows := map[string]bool{}
	p.inFlight = slices.DeleteFunc(p.inFlight, func(c *request) bool {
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

// savedProgress returns the progress of earlier attempts, or nil if there is none.
func (o *sink) savedProgress(at pushKey) *progress {
	o.mu.Lock()
	defer o.mu.Unlock()
	return o.progress[at]
}

// startProgress returns the progress that a new attempt starts with.
func (o *sink) startProgress(e *job) *progress {
	prog, p := newProgress(e.page), o.savedProgress(e.at)
	prog.hook, prog.probe = e.hook, e.probe
	if p == nil {
		return prog
	}
	if prog.ahead = p.ahead; p.page != e.page {
		return prog
	}
	prog.done, prog.refused, prog.inFlight, prog.searched = maps.Clone(p.done), p.refused, slices.Clone(p.inFlight), p.searched
	if p.probe == e.probe { // a success during an earlier probe does not rule out an outage now
		prog.since = p.since
	}
	return prog
}

// saveProgress saves an attempt's progress. Passing nil deletes it, when no further attempt will follow.
func (o *sink) saveProgress(at pushKey, p *progress) {
	o.mu.Lock()
	defer o.mu.Unlock()
	if p == nil {
		delete(o.progress, at)
		return
	}
	if len(o.progress) >= maxProgressEntries { // drop expired entries, such as those of shards that have moved away
		maps.DeleteFunc(o.progress, func(at pushKey, p *progress) bool {
			return at.announcement == "" && time.Since(p.since) > maxAgeMillis*time.Millisecond
		})
	}
	evictIfFull(o.progress, maxProgressEntries, func(p *progress) bool { return len(p.done)+len(p.inFlight) == 0 })
	o.progress[at] = p
}
