package mux

import (
	"bytes"
	"context"
	"log/slog"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/quorate/quorate/transport"
	"github.com/quorate/quorate/wire"
)

// TestTwoProcessesOfOneNode: the others stay with one of them, and it is said
// once; when that one ends, the other has the place.
func TestTwoProcessesOfOneNode(t *testing.T) {
	bubble(t, func(t *testing.T, w *world) {
		var log bytes.Buffer // of n2, until it has stopped
		w.opts.Logger = slog.New(slog.NewTextHandler(&log, nil))
		n2 := w.start("n2", &handler{})
		w.opts.Logger = nil
		displaced := 0
		w.opts.Displaced = func(error) { displaced++ } // the two run in one bubble, and only one is told
		w.start("n1", &handler{})
		l, err := w.net.Listen("elsewhere")
		if err != nil {
			t.Fatal(err)
		}
		m, err := New("n1", "test", l, w.net.Dialer("n1"), addresses{}, &handler{}, w.opts)
		if err != nil {
			t.Fatal(err)
		}
		first := w.nodes["n1"]
		second := w.run("n1", m, l)
		w.nodes["n1"] = first
		for range 100 { // both want the connection, all the time
			_, _ = first.call("n2", "x")
			_, _ = second.call("n2", "x")
			time.Sleep(100 * time.Millisecond)
		}
		synctest.Wait()
		if n := n2.Metrics().Connects; n > 10 {
			t.Errorf("%d connections, want them to settle", n)
		}
		if displaced == 0 {
			t.Error("neither process is told to end")
		}
		_, one := first.call("n2", "x")
		_, other := second.call("n2", "x")
		if (one == nil) == (other == nil) {
			t.Errorf("calls of the two: %v, %v, want one to have the place", one, other)
		}
		loser := second
		if one != nil {
			loser = first
		}
		if loser == second {
			w.stop("n1")
		} else {
			second.stop()
			second.tasks.Wait()
			_ = second.listener.Close()
		}
		for range 12 {
			_, _ = loser.call("n2", "x")
			time.Sleep(time.Second)
		}
		if _, err := loser.call("n2", "x"); err != nil {
			t.Errorf("with the place free: %v", err)
		}
		w.nodes["n1"] = loser
		w.stop("n1")
		w.stop("n2")
		if n := strings.Count(log.String(), "two processes say that they are one node"); n != 1 {
			t.Errorf("it is said %d times:\n%s", n, &log)
		}
	})
}

// TestGivenUpDialsAreNoRivals: a busy node comes late to connections that their
// dialer has given up, and does not take the next one for another process's.
func TestGivenUpDialsAreNoRivals(t *testing.T) {
	bubble(t, func(t *testing.T, w *world) {
		w.start("n2", &handler{})
		for range 6 {
			conn, err := w.net.Dial(t.Context(), "n1", "n2")
			if err != nil {
				t.Fatal(err)
			}
			if err := conn.WriteFrames([][]byte{hello{cluster: "test", node: "n1", minLevel: 1, maxLevel: 1}.encode()}); err != nil {
				t.Fatal(err)
			}
			if _, err := conn.ReadFrame(); err != nil {
				t.Fatal(err)
			}
		}
		w.opts.Displaced = func(err error) { t.Error(err) }
		w.start("n1", &handler{})
		w.mustCall("n1", "n2")
	})
}

// hostListener takes what follows a slash in the dialer's address for its machine, and the rest for its node.
type hostListener struct{ transport.NodeListener }

func (l hostListener) Accept(ctx context.Context) (transport.NodeConn, error) {
	conn, err := l.NodeListener.Accept(ctx)
	return hostConn{conn}, err
}

type hostConn struct{ transport.NodeConn }

func (c hostConn) Peer() wire.NodeID {
	id, _, _ := strings.Cut(string(c.NodeConn.Peer()), "/")
	return wire.NodeID(id)
}

