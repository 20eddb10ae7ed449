package session

import (
	"fmt"
	"time"

	"github.com/quorate/quorate/mutant"
	"github.com/quorate/quorate/node/internal/protocol"
	"github.com/quorate/quorate/node/tail"
	"github.com/quorate/quorate/shard/state"
	"github.com/quorate/quorate/transport"
)

// Deliver implements tail.Sink.
func (s *Session) Deliver(b *tail.Batch) bool {
	if b.Frame == nil {
		frame, err := protocol.EncodeBatch(b)
		if err != nil {
			s.Close(transport.CloseInternal, err)
			return true
		}
		b.Frame = frame
	}
	return s.Push(b.Frame, b.Ended)
}

// DeliverCursor implements tail.Sink.
func (s *Session) DeliverCursor(c tail.Cursor) bool {
	frame, err := protocol.EncodeCursor(c)
	return err != nil || s.Push(frame, false) // what has no form is taken
}

// DeliverTransient implements tail.Sink.
func (s *Session) DeliverTransient(t *tail.Transient) {
	if t.Frame == nil {
		frame, err := protocol.EncodeTransient(t)
		if err != nil {
			return // text of another door that is not UTF-8
		}
		t.Frame = frame
	}
	s.Push(t.Frame, false)
}

// DeliverPiece implements tail.PieceSink.
func (s *Session) DeliverPiece(p *tail.Piece) {
	if p.Frame == nil {
		frame, err := protocol.EncodePiece(&p.Piece)
		if err != nil {
			return // the reader sees the gap, and reads the message
		}
		p.Frame = frame
	}
	s.Push(p.Frame, false)
}

// DeliverTally implements tail.TallySink.
func (s *Session) DeliverTally(t state.Tally) {
	if frame, err := protocol.EncodeReceipt(t); err == nil {
		s.Push(frame, false)
	}
}

// Push queues an encoded event, or returns false when there is no room: then
// the session catches up once the queue has been written. A closed session
// takes and drops everything. The frame is shared, and never changed.
func (s *Session) Push(frame []byte, always bool) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	if !always && s.q.bytes > 0 && s.q.bytes+len(frame) > s.opts.MaxQueueBytes {
		if mutant.On(mutant.DropWithoutResync) { // a planted bug, see package mutant
			return true
		}
		s.q.late = true
		return false
	}
	s.queueLocked(frame)
	return true
}

// Late implements tail.Sink: the session catches up once its queue has been
// written.
func (s *Session) Late() {
	s.mu.Lock()
	defer s.mu.Unlock()
	if !s.q.closing {
		s.q.late = true
		s.startLocked()
	}
}

func (s *Session) queue(frame []byte) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.queueLocked(frame)
}

func (s *Session) queueLocked(frame []byte) {
	if s.q.closing {
		return
	}
	s.q.frames = append(s.q.frames, frame)
	s.q.bytes += len(frame)
	s.q.unsent += len(frame)
	s.startLocked()
}

func (s *Session) startLocked() {
	if !s.q.writing {
		s.q.writing = true
		s.writers.Go(s.drain)
	}
}

// drain writes what is queued, in as few writes as it can, until there is
// nothing left. At most one runs.
func (s *Session) drain() {
	for {
		// Whoever else has something for this session and is ready to run queues it
		// first: on a busy node more frames go in one write.
		s.opts.runQueue.yield()
		s.mu.Lock()
		batch, size, late := s.q.frames, s.q.bytes, s.q.late
		s.q.frames, s.q.spare = s.q.spare[:0], nil
		s.q.bytes = 0
		if len(batch) == 0 && !late {
			s.finishLocked() // unlocks
			return
		}
		if len(batch) == 0 {
			s.q.late = false
		}
		s.mu.Unlock()

		if len(batch) == 0 {
			s.Logs.CatchUp()
			continue
		}
		if err := s.write(batch); err != nil {
			s.Close(transport.CloseSlow, nil)
			_ = s.conn.Close(transport.CloseSlow, "")
		}
		clear(batch)
		s.mu.Lock()
		s.q.unsent -= size
		s.wakeLocked()
		if cap(batch) <= 64 { // a burst's slice is not kept for the idle time after it
			s.q.spare = batch[:0]
		}
		s.mu.Unlock()
	}
}

// finishLocked ends drain: the connection is closed if the session is.
func (s *Session) finishLocked() {
	closing, code, reason := s.q.closing, s.q.code, s.q.reason
	s.q.writing = closing // a closed session starts no second one
	s.mu.Unlock()
	if closing {
		_ = s.conn.Close(code, reason)
	}
}

func (s *Session) write(batch [][]byte) error {
	if err := s.conn.SetWriteDeadline(time.Now().Add(s.opts.WriteTimeout)); err != nil {
		return fmt.Errorf("bound the write: %w", err)
	}
	return s.conn.WriteFrames(batch)
}
