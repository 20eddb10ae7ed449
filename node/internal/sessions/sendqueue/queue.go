// Package sendqueue holds the frames that wait to be written to a client's socket, for every
// protocol. Frames are written in order, and an idle queue has no goroutine.
package sendqueue

import "sync"

// maxSpare is the capacity of the largest slice that is reused. An idle queue does not keep a burst's.
const maxSpare = 64

// Socket is a protocol's side of a [Queue]. The queue calls one method at a time, without its lock.
type Socket[F any] interface {
	// Yield lets other goroutines run first, so that more frames share a write on a busy node.
	Yield()
	// Write sends frames of size bytes in all, and does not keep the slice. It closes the queue if it fails.
	Write(frames []F, size int)
	// CatchUp queues what the client has missed while the queue was full.
	CatchUp()
	// Disconnect closes the connection. It is the last call.
	Disconnect(code int, reason string)
}

// Queue is the send queue of one socket. The first frame starts a goroutine, which drains the queue
// in as few writes as it can and then ends. A permanent writer would cost each idle socket a stack.
//
// The owner bounds the queue in two ways. It refuses a push if [Queue.FullLocked], and asks for a
// catch-up instead. A response always fits, but the owner calls [Queue.AwaitRoom] before it reads
// the next request.
//
// Methods that end in Locked need the queue's lock, with which the owner makes several steps atomic.
type Queue[F any] struct {
	sync.Mutex

	socket  Socket[F]
	drainer sync.WaitGroup

	frames   []F
	spare    []F           // the last batch's slice, for reuse
	bytes    int           // of frames
	unsent   int           // bytes of frames, and of the batch that is being written
	room     chan struct{} // closed after the next write, or with the queue; nil: nobody waits
	draining bool          // stays set once the socket is closed
	behind   bool          // a catch-up is due
	closed   bool
	code     int32
	reason   string
}

// Init sets the socket. It must be called before anything is queued.
func (q *Queue[F]) Init(socket Socket[F]) { q.socket = socket }

// FullLocked reports whether size more bytes would exceed the limit. An empty queue takes any size.
func (q *Queue[F]) FullLocked(size, limit int) bool { return q.bytes > 0 && q.bytes+size > limit }

// AddLocked queues a frame of size bytes. A closed queue drops it, and returns false.
func (q *Queue[F]) AddLocked(frame F, size int) bool {
	if q.closed {
		return false
	}
	q.frames = append(q.frames, frame)
	q.bytes += size
	q.unsent += size
	q.startLocked()
	return true
}

// CatchUpLocked has the socket catch up once the queue is empty. A closed queue ignores it.
func (q *Queue[F]) CatchUpLocked() {
	if !q.closed {
		q.behind = true
		q.startLocked()
	}
}

// CloseLocked closes the socket after the queued frames are written. Only the first call counts.
func (q *Queue[F]) CloseLocked(code int, reason string) {
	if !q.closed {
		q.closed, q.code, q.reason = true, int32(code), reason
		q.wakeLocked()
		q.startLocked()
	}
}

// ClosedLocked reports whether the queue is closed, and with which code.
func (q *Queue[F]) ClosedLocked() (code int, closed bool) { return int(q.code), q.closed }

// Unsent returns how many bytes are queued or being written.
func (q *Queue[F]) Unsent() int {
	q.Lock()
	defer q.Unlock()
	return q.unsent
}

// AwaitRoom waits while more than limit bytes are unsent. It returns false once the queue is closed.
func (q *Queue[F]) AwaitRoom(limit int) bool {
	q.Lock()
	defer q.Unlock()
	for !q.closed && q.unsent > limit {
		if q.room == nil {
			q.room = make(chan struct{})
		}
		room := q.room
		q.Unlock()
		<-room
		q.Lock()
	}
	return !q.closed
}

// Wait waits for the queue's goroutine. If the queue was closed before, the socket then is too.
func (q *Queue[F]) Wait() { q.drainer.Wait() }

func (q *Queue[F]) wakeLocked() {
	if q.room != nil {
		close(q.room)
		q.room = nil
	}
}

func (q *Queue[F]) startLocked() {
	if !q.draining {
		q.draining = true
		q.drainer.Add(1) // WaitGroup.Go would allocate a second closure
		go q.drain()
	}
}

func (q *Queue[F]) drain() {
	defer q.drainer.Done()
	for {
		q.socket.Yield()
		q.Lock()
		batch, size := q.frames, q.bytes
		q.frames, q.spare, q.bytes = q.spare, nil, 0
		switch {
		case len(batch) > 0:
			q.Unlock()
			q.socket.Write(batch, size)
			if q.release(batch, size) {
				return
			}
		case q.behind:
			q.behind = false
			q.Unlock()
			q.socket.CatchUp()
		case q.closed:
			q.Unlock()
			q.socket.Disconnect(int(q.code), q.reason) // neither changes any more
			return
		default:
			q.draining = false
			q.Unlock()
			return
		}
	}
}

// release frees the room of a batch that has been written. It ends the draining if nothing is left,
// which saves most writers a second turn in the scheduler's queue.
func (q *Queue[F]) release(batch []F, size int) (drained bool) {
	clear(batch)
	q.Lock()
	defer q.Unlock()
	q.unsent -= size
	q.wakeLocked()
	if cap(batch) <= maxSpare {
		q.spare = batch[:0]
	}
	q.draining = len(q.frames) > 0 || q.behind || q.closed
	return !q.draining
}
