// Package reclaim gives the disk space of deleted data back, after a large deletion or on request.
//
// It keeps every log entry that another replica needs. Unless an operator says otherwise, it also
// keeps those that a point-in-time restore needs. A disk that is nearly full has other priorities:
// see package disk.
package reclaim

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"slices"
	"sync/atomic"
	"time"

	"github.com/quorate/quorate/clock"
	"github.com/quorate/quorate/cluster"
	"github.com/quorate/quorate/internal/tasks"
	"github.com/quorate/quorate/node/internal/admin/adminapi"
	"github.com/quorate/quorate/node/internal/router/peer"
	"github.com/quorate/quorate/node/internal/shards/replicas"
	"github.com/quorate/quorate/node/route"
	"github.com/quorate/quorate/raftlog"
	"github.com/quorate/quorate/transport/mux"
	"github.com/quorate/quorate/wire"
)

const (
	roundInterval = time.Minute
	// A deletion is large from largeBytes, and from one part in largeShare of the state.
	largeBytes, largeShare = 16 << 20, 10
	// So is a fall of the live rows by one part in fallShare, which is well above the sampling error.
	fallShare = 5
	// A deletion may still be running when it is noticed. So for followUpRounds, one part in
	// followUpShare of a large one is reclaimed too. What remains then is less than a fifth of the whole.
	followUpRounds, followUpShare = 10, 4
)

// Stores are the node's log store and state store: see [raftlog.Stores].
type Stores interface {
	StateUsage(ctx context.Context) (raftlog.StateUsage, error)
	LogUsage(from map[uint32]uint64) (live, deleted uint64, err error)
	CompactState(ctx context.Context) error
	CompactLog(ctx context.Context) error
	CanFlush() bool
	Flush() error
	IsNew() bool
	ReclaimNote() ([]byte, error)
	SetReclaimNote(note []byte) error
}

// Options configure a [Reclaimer].
type Options struct {
	Self     wire.NodeID
	Stores   Stores
	Replicas *replicas.Set
	Table    func() *cluster.Table
	Mux      *mux.Mux
	// AppliedByAll returns, for each shard whose replicas all respond, the last entry that all have applied.
	AppliedByAll func(context.Context, *cluster.Table) map[cluster.Life]uint64
	DiskFull     func() bool
	Logger       *slog.Logger
}

// Reclaimer frees the space of deleted data on one node.
//
// Deleted data stays in two places: in the tables of the state until later writes cause a compaction,
// and in the Raft logs until later entries push it out. On a quiet node neither ever happens.
//
// In each round in which a replica has applied something, the node samples its state. That finds
// every kind of deletion, also from before a restart, and costs apply nothing. A large deletion shows
// as deleted rows, or as a fall of the live rows if Pebble has compacted them already. The node then
// notes where its logs end, compacts the state, and truncates the logs up to there as soon as
// replicas and backups allow. The note is durable, so a restart only delays the work.
type Reclaimer struct {
	opts              Options
	note              *noteStore
	reclaimable, held atomic.Uint64

	turn      chan struct{} // cap 1: held by the round or request that owns the fields below
	usage     raftlog.StateUsage
	sampledAt []Position
}

// New returns a reclaimer that continues where the node's last process stopped.
func New(opts Options) (*Reclaimer, error) {
	text, err := opts.Stores.ReclaimNote()
	if err != nil {
		return nil, fmt.Errorf("read the progress of reclaiming: %w", err)
	}
	r, first := &Reclaimer{opts: opts, turn: make(chan struct{}, 1)}, new(note)
	if !opts.Stores.IsNew() {
		for _, replica := range opts.Replicas.All() {
			first.Inherited = append(first.Inherited, Position{replica.Life, replica.Raft.Status().LastIndex})
		}
	}
	r.note = newNoteStore(text, first, opts.Stores.SetReclaimNote)
	return r, r.note.update(func(*note) {})
}

// Space returns the last estimate of the bytes that can be reclaimed, and of those that wait for a backup.
func (r *Reclaimer) Space() (reclaimable, held uint64) { return r.reclaimable.Load(), r.held.Load() }

// Run reclaims after large deletions, until ctx is done.
func (r *Reclaimer) Run(ctx context.Context) error {
	for clock.Sleep(ctx, roundInterval) == nil {
		if err := r.inTurn(ctx, func() error { return r.round(ctx) }); err != nil && ctx.Err() == nil {
			r.opts.Logger.Warn("the space of deleted data was not reclaimed", "error", err)
		}
	}
	return nil
}

func (r *Reclaimer) inTurn(ctx context.Context, work func() error) error {
	select {
	case r.turn <- struct{}{}:
		defer func() { <-r.turn }()
		return errors.Join(work(), r.publish())
	case <-ctx.Done():
		return ctx.Err()
	}
}

