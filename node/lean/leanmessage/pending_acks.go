package leanmessage

import (
	"context"
	"sync"
	"time"

	"github.com/quorate/quorate/node/ask"
	"github.com/quorate/quorate/wire"
)

const (
	// maxPendingAcks is how many conversations may wait in one ackQueue. Acknowledgements for further conversations are
	// dropped, because the client is sending them faster than they can be processed.
	maxPendingAcks = ask.MaxPlaces
	// ackBatchSize is how many acknowledgements are processed together.
	ackBatchSize = 200
)

// ackQueue holds a client's delivery or read acknowledgements that need a request to a shard. These commands have no
// reply and are not rate limited, so only this queue keeps a client from overloading the node. It keeps only the latest
// position in each conversation, and one goroutine drains it.
type ackQueue struct {
	mu      sync.Mutex
	waiting map[wire.ConversationID]pendingAck // guarded by mu
	running bool                               // guarded by mu
}

// pendingAck is an acknowledged position, with its sequence number if that is known.
type pendingAck struct {
	ask.PlaceIn

	seq wire.Seq
}

// before reports whether e is at an earlier position than other, which is in the same conversation.
func (e pendingAck) before(other pendingAck) bool {
	if e.seq > 0 && other.seq > 0 {
		return e.seq < other.seq
	}
	return e.Time < other.Time
}

// ackQueues are a session's queues, one for each kind of acknowledgement.
type ackQueues struct {
	delivered, read ackQueue
	services        ackQueue // read acknowledgements in conversations that are, or may be, service (system) conversations
}

// put queues an acknowledgement. It returns true if the caller must start a goroutine to drain the queue.
func (e *ackQueue) put(one pendingAck) (start bool) {
	e.mu.Lock()
	defer e.mu.Unlock()
	old, there := e.waiting[one.Conversation]
	switch {
	case !there && len(e.waiting) >= maxPendingAcks, there && one.before(old):
		return false
	case e.waiting == nil:
		e.waiting = map[wire.ConversationID]pendingAck{}
	}
	e.waiting[one.Conversation] = one
	start, e.running = !e.running, true
	return start
}

// take dequeues a batch. If the batch is empty, the calling goroutine must exit.
func (e *ackQueue) take() []pendingAck {
	e.mu.Lock()
	defer e.mu.Unlock()
	some := make([]pendingAck, 0, min(len(e.waiting), ackBatchSize))
	for id, one := range e.waiting {
		if len(some) == ackBatchSize {
			break
		}
		some = append(some, one)
		delete(e.waiting, id)
	}
	if len(some) == 0 {
		e.running, e.waiting = false, nil
	}
	return some
}

// queueAck queues an acknowledgement. A background goroutine later passes it to the function process, as part of a
// batch. There is no reply, so the client assumes success and may disconnect right away. Processing therefore continues
// for up to RequestTimeout after the socket has closed.
func (c *client) queueAck(e *ackQueue, one pendingAck, process func(ctx context.Context, some []pendingAck)) {
	if !e.put(one) {
		return
	}
	c.tasks.Add(1)
	c.host().Go(func(node context.Context) {
		defer c.tasks.Done()
		ctx, cancel := context.WithCancel(node)
		defer cancel()
		defer context.AfterFunc(c.life, func() {
			if c.socket.life.Err() == nil {
				cancel() // the socket is still open; a logout loses nothing here, because it waits for this task before it ends the session
				return
			}
			time.AfterFunc(c.door().opts.RequestTimeout, cancel)
		})()
		for some := e.take(); len(some) > 0; some = e.take() {
			if ctx.Err() == nil {
				process(ctx, some)
			}
		}
	})
}
