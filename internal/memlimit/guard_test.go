package memlimit

import (
	"context"
	"log/slog"
	"runtime"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"
)

// model is a process whose memory only a collection measures.
type model struct {
	*Guard

	other, images, sessions atomic.Int64
	live                    atomic.Int64
	collections             atomic.Uint64
}

const modelSession = 90 << 10

func (m *model) inUse() int64 {
	return m.other.Load() + m.images.Load() + m.sessions.Load()*modelSession
}
func (m *model) Read() (int64, uint64) { return m.live.Load(), m.collections.Load() }

func (m *model) Collect() {
	m.live.Store(m.inUse())
	m.collections.Add(1)
}

func withModel(t *testing.T, test func(t *testing.T, m *model, b Budgets)) {
	synctest.Test(t, func(t *testing.T) {
		m, b := &model{}, For(Minimum)
		m.other.Store(40 * mib)
		m.Collect()
		m.Guard = NewGuard(GuardOptions{
			Budgets: b, Meter: m, Connections: func() int { return int(m.sessions.Load()) }, Images: m.images.Load, Logger: slog.New(slog.DiscardHandler),
		})
		ctx, cancel := context.WithCancel(t.Context())
		var job sync.WaitGroup
		job.Go(func() { _ = m.Run(ctx) })
		defer job.Wait()
		defer cancel()
		synctest.Wait()
		test(t, m, b)
	})
}

func TestWaveOfSignInsStopsAtTheThreshold(t *testing.T) {
	withModel(t, func(t *testing.T, m *model, b Budgets) {
		for range 10_000 { // 2,000 a second, and the runtime never collects by itself
			if time.Sleep(500 * time.Microsecond); m.Admit() {
				m.sessions.Add(1)
			}
		}
		s := m.Status()
		if !s.Full || s.Used < b.RefuseAbove || m.inUse() > b.RefuseAbove+8*mib || int64(s.Refused)+m.sessions.Load() != 10_000 || m.collections.Load() > 10 {
			t.Errorf("%d sessions take %d MiB after %d collections: %+v", m.sessions.Load(), m.inUse()/mib, m.collections.Load(), s)
		}
	})
}

func TestHysteresis(t *testing.T) {
	withModel(t, func(t *testing.T, m *model, b Budgets) {
		between := (b.RefuseAbove + b.AcceptBelow) / 2
		for i, step := range []struct {
			used int64
			full bool
		}{{between, false}, {b.RefuseAbove + 1, true}, {between, true}, {b.AcceptBelow - 1, false}, {between, false}} {
			if m.other.Store(step.used); !m.Full() { // a full node may be idle, so it must collect by itself
				m.Collect()
			}
			if time.Sleep(minPause + 2*idleInterval); m.Admit() == step.full {
				t.Errorf("step %d: %+v", i, m.Status())
			}
		}
	})
}

func TestImagesRefuseNobody(t *testing.T) {
	withModel(t, func(t *testing.T, m *model, b Budgets) {
		m.other.Store(b.RefuseAbove - mib)
		m.images.Store(b.ImageRendering)
		m.Collect()
		if time.Sleep(time.Minute); !m.Admit() || m.collections.Load() > 3+uint64(time.Minute/minPause) {
			t.Errorf("after %d collections: %+v", m.collections.Load(), m.Status())
		}
	})
}

func TestNodeWithRoomForcesNoCollection(t *testing.T) {
	withModel(t, func(t *testing.T, m *model, _ Budgets) {
		m.sessions.Store(100)
		if time.Sleep(time.Hour); !m.Admit() || m.collections.Load() != 1 {
			t.Errorf("after %d collections: %+v", m.collections.Load(), m.Status())
		}
	})
}

func TestProcessCountsLiveAndOutsideMemory(t *testing.T) {
	var anonymous uint64
	p := Process{Anonymous: func() uint64 { return anonymous }}
	measure := func() int64 {
		p.Collect()
		used, _ := p.Read()
		return used
	}
	before := measure()
	kept := make([]byte, 64*mib)
	during := measure()
	runtime.KeepAlive(kept)
	after := measure()
	anonymous = 1 << 30
	if outside := measure(); during-before < 60*mib || after-before > 4*mib || outside < 900*mib {
		t.Errorf("%d MiB, %d with 64 more, %d without them, and %d with 1 GiB resident", before/mib, during/mib, after/mib, outside/mib)
	}
}
