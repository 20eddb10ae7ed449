package fanout

import (
	"context"
	"log/slog"
	"sync"

	"github.com/quorate/quorate/node/internal/router/peer"
	"github.com/quorate/quorate/node/route"
	"github.com/quorate/quorate/shard/kernel"
	"github.com/quorate/quorate/wire"
)

// Cluster is what the fan-out needs of its node.
type Cluster interface {
	peer.Caller
	// Leader returns the shard of a slot, and the node that most likely leads it.
	Leader(slot wire.Slot) (wire.ShardID, wire.NodeID, bool)
	// Elected records a slot's new leader, which Leader returns from then on.
	Elected(slot wire.Slot, leader wire.NodeID)
	// Local returns this node's part of a shard, or nil. AllLocal returns those of all shards.
	Local(id wire.ShardID) *Shard
	AllLocal() []*Shard
	// Publishers returns the nodes that may have sent updates.
	Publishers() []wire.NodeID
	// Propose waits until a command is applied. A refusal is an error.
	Propose(ctx context.Context, c kernel.Command) error
}

// Service is the fan-out of one node.
//
// A change of a small conversation writes only its dirty mark, and then takes these steps:
//
//  1. The publisher at the conversation's leader computes each member's preview, counts and new
//     messages. The service sends them to the leaders of the members' slots, in one frame for each
//     node.
//  2. Those add the member's own settings, and pass the update to the nodes with the member's sessions.
//     They remember its revision, so that a read of the list does not trust the row.
//  3. The watch sends the chat, with the stored totals corrected by the chats that are ahead of their
//     rows.
//  4. After storeDelay the storer writes the rows, and then clears the mark unless it was set again.
//     Both commands are batched, and join other Raft entries.
//
// Any step may fail:
//
//   - If an update is lost, the user's change feed reports the stored row with a newer revision, and
//     the watch reads the chat. A loss in that feed shows in its offsets, and the watch resumes from
//     its last event.
//   - A new leader of the conversation publishes all marks again.
//   - A new leader of the user's slot asks all nodes for the unstored revisions before it serves lists.
//     After recoveryTimeout it goes on without a node, whose changes may be missing from totals and
//     order until they are stored.
//   - A full backlog drops chats, first those whose members' shard is down, and finds them again by
//     their marks.
type Service struct {
	self    wire.NodeID
	cluster Cluster
	logger  *slog.Logger

	mu     sync.Mutex
	queues map[wire.NodeID]*queue
}

// queue holds the updates for another node. One frame is in flight while the next one fills.
type queue struct {
	node    wire.NodeID
	frame   []byte
	sending bool
}

// maxFrameBytes bounds a queue. Further updates are dropped.
const maxFrameBytes = 2 << 20

// New returns the service of a node.
func New(self wire.NodeID, cluster Cluster, logger *slog.Logger) *Service {
	return &Service{self: self, cluster: cluster, logger: logger, queues: map[wire.NodeID]*queue{}}
}

// Run does a replica's work whenever it leads, until ctx is done.
func (s *Service) Run(ctx context.Context, sh *Shard) {
	for {
		select {
		case <-sh.elected:
		case <-ctx.Done():
			return
		}
		if t := sh.currentTerm(); t != nil && ctx.Err() == nil {
			s.runTerm(ctx, sh, t)
		}
	}
}

func (s *Service) runTerm(ctx context.Context, sh *Shard, t *term) {
	var jobs sync.WaitGroup
	defer jobs.Wait()
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	p := &publisher{chats: sh.chats, backlog: t.backlog, send: s.send, logger: s.logger}
	jobs.Go(func() { p.run(ctx, sync.OnceFunc(func() { close(t.scanned) })) })
	st := &storer{cluster: s.cluster, backlog: t.backlog, permits: sh.storing, logger: s.logger, failed: make(chan struct{}, 1)}
	jobs.Go(func() { st.run(ctx) })
	jobs.Go(func() { st.runRetries(ctx) })
	jobs.Go(func() { s.recoverRecent(ctx, sh.chats.Slots(), t) })
	t.await(ctx, nil)
}

// ServeUpdates handles a frame of updates from another node.
func (s *Service) ServeUpdates(body []byte) error {
	records, err := decodeFrame(body)
	s.route(records, true)
	return err
}

func (s *Service) send(records []record) { s.route(records, false) }

// route sends records to the leaders of their users' slots. A node that is no longer the leader forwards them, but each
// record is forwarded at most once.
func (s *Service) route(records []record, received bool) {
	local := newDeliveries()
	defer local.release()
	const usualNodes = 8
	idle := make([]*queue, 0, usualNodes)
	for _, r := range records {
		switch shard, node, ok := s.cluster.Leader(r.slot()); {
		case ok && node == s.self:
			local.add(shard, &r)
		case ok && !r.forwarded:
			r.forwarded = received
			idle = s.enqueue(idle, node, &r)
		}
	}
	for _, q := range idle {
		s.flush(q)
	}
	for i := range local.all {
		if sh := s.cluster.Local(local.all[i].shard); sh != nil {
			s.logLoss(sh.deliver(&local.all[i]))
		}
	}
}

// enqueue appends a record to a node's queue. If the caller must flush that queue, enqueue adds it to idle.
func (s *Service) enqueue(idle []*queue, node wire.NodeID, r *record) []*queue {
	s.mu.Lock()
	defer s.mu.Unlock()
	q := s.queues[node]
	if q == nil {
		q = &queue{node: node}
		s.queues[node] = q
	}
	if len(q.frame) < maxFrameBytes {
		q.frame = r.appendTo(q.frame)
	}
	if q.sending {
		return idle
	}
	q.sending = true
	return append(idle, q)
}

func (s *Service) flush(q *queue) {
	s.mu.Lock()
	frame := q.frame
	if q.sending = len(frame) > 0; !q.sending {
		s.mu.Unlock()
		return
	}
	q.frame = nil
	s.mu.Unlock()
	s.cluster.CallAsync(q.node, route.MethodChatUpdates, frame, func(_ []byte, err error) {
		s.logLoss(err)
		s.flush(q)
	})
	s.mu.Lock()
	defer s.mu.Unlock()
	if q.frame == nil && cap(frame) <= sendBytes { // the call has copied it
		q.frame = frame[:0]
	}
}

func (s *Service) logLoss(err error) {
	if err != nil {
		s.logger.Debug("chat updates are delayed until they are stored", "error", err)
	}
}
