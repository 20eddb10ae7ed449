package main

import (
	"fmt"
	"math/rand/v2"
	"strconv"
	"sync/atomic"
	"time"
)

const (
	chatsPerUser = 5 // each user has a chat with the next 5 users, and so has 10 chats in all
	bodyBytes    = 256
	markShare    = 0.5 // the fraction of messages that are marked as read
	idDigits     = 8
)

// workload draws messages from a fixed seed, and collects the drivers' errors.
type workload struct {
	users int
	rng   *rand.Rand
	drawn int

	current  atomic.Pointer[[]*message] // the latest batch of messages, with consecutive ids
	failure  atomic.Pointer[error]      // the first error of this trial
	userLost atomic.Bool                // a user is disconnected and does not reconnect
}

func newWorkload(users int) *workload {
	return &workload{users: users, rng: rand.New(rand.NewPCG(1, 2))}
}

// fail records an error, which fails the trial.
func (w *workload) fail(err error) { w.failure.CompareAndSwap(nil, &err) }

func userName(user int) string { return "u" + strconv.Itoa(user) }

// peersOf returns the other member of each of a user's chats.
func (w *workload) peersOf(user int) (peers []int) {
	for k := range chatsPerUser {
		peers = append(peers, (user+1+k)%w.users, (user-1-k+w.users)%w.users)
	}
	return peers
}

// firstMessages draws one message for each chat.
func (w *workload) firstMessages() []*message {
	return w.draw(w.users*chatsPerUser, func(i int) (int, bool) { return i, false })
}

// randomMessages draws n messages to uniformly random chats.
func (w *workload) randomMessages(n int) []*message {
	return w.draw(n, func(int) (int, bool) { return w.rng.IntN(w.users * chatsPerUser), w.rng.Float64() < markShare })
}

func (w *workload) draw(n int, choose func(i int) (chat int, mark bool)) []*message {
	all := make([]*message, n)
	for i := range all {
		m := &message{id: w.drawn + i}
		m.chat, m.mark = choose(i)
		m.from = m.chat % w.users
		m.to = (m.from + 1 + m.chat/w.users) % w.users
		if w.rng.IntN(2) == 0 {
			m.from, m.to = m.to, m.from
		}
		all[i] = m
	}
	w.drawn += n
	w.current.Store(&all)
	return all
}

// messageOf returns the current message whose id starts the text, or nil.
func (w *workload) messageOf(text []byte) *message {
	all := *w.current.Load()
	id, err := strconv.Atoi(string(text[:min(idDigits, len(text))]))
	if i := id - all[0].id; err == nil && i >= 0 && i < len(all) {
		return all[i]
	}
	return nil
}

// event holds the time at which something first happened, or nil if it has not.
type event struct{ atomic.Pointer[time.Time] }

// record stores the current time, and reports whether this is the first occurrence.
func (e *event) record() bool { return e.CompareAndSwap(nil, new(time.Now())) }

type message struct {
	id, chat, from, to int
	mark               bool

	due                    time.Time
	acked, arrived, marked event
	failed                 atomic.Bool // its send or its read mark failed, so no further event is expected
}

// arrive records that a user has the message, and reports whether they now have to mark it as read.
func (m *message) arrive(user int) bool {
	return m != nil && m.to == user && m.arrived.record() && m.mark
}

func (m *message) unfinished() bool {
	return m.acked.Load() == nil || m.arrived.Load() == nil || m.mark && m.marked.Load() == nil
}

// body returns the id followed by random text that needs no escaping in any protocol.
func (m *message) body() []byte {
	const letters = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-_"
	b := fmt.Appendf(make([]byte, 0, bodyBytes), "%0*d", idDigits, m.id)
	for len(b) < bodyBytes {
		b = append(b, letters[rand.IntN(len(letters))])
	}
	return b
}