// startOn starts a process that dials from host, which is NODE/MACHINE, and listens at addr.
func (w *world) startOn(host wire.NodeID, addr string) (_ *running, displaced *atomic.Bool) {
	w.t.Helper()
	l, err := w.net.Listen(addr)
	if err != nil {
		w.t.Fatal(err)
	}
	displaced = new(atomic.Bool)
	id, _, _ := strings.Cut(string(host), "/")
	m, err := New(wire.NodeID(id), "test", hostListener{l}, w.net.Dialer(host), addresses{}, &handler{}, Options{
		CheckVisits: true, IsEdge: func(id wire.NodeID) bool { return id == "e1" }, Displaced: func(error) { displaced.Store(true) },
	})
	if err != nil {
		w.t.Fatal(err)
	}
	return w.run(host, m, l), displaced
}

// TestPeersChooseTheSameEdge: one peer has met the original first and the other the copy, and they can dial neither.
func TestPeersChooseTheSameEdge(t *testing.T) {
	for _, lead := range []time.Duration{0, time.Millisecond, ageTolerance, time.Minute} {
		bubble(t, func(t *testing.T, w *world) {
			w.startOn("n1", "n1")
			w.startOn("n2", "n2")
			first, firstOut := w.startOn("e1/a", "a")
			w.mustCall("e1/a", "n1")
			time.Sleep(lead)
			second, secondOut := w.startOn("e1/b", "b")
			w.mustCall("e1/b", "n2")
			first.Connect("n2")
			second.Connect("n1")
			time.Sleep(time.Second)
			if firstOut.Load() == secondOut.Load() || lead > 0 && (firstOut.Load() || first.Metrics().Losses > 0) {
				t.Errorf("lead %v: displaced %t and %t; the first has %+v", lead, firstOut.Load(), secondOut.Load(), first.Metrics())
			}
		})
	}
}

// TestRestartIsNoDuplicate: the peer still has the link of a process that has lost its power.
func TestRestartIsNoDuplicate(t *testing.T) {
	for _, id := range []wire.NodeID{"e1", "n1"} {
		for addr, limit := range map[string]time.Duration{string(id): 300 * time.Millisecond, "moved": 2100 * time.Millisecond} {
			bubble(t, func(t *testing.T, w *world) {
				w.startOn("n2", "n2")
				old, _ := w.startOn(id+"/a", string(id))
				w.mustCall(id+"/a", "n2")
				w.cut(string(id)+"/a", "n2")
				old.stop()
				_ = old.listener.Close()
				began := time.Now()
				next, displaced := w.startOn(id+"/b", addr)
				_, err := next.Visit(t.Context(), "n2", 1, nil)
				w.mustCall(id+"/b", "n2")
				if took := time.Since(began); err != nil || displaced.Load() || took > limit {
					t.Errorf("%s at %s: %v after %v, displaced %t", id, addr, err, took, displaced.Load())
				}
			})
		}
	}
}

// TestReplacedStorageNodeReturns: its successor may have voted meanwhile, and stays.
func TestReplacedStorageNodeReturns(t *testing.T) {
	bubble(t, func(t *testing.T, w *world) {
		w.startOn("n2", "n2")
		_, oldOut := w.startOn("n1/a", "a")
		w.mustCall("n1/a", "n2")
		w.cut("n1/a", "n2")
		time.Sleep(5 * time.Second)
		next, _ := w.startOn("n1/b", "b")
		w.mustCall("n1/b", "n2")
		w.heal("n1/a", "n2")
		time.Sleep(3 * time.Second)
		if !oldOut.Load() || next.Metrics().Losses > 0 {
			t.Errorf("displaced %t; the successor has %+v", oldOut.Load(), next.Metrics())
		}
	})
}

func FuzzProcess(f *testing.F) {
	f.Add([]byte{1, 7, 1, 9, 3})
	f.Fuzz(func(t *testing.T, frame []byte) {
		if h, err := (hello{maxLevel: 5}).decodeProcess(frame, time.Now()); err == nil && (h.minLevel > h.maxLevel || h.process.olderThan(h.process)) {
			t.Errorf("decoded %+v", h)
		}
	})
}
