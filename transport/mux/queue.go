package mux

import (
	"encoding/binary"
	"time"
)

// class is a message's priority class. Lower classes are sent first.
type class uint8

const (
	classControl class = iota // pings, liveness probes and flow control credits; these are small, so the class has no size limit
	classRaft
	classSoon // raft frames that may be delayed for batching
	classCall // calls and responses
	classStream
	classes // the number of classes
)

const (
	chunkBytes    = 64 << 10  // messages are gathered in chunks of about this size
	batchBytes    = 256 << 10 // approximate size limit of a write, so that urgent messages do not wait long
	maxFree       = 8         // maximum number of chunks kept for reuse
	firstChunk    = 2 << 10   // initial capacity of a chunk
	fragmentBytes = 48 << 10  // larger messages are split into fragments of this size
)

// queue is a peer's send queue. Messages are copied into reusable chunks, so sending one creates no garbage. Each chunk
// is one transport frame. The peer's lock guards the queue.
type queue struct {
	byClass [classes]classQueue
	free    [][]byte
	due     time.Time // when the messages in classSoon must be sent
	count   uint64    // messages added since the metrics were last updated
}

// classQueue holds the queued messages of one priority class.
type classQueue struct {
	chunks [][]byte
	bytes  int
}

// put queues a message, given as its header and body, in class c. It splits a large message into fragments. Urgent
// messages can then be sent between the fragments. Also, each fragment shows the peer that the connection is alive, so
// the peer does not time out during a large message.
func (q *queue) put(c class, head, body []byte) {
	if len(head)+len(body) <= fragmentBytes {
		q.putWhole(c, head, body)
		return
	}
	var h [2 + maxHeaderBytes]byte
	first := append(append(h[:0], byte(kindFragment), byte(c)<<1), head...)
	for len(body) > fragmentBytes {
		q.putWhole(c, first, body[:fragmentBytes])
		first, body = first[:2], body[fragmentBytes:]
	}
	first[1] |= 1
	q.putWhole(c, first, body)
}

func (q *queue) putWhole(c class, head, body []byte) {
	l := &q.byClass[c]
	length := len(head) + len(body)
	size := length + binary.MaxVarintLen32
	last := len(l.chunks) - 1
	if last < 0 || len(l.chunks[last]) > 0 && len(l.chunks[last])+size > chunkBytes {
		l.chunks = append(l.chunks, q.chunk())
		last++
	}
	b := binary.AppendUvarint(l.chunks[last], uint64(length))
	b = append(b, head...)
	b = append(b, body...)
	l.bytes += len(b) - len(l.chunks[last])
	l.chunks[last] = b
	q.count++
}

// chunk returns an empty chunk, reusing a free one if possible.
func (q *queue) chunk() []byte {
	if n := len(q.free); n > 0 {
		b := q.free[n-1]
		q.free = q.free[:n-1]
		return b
	}
	return make([]byte, 0, firstChunk)
}

// bytes returns the number of queued bytes in a class.
func (q *queue) bytes(c class) int { return q.byClass[c].bytes }

// take appends the chunks for the next write to batch. If only classSoon has messages and they are not due yet, take
// appends nothing, and returns the time at which they are due. In all other cases the returned time is zero.
func (q *queue) take(now time.Time, batch [][]byte) (_ [][]byte, wait time.Time) {
	urgent := false
	for c := range classes {
		urgent = urgent || c != classSoon && len(q.byClass[c].chunks) > 0
	}
	held := len(q.byClass[classSoon].chunks) > 0
	switch {
	case !urgent && !held:
		return batch, time.Time{}
	case !urgent && now.Before(q.due):
		return batch, q.due
	}
	taken := 0
	for c := range classes {
		l := &q.byClass[c]
		n := 0
		for n < len(l.chunks) && taken < batchBytes {
			taken += len(l.chunks[n])
			batch = append(batch, l.chunks[n])
			l.bytes -= len(l.chunks[n])
			n++
		}
		rest := copy(l.chunks, l.chunks[n:])
		clear(l.chunks[rest:])
		l.chunks = l.chunks[:rest]
	}
	return batch, time.Time{}
}

// recycle keeps chunks for reuse.
func (q *queue) recycle(batch [][]byte) {
	for _, b := range batch {
		if len(q.free) < maxFree && cap(b) <= 2*chunkBytes {
			q.free = append(q.free, b[:0])
		}
	}
}

// drop discards all queued messages.
func (q *queue) drop() {
	for c := range classes {
		q.recycle(q.byClass[c].chunks)
		q.byClass[c] = classQueue{}
	}
}
