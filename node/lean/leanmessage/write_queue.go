package leanmessage

import (
	"context"
	"sync/atomic"
	"time"

	"github.com/quorate/quorate/node/internal/sessions/sendqueue"
	"github.com/quorate/quorate/transport"
	"github.com/quorate/quorate/wire"
)

// The statuses of a close that are not the dialect's own.
const (
	statusNormal    = 1000
	statusGoingAway = 1001
	statusSlow      = 1013 // too much waited to be read: come back later
)

// writer connects a socket to its send queue. It implements [sendqueue.Socket].
type writer struct {
	conn    Conn
	opts    *Options
	ended   context.CancelFunc // called when the socket closes
	catchUp func()             // has the sessions catch up, once there is room
	paging  *paging
	tenant  atomic.Pointer[tenant] // the app that it is bound to, once it is
	q       sendqueue.Queue[transport.LeanMessage]
}

// queue queues a message that always fits: what clients can have outstanding is
// bounded otherwise. None is nothing.
func (w *writer) queue(frame []byte) {
	if frame == nil {
		return
	}
	w.q.Lock()
	defer w.q.Unlock()
	w.queueLocked(transport.LeanMessage{Head: frame})
}

// push queues pushes, all or none. It returns false when there is no room: then
// the sessions catch up once the queue is written. A closed socket takes and
// drops everything.
func (w *writer) push(out []outgoing, always bool) bool {
	size := sizeOf(out)
	w.q.Lock()
	defer w.q.Unlock()
	if !always && w.q.FullLocked(size, w.opts.MaxQueueBytes) {
		w.q.CatchUpLocked()
		return false
	}
	for i := range out {
		if out[i].size() == 0 || out[i].stale != nil && out[i].stale() {
			continue // only something to wait for, or nothing any more
		}
		w.queueLocked(transport.LeanMessage{Head: out[i].head, Body: out[i].body})
	}
	return true
}

func (w *writer) queueLocked(m transport.LeanMessage) {
	if w.q.AddLocked(m, m.Len()) {
		w.paging.unsent.Add(int64(m.Len()))
	}
}

// catchUpLater has the sessions catch up once the queue is written.
func (w *writer) catchUpLater() {
	w.q.Lock()
	defer w.q.Unlock()
	w.q.CatchUpLocked()
}

// awaitRoom waits while too much is unsent: who does not take what he asked for
// is not listened to. It returns false when the socket is closing.
func (w *writer) awaitRoom() bool { return w.q.AwaitRoom(w.opts.MaxQueueBytes) }

// close ends the socket after what is queued has been written. Only the first
// call does anything.
func (w *writer) close(status int, reason string) {
	w.q.Lock()
	defer w.q.Unlock()
	w.ended()
	w.q.CloseLocked(status, reason)
}

func (w *writer) Yield() {
	var app wire.AppID
	if t := w.tenant.Load(); t != nil {
		app = t.ID
	}
	w.opts.Admission.Scheduler().Yield(app)
}

func (w *writer) Write(batch []transport.LeanMessage, size int) {
	if w.conn.SetWriteDeadline(time.Now().Add(w.opts.WriteTimeout)) != nil || w.conn.WriteMessages(batch) != nil {
		w.close(statusSlow, "")
		_ = w.conn.Close(statusSlow, "too much waited to be read")
	}
	w.paging.unsent.Add(-int64(size))
}

func (w *writer) CatchUp() { w.catchUp() }

func (w *writer) Disconnect(status int, reason string) { _ = w.conn.Close(status, reason) }