func (r *Reclaimer) round(ctx context.Context) error {
	// The stores may have compacted what an old sample shows as deleted.
	if !slices.Equal(r.applied(), r.sampledAt) || r.usage.Deleted >= largeDeletion(r.usage) {
		if err := r.sample(ctx); err != nil {
			return err
		}
	}
	if r.opts.DiskFull() {
		return nil
	}
	compact := false
	err := r.note.update(func(n *note) { compact = n.plan(r.usage, r.sampledAt) })
	if err == nil && compact {
		err = r.reclaimState(ctx)
	}
	return errors.Join(err, r.reclaimLogs(ctx, false))
}

func largeDeletion(u raftlog.StateUsage) uint64 { return max(largeBytes, u.Disk/largeShare) }

// plan advances the note by one round, and reports whether to compact the state.
func (n *note) plan(u raftlog.StateUsage, applied []Position) bool {
	n.Rounds = max(n.Rounds-1, 0)
	switch {
	case u.Deleted >= largeDeletion(u), n.Peak >= u.Live+max(largeBytes, n.Peak/fallShare):
		n.Peak, n.Rounds, n.Cuts, n.CompactLog = u.Live, followUpRounds, applied, true
	case u.Live >= max(largeBytes, n.Peak+n.Peak/16): // in steps, because each is a write
		n.Peak = u.Live
	}
	return n.Rounds > 0 && u.Deleted >= largeDeletion(u)/followUpShare
}

func (r *Reclaimer) sample(ctx context.Context) error {
	applied := r.applied()
	// A follower gathers its writes, and keeps old tables open meanwhile.
	for _, replica := range r.opts.Replicas.All() {
		if err := replica.State.Settle(); err != nil {
			return fmt.Errorf("write the rows of shard %d: %w", replica.ID, err)
		}
	}
	usage, err := r.opts.Stores.StateUsage(ctx)
	if err != nil {
		return err
	}
	r.usage, r.sampledAt = usage, applied
	return nil
}

func (r *Reclaimer) reclaimState(ctx context.Context) error {
	r.opts.Logger.Info("reclaiming the space of deleted rows", "estimated_bytes", r.usage.Deleted)
	return errors.Join(r.publish(), r.opts.Stores.CompactState(ctx), r.sample(ctx))
}

// publish updates what Space returns.
func (r *Reclaimer) publish() error {
	_, free, err := r.opts.Stores.LogUsage(r.pendingCuts(false))
	all := free
	if cuts := r.pendingCuts(true); err == nil && len(cuts) > 0 {
		_, all, err = r.opts.Stores.LogUsage(cuts)
	}
	r.reclaimable.Store(r.usage.Deleted + free)
	r.held.Store(all - min(all, free))
	return err
}

// Reclaim frees what it can on this node, however little that is.
func (r *Reclaimer) Reclaim(ctx context.Context, request adminapi.ReclaimRequest) (result adminapi.Reclaimed, _ error) {
	size := func() uint64 {
		live, deleted, _ := r.opts.Stores.LogUsage(nil) // publish reports the error
		return r.usage.Disk + live + deleted
	}
	err := r.inTurn(ctx, func() error {
		if err := errors.Join(r.sample(ctx), r.note.update(func(n *note) { n.Cuts, n.CompactLog = r.sampledAt, true })); err != nil {
			return err
		}
		before := size()
		err := errors.Join(r.reclaimState(ctx), r.reclaimLogs(ctx, request.IgnoreBackups))
		result.Freed = before - min(before, size())
		return err
	})
	result.Reclaimable, result.Held = r.Space()
	return result, err
}

// ReclaimAll runs Reclaim on all storage nodes that this one reaches. It needs no quorum.
func (r *Reclaimer) ReclaimAll(ctx context.Context, request adminapi.ReclaimRequest) []adminapi.Reclaimed {
	nodes := peer.Members(r.opts.Table())
	results := make([]adminapi.Reclaimed, len(nodes))
	_ = tasks.All(nodes, func(i int, n cluster.Node) error { // each result has its error
		var err error
		if results[i], err = r.reclaimOn(ctx, n, request); err != nil {
			results[i].Error = err.Error()
		}
		results[i].Node = n.ID
		return nil
	})
	return results
}

func (r *Reclaimer) reclaimOn(ctx context.Context, n cluster.Node, request adminapi.ReclaimRequest) (adminapi.Reclaimed, error) {
	if !r.linked(n.ID) {
		return adminapi.Reclaimed{}, fmt.Errorf("node %s cannot reach it", r.opts.Self)
	}
	// The stream has no time limit, so a short call goes first.
	if _, missing := peer.Gather[Backups](ctx, r.opts.Mux.Call, []cluster.Node{n}, route.MethodKnownBackups, Backups{}); len(missing) > 0 {
		return adminapi.Reclaimed{}, errors.New("it does not respond, or runs an older version")
	}
	return peer.CallStream[adminapi.Reclaimed](ctx, r.opts.Mux, n.ID, route.MethodReclaim, request)
}
