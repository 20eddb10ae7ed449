package admission

import (
	"context"
	"sync"
	"time"

	"golang.org/x/time/rate"

	"github.com/quorate/quorate/clock"
)

// A lone sign-in wakes this node, a shard's leader and a follower several times, which costs more than its
// reads. So beyond a low rate they start in waves, and share those messages and wake-ups.
const (
	waveEvery = 50 * time.Millisecond
	// The rate limit, per second, of sign-ins that never wait for a wave.
	loneBurst, loneRate = 32, 20
	// A wave with fewer than minWave saves nothing, and may hold up a program that signs in one user
	// after another. After one, there are none for wavePause.
	minWave   = 4
	wavePause = time.Second
)

// waves gathers sign-ins, in effect from about 80 a second. A program whose four or more workers sign
// in back to back therefore gets about 20 sign-ins a second from each. The metrics do not count the
// wait for a wave.
type waves struct {
	lone *rate.Limiter

	mu          sync.Mutex
	start       time.Time // of the newest wave
	size        int       // of that one; 0 after a pause
	pausedUntil time.Time
}

func newWaves() *waves { return &waves{lone: rate.NewLimiter(loneRate, loneBurst)} }

// await returns when a sign-in may start.
func (w *waves) await(ctx context.Context) {
	if wait := w.join(time.Now()); wait > 0 {
		_ = clock.Sleep(ctx, wait) // the sign-in fails by itself if ctx is done
	}
}

func (w *waves) join(now time.Time) (wait time.Duration) {
	w.mu.Lock()
	defer w.mu.Unlock()
	if w.lone.AllowN(now, 1) || now.Before(w.pausedUntil) {
		return 0
	}
	if !now.Before(w.start) {
		if 0 < w.size && w.size < minWave {
			w.size, w.pausedUntil = 0, now.Add(wavePause)
			return 0
		}
		w.start, w.size = now.Add(waveEvery), 0
	}
	w.size++
	return w.start.Sub(now)
}
