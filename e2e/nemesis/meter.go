package main

import (
	"fmt"
	"strconv"
	"sync"
	"time"

	"github.com/quorate/quorate/client"
	"github.com/quorate/quorate/wire"
)

// pauses holds the longest times from the start of a send to its acknowledgement, and to its delivery.
type pauses struct{ send, delivery time.Duration }

func (p pauses) longest() time.Duration { return max(p.send, p.delivery) }

// stream is a conversation with one sender, whose n-th message has the body n.
type stream struct {
	id    wire.ConversationID
	began []time.Time // start time of each send
}

// reader is one subscription to a stream.
type reader struct {
	stream   *stream
	user     wire.UserID
	received int
	resumed  time.Duration // time from the meter's start until a message sent after it was delivered; 0 until then
}

// meter checks that every reader gets each message once and in order, and measures the pauses.
// Its lock also guards its streams and readers.
type meter struct {
	mu      sync.Mutex
	start   time.Time
	pauses  pauses
	readers []*reader
}

// restart discards the pauses measured so far. Sends in flight are measured from now.
func (m *meter) restart(now time.Time) {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.start, m.pauses = now, pauses{}
	for _, r := range m.readers {
		r.resumed = 0
	}
}

func (m *meter) addReader(s *stream, user wire.UserID) *reader {
	m.mu.Lock()
	defer m.mu.Unlock()
	r := &reader{stream: s, user: user}
	m.readers = append(m.readers, r)
	return r
}

// sending records the start of a send, and returns the message's body.
func (m *meter) sending(s *stream, now time.Time) []byte {
	m.mu.Lock()
	defer m.mu.Unlock()
	s.began = append(s.began, now)
	return []byte(strconv.Itoa(len(s.began)))
}

func (m *meter) acknowledged(s *stream, seq wire.Seq, now time.Time) error {
	m.mu.Lock()
	defer m.mu.Unlock()
	if int(seq) != len(s.began) {
		return fmt.Errorf("send %d to %s is acknowledged as message %d", len(s.began), s.id, seq)
	}
	m.pauses.send = max(m.pauses.send, min(now.Sub(s.began[seq-1]), now.Sub(m.start)))
	return nil
}

func (m *meter) delivered(r *reader, got *client.Message, now time.Time) error {
	m.mu.Lock()
	defer m.mu.Unlock()
	if want := r.received + 1; int(got.Seq) != want || string(got.Body) != strconv.Itoa(want) || want > len(r.stream.began) {
		return fmt.Errorf("after %d messages of %s, %s gets message %d with the body %q", r.received, r.stream.id, r.user, got.Seq, got.Body)
	}
	began := r.stream.began[r.received]
	r.received++
	m.pauses.delivery = max(m.pauses.delivery, min(now.Sub(began), now.Sub(m.start)))
	if r.resumed == 0 && began.After(m.start) {
		r.resumed = now.Sub(m.start)
	}
	return nil
}

// reading is a snapshot of a meter.
type reading struct {
	pauses
	deliveries int
	missing    int           // outstanding deliveries of messages whose send has begun
	waiting    int           // readers with no delivery of a message sent after the meter's start
	resumed    time.Duration // the longest resume time among the other readers
}

func (m *meter) read() reading {
	m.mu.Lock()
	defer m.mu.Unlock()
	now := reading{pauses: m.pauses}
	for _, r := range m.readers {
		now.deliveries += r.received
		now.missing += len(r.stream.began) - r.received
		now.resumed = max(now.resumed, r.resumed)
		if r.resumed == 0 {
			now.waiting++
		}
	}
	return now
}
