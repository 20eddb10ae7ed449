package admission

import (
	"context"
	"math/rand/v2"
	"sync"
	"time"

	"github.com/quorate/quorate/wire"
)

const (
	signInsPerProcessor = 16
	// maxSignInHold is how long a sign-in counts against the limit. One that takes longer waits for a shard.
	maxSignInHold = 250 * time.Millisecond
	// maxSignInWait is half of the time that the Go client gives a sign-in.
	maxSignInWait = time.Second
	// The bounds of the time over which refused clients are spread.
	minSpread, maxSpread = time.Second, 20 * time.Second
	// holdSamples is about how many sign-ins the mean hold time covers.
	holdSamples = 32
)

// SignIns bounds the sign-ins that a node runs at once, in all protocols. A nil SignIns admits everybody.
//
// A refusal carries a retry time, which spreads the refused clients over the time that the node needs
// for all of them. LeanMessage has no retry time: its frontend holds a returning client's socket for
// that time, at most 7.5 s, and then closes it. A first open gets error 4200.
//
// The app's own sessions and operator keys skip the queue. The sign-ins of a keyless edge are admitted
// by the storage nodes.
type SignIns struct {
	queue   *queue
	permits int
	waves   *waves

	mu       sync.Mutex
	meanHold time.Duration
	backlog  time.Time // when the refused clients would all be signed in, at the current rate
}

// NewSignIns returns the limit for a node with so many processors.
func NewSignIns(processors int) *SignIns {
	permits := signInsPerProcessor * max(2, processors)
	return &SignIns{queue: newQueue(permits, maxSignInWait), permits: permits, waves: newWaves(), meanHold: maxSignInHold}
}

// Admit waits for a sign-in's turn, and done must follow the sign-in. The error is a [wire.CodeUnavailable]
// with a RetryAfter.
func (s *SignIns) Admit(ctx context.Context, app wire.AppID) (done func(), _ error) {
	if s == nil {
		return func() {}, nil
	}
	if s.waves.await(ctx); !s.queue.acquire(ctx, string(app)) {
		return nil, &wire.Error{Code: wire.CodeUnavailable, Text: "too many clients are signing in at this node: try again", RetryAfter: s.retryAfter()}
	}
	began := time.Now()
	release := sync.OnceFunc(func() {
		s.mu.Lock()
		s.meanHold += (time.Since(began) - s.meanHold) / holdSamples
		s.mu.Unlock()
		s.queue.release()
	})
	timer := time.AfterFunc(maxSignInHold, release)
	return func() {
		timer.Stop()
		release()
	}, nil
}

// retryAfter spreads the refused clients over the time that the node needs to sign them all in.
func (s *SignIns) retryAfter() time.Duration {
	s.mu.Lock()
	defer s.mu.Unlock()
	now := time.Now()
	spread := min(max(s.backlog.Sub(now), 0)+s.meanHold/time.Duration(s.permits), maxSpread)
	s.backlog = now.Add(spread)
	spread = max(spread, minSpread)
	return spread/2 + rand.N(spread)
}

// Metrics returns the current counts.
func (s *SignIns) Metrics() Metrics { return s.queue.metrics() }
