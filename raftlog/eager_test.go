package raftlog

import (
	"math/rand/v2"
	"slices"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/hashicorp/raft"

	"github.com/quorate/quorate/virtual"
)

// stepped is stores whose syncer stops before and after each sync, and two shards' logs in them.
type stepped struct {
	t      *testing.T
	disk   *vfs.MemFS
	stores *Stores
	logs   [2]Eager
	steps  chan struct{}
	free   atomic.Bool // durable work does not stop
}

func inSteps(t *testing.T, run func(t *testing.T, s *stepped)) {
	t.Helper()
	virtual.Test(t, func(t *testing.T) {
		s := &stepped{t: t, disk: vfs.NewCrashableMem(), steps: make(chan struct{})}
		s.stores = openStores(t, s.disk, Options{RecentBytes: 1, Disk: func(DiskOp) {
			if !s.free.Load() {
				<-s.steps
			}
		}})
		defer func() {
			close(s.steps)
			s.must(s.stores.Close())
		}()
		for i := range s.logs {
			g, err := s.stores.Group(uint32(i + 1))
			s.must(err)
			s.logs[i] = Eager{g}
		}
		run(t, s)
	})
}

func (s *stepped) must(err error) {
	s.t.Helper()
	if err != nil {
		s.t.Fatal(err)
	}
	synctest.Wait()
}

func (s *stepped) step() {
	select {
	case s.steps <- struct{}{}:
	default:
	}
	synctest.Wait()
}

// cut returns where the logs would end after a power cut now, and the first shard's term.
func (s *stepped) cut(unsyncedPercent int) (last [2]uint64, term uint64) {
	left := openStores(s.t, s.disk.CrashClone(vfs.CrashCloneCfg{UnsyncedDataPercent: unsyncedPercent, RNG: rand.New(rand.NewPCG(1, 1))}), Options{})
	for i := range slices.Backward(last[:]) {
		g, err := left.Group(uint32(i + 1))
		s.must(err)
		last[i], _ = g.LastIndex()
		for index := range last[i] {
			s.must(g.GetLog(index+1, new(raft.Log)))
		}
		term, err = g.GetUint64([]byte("CurrentTerm"))
		s.must(err)
	}
	s.must(left.Close())
	return last, term
}

// TestPowerCutAtEachStep plays each order of five steps: a write of either shard, or a step of the syncer.
// What was said to be synced is there after a power cut behind any of them.
func TestPowerCutAtEachStep(t *testing.T) {
	for order := range 3 * 3 * 3 * 3 {
		inSteps(t, func(t *testing.T, s *stepped) {
			var written [2]uint64
			var told, awaited [2]atomic.Uint64
			for step, rest := 0, 3*order; step < 5; step, rest = step+1, rest/3 {
				if i := rest % 3; i == 2 {
					s.step()
				} else {
					written[i]++
					index, log := written[i], s.logs[i]
					s.must(log.StoreLog(&raft.Log{Index: index, Term: 1, Data: make([]byte, 20<<10)})) // two fill a block, which is written at once
					log.AfterSync(func() { told[i].Store(index) })
					go func() {
						if log.Await(index) == nil {
							raise(&awaited[i], index)
						}
					}()
					synctest.Wait()
				}
				last, _ := s.cut(order % 2 * 50)
				for i, log := range s.logs {
					if synced := log.Synced(written[i]); last[i] < synced || told[i].Load() != synced || awaited[i].Load() != synced {
						t.Fatalf("order %d, step %d: the disk has %d; synced %d, told %d, awaited %d", order, step, last[i], synced, told[i].Load(), awaited[i].Load())
					}
				}
			}
		})
	}
}

func TestShardsShareASync(t *testing.T) {
	inSteps(t, func(t *testing.T, s *stepped) {
		for i := range uint64(10) {
			s.must(s.logs[i%2].StoreLog(entry(i/2+1, 1)))
		}
		for range 20 {
			s.step()
		}
		if last, _ := s.cut(0); last != [2]uint64{5, 5} || s.stores.Metrics().Syncs != 2 {
			t.Errorf("the disk has %v after %d syncs, want all after 2", last, s.stores.Metrics().Syncs)
		}
	})
}

func TestUnsyncedEntriesAreRead(t *testing.T) {
	inSteps(t, func(t *testing.T, s *stepped) {
		s.must(s.logs[0].StoreLogs(entries(1, 3, 1)))
		var got raft.Log
		if s.must(s.logs[0].GetLog(2, &got)); string(got.Data) != "2@1" {
			t.Errorf("entry 2 is %q", got.Data)
		}
	})
}

// TestWhatWaitsTakesAllAlong: each of these is on the disk when it returns, behind the entries before it.
func TestWhatWaitsTakesAllAlong(t *testing.T) {
	for name, c := range map[string]struct {
		do         func(Eager) error
		last, term uint64
	}{
		"a term":          {func(e Eager) error { return e.SetUint64([]byte("CurrentTerm"), 2) }, 3, 2},
		"a truncation":    {func(e Eager) error { return e.DeleteRange(3, 3) }, 2, 0},
		"a configuration": {func(e Eager) error { return e.StoreLog(&raft.Log{Index: 4, Term: 1, Type: raft.LogConfiguration}) }, 4, 0},
	} {
		inSteps(t, func(t *testing.T, s *stepped) {
			s.must(s.logs[0].StoreLogs(entries(1, 3, 1)))
			s.free.Store(true) // the syncer has stopped already
			s.must(c.do(s.logs[0]))
			if last, term := s.cut(0); last[0] != c.last || term != c.term {
				t.Errorf("after %s the log ends at %d in term %d, want %d in %d", name, last[0], term, c.last, c.term)
			}
		})
	}
}

func TestHungSyncPromisesNothing(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		s := openStores(t, vfs.NewMem(), Options{Fatal: func(error) {}, Disk: func(DiskOp) { time.Sleep(time.Minute) }}) // of the bubble's clock
		defer func() { _ = s.Close() }()
		g, _ := s.Group(1)
		log := Eager{g}
		if err := log.StoreLog(entry(1, 1)); err != nil {
			t.Fatal(err)
		}
		log.AfterSync(func() { t.Error("it was told of a sync that came too late") })
		if err := log.Await(1); err == nil || log.Synced(1) != 0 {
			t.Errorf("%v, and synced up to %d", err, log.Synced(1))
		}
	})
}
