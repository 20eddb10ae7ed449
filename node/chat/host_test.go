package chat

import (
	"context"
	"io"
	"slices"
	"sync"
	"testing"
	"time"

	"github.com/quorate/quorate/node/door"
	"github.com/quorate/quorate/node/tail"
	"github.com/quorate/quorate/shard/kernel"
	"github.com/quorate/quorate/shard/state"
	"github.com/quorate/quorate/shard/state/statetest"
	"github.com/quorate/quorate/wire"
)

// testHost is one shard with a real state, hub and edge, and without Raft. It counts queries.
type testHost struct {
	Host
	t     *testing.T
	hub   *tail.Hub
	edge  *tail.Edge
	tasks sync.WaitGroup

	mu           sync.Mutex
	st           *statetest.State
	queries      int
	beforeFollow func(state.LogKey)
}

func newTestHost(t *testing.T) *testHost {
	t.Helper()
	h := &testHost{t: t, beforeFollow: func(state.LogKey) {}}
	h.hub = tail.NewHub(func(log state.LogKey, user wire.UserID) (tail.Grant, error) {
		return tail.GrantOf(&h.st.Queries, log, user)
	})
	h.st = statetest.Open(t, state.Options{Applied: h.hub.Applied})
	h.hub.Lead(true)
	h.edge = tail.NewEdge(h, tail.Options{})
	t.Cleanup(func() {
		h.edge.Close()
		h.hub.Lead(false)
		h.tasks.Wait()
	})
	return h
}

func (h *testHost) Change(_ context.Context, header kernel.Header, c kernel.Command) (kernel.Result, error) {
	h.mu.Lock()
	defer h.mu.Unlock()
	return h.st.Do(time.Now().UnixMilli(), header, c)
}

func (h *testHost) do(actor wire.UserID, c kernel.Command) {
	if r, err := h.Change(h.t.Context(), kernel.Header{App: "app", Actor: actor}, c); err != nil || r.Refusal != kernel.None {
		h.t.Errorf("%T: %v, %v", c, r.Refusal, err)
	}
}

// runJobs does what a leader does for timers and the outbox.
func (h *testHost) runJobs() {
	due, err := h.st.DueTimers(time.Now().UnixMilli(), 100)
	if err != nil {
		h.t.Fatal(err)
	}
	if len(due) > 0 {
		h.do("", &kernel.Sweep{Timers: due})
	}
	batches, err := h.st.OutboxBatches(100, func(wire.Slot) bool { return false })
	if err != nil {
		h.t.Fatal(err)
	}
	for _, b := range batches {
		h.do("", &kernel.DeliverOutbox{Rows: b.Rows})
		for i := range b.Rows {
			h.do("", &kernel.AckOutbox{Rows: []kernel.OutboxRef{b.Rows[i].OutboxRef}})
		}
	}
}

func (h *testHost) Question(_ context.Context, app wire.AppID, user wire.UserID, _ string, question []byte) ([]byte, error) {
	h.mu.Lock()
	defer h.mu.Unlock()
	h.queries++
	return Execute(h.st.State, app, user, question)
}

func (h *testHost) takeQueries() (n int) {
	h.mu.Lock()
	defer h.mu.Unlock()
	n, h.queries = h.queries, 0
	return n
}

func (h *testHost) Follow(r tail.Request) (*tail.Subscription, error) {
	h.beforeFollow(r.Log)
	return h.edge.Subscribe(r)
}

func (*testHost) Divide(_ wire.AppID, roots []string) [][]string { return [][]string{roots} }
func (*testHost) Settings(wire.AppID) door.ChatSettings          { return door.ChatSettings{} }
func (*testHost) Shard(state.LogKey) (wire.ShardID, bool)        { return 1, true }
func (h *testHost) Go(task func(context.Context))                { h.tasks.Go(func() { task(h.t.Context()) }) }

func (h *testHost) Open(ctx context.Context, _ wire.ShardID, _ int) (tail.Stream, error) {
	up, down, done := make(chan []byte, 1000), make(chan []byte, 1000), make(chan struct{})
	end := sync.OnceFunc(func() { close(done) })
	h.tasks.Go(func() { _ = h.hub.Serve(ctx, "n1", "n1/1", stream{down, up, done, end}) })
	return stream{up, down, done, end}, nil
}

type stream struct {
	out, in chan []byte
	done    chan struct{}
	end     func()
}

func (s stream) Send(m []byte) error { s.out <- slices.Clone(m); return nil }
func (s stream) Close() error        { s.end(); return nil }

func (s stream) Recv() ([]byte, error) {
	select {
	case m := <-s.in:
		return m, nil
	case <-s.done:
		return nil, io.EOF
	}
}
