package push

import (
	"context"
	"sync"

	"github.com/quorate/quorate/node/push/service"
)

// ringRequests are the pushes of one call that are in flight. The call does not wait for them, so a
// service or endpoint that hangs delays neither the other invitees' pushes nor their withdrawal.
type ringRequests struct {
	running sync.WaitGroup
	rows    map[string]bool // in flight, or not collected yet; owned by the call's goroutine

	mu    sync.Mutex
	ended []ringResult
}

// ringResult is the result of a push to one device. The outcome is zero if it must be retried.
type ringResult struct {
	device  *device
	outcome service.Outcome
}

// start pushes a call to devices.
func (q *ringRequests) start(ctx context.Context, a *App, call *job, devices []*device) {
	type batch struct{ kind, row string }
	s, batches := a.settings.Load(), map[batch][]*device{}
	for _, d := range devices {
		b := batch{kind: s.route(d).kind}
		if b.kind == kindWebPush || b.kind == "apns" || b.kind == "fcm" { // these services take one token per request
			b.row = d.row.ID
		}
		batches[b], q.rows[d.row.ID] = append(batches[b], d), true
	}
	for b, these := range batches {
		e := *call
		e.devices = these
		q.running.Go(func() {
			prog, _ := a.sink(b.kind).deliver(ctx, &e) // a device that needs a retry has no outcome
			q.mu.Lock()
			defer q.mu.Unlock()
			for _, d := range these {
				q.ended = append(q.ended, ringResult{d, prog.done[d.row.ID]})
			}
		})
	}
}

// collect returns the results of the pushes that have ended since the last call.
func (q *ringRequests) collect() (ended []ringResult) {
	q.mu.Lock()
	defer q.mu.Unlock()
	ended, q.ended = q.ended, nil
	for _, r := range ended {
		delete(q.rows, r.device.row.ID)
	}
	return ended
}
