package replicas

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/quorate/quorate/cluster"
	"github.com/quorate/quorate/node/internal/peer"
	"github.com/quorate/quorate/node/route"
	"github.com/quorate/quorate/raftnet"
	"github.com/quorate/quorate/wire"
	"github.com/quorate/quorate/wire/bin"
)

const (
	// workingSetKey names the search working set in a replica's stable store.
	workingSetKey = "search working set"
	// workingSetEvery is the least time between two saves of it, and how often a replica that has one
	// looks for new followers and installed snapshots.
	workingSetEvery = 5 * time.Second
	// minCacheRoom is below how many free bytes the search cache counts as full.
	minCacheRoom = 4 << 20
	// minStepBytes is the least that a step of loading counts for, so that a load that finds nothing ends too.
	minStepBytes = 16 << 10
)

// restoreWorkingSet takes the working set that the replica has saved, and those of the shards that it comes from.
func (r *Replica) restoreWorkingSet(ended []*Replica) error {
	saved, err := r.stable.Get([]byte(workingSetKey))
	if err != nil {
		return fmt.Errorf("read the search working set of shard %d: %w", r.ID, err)
	}
	err = r.Search.WorkingSet.Merge(saved, r.Slots)
	r.Search.WorkingSet.TakeUnsaved()
	for _, parent := range ended {
		all, _ := parent.Search.WorkingSet.Since(0)
		err = errors.Join(err, r.Search.WorkingSet.Merge(all, r.Slots))
	}
	if err != nil {
		r.logger.Warn("search filters are not preloaded, so the first searches may be slow", "error", err)
	}
	return nil
}

// saveWorkingSet writes the working set, unless the disk has it already.
func (r *Replica) saveWorkingSet() error {
	r.saving.Lock()
	defer r.saving.Unlock()
	all, _ := r.Search.WorkingSet.Since(0)
	saved, err := r.stable.Get([]byte(workingSetKey))
	if err == nil && !bytes.Equal(saved, all) {
		err = r.stable.Set([]byte(workingSetKey), all)
	}
	if err != nil {
		return fmt.Errorf("save the search working set of shard %d: %w", r.ID, err)
	}
	return nil
}

// ClearWorkingSet empties the search working set, also on the disk. It may name an app that was deleted
// while the replica was away.
func (r *Replica) ClearWorkingSet() error {
	r.Search.WorkingSet.Clear(r.State.Record().Applied)
	return r.saveWorkingSet()
}

// ServeWorkingSet answers [route.MethodWorkingSet], whose request is | shard | entries |.
func (s *Set) ServeWorkingSet(body []byte) error {
	in := bin.NewReader(body)
	id, entries := wire.ShardID(in.Uvarint()), in.Rest() //nolint:gosec // another number names no replica, or one without those slots
	r := s.Get(id)
	if in.Err() != nil || r == nil {
		return wire.Errorf(wire.CodeStaleRoute, "", "no replica of shard %d here", id)
	}
	return r.Search.WorkingSet.Merge(entries, r.Slots)
}

// searchWarmup keeps the search cache of a replica ready for when it leads.
type searchWarmup struct {
	set     *Set
	replica *Replica
	send    peer.Transport

	// The state at the last load.
	reloads, applied uint64
	behind           bool // the searches of the working set

	sent     map[raftnet.Server]uint64 // the working set's clock, as far as each follower has it
	leads    bool                      // at the last call of replicate
	nextSave time.Time
	unsaved  bool
}

// RunSearchWarmup loads, saves and replicates a replica's search working set, until ctx is done.
func (s *Set) RunSearchWarmup(ctx context.Context, r *Replica, send peer.Transport) {
	w := &searchWarmup{set: s, replica: r, send: send, reloads: r.State.Reloads(), sent: map[raftnet.Server]uint64{}}
	defer func() {
		w.nextSave = time.Time{}
		w.save()
	}()
	w.load(ctx, true)
	for {
		w.save()
		w.replicate(ctx)
		var again <-chan time.Time
		if w.unsaved || r.Search.WorkingSet.Len() > 0 {
			again = time.After(workingSetEvery)
		}
		select {
		case <-r.Search.WorkingSet.Changed():
		case <-r.wakeWarmup:
		case <-again:
		case <-ctx.Done():
			return
		}
		w.load(ctx, false)
	}
}

// load loads the pending filters, up to half of the cache. A replica that starts may lead at any moment, so it is
// not paced, but only fills free room.
func (w *searchWarmup) load(ctx context.Context, starting bool) {
	r, cache := w.replica, w.set.filters
	// A snapshot voids what was loaded, and a replica that was catching up may have lacked the filters.
	reloads, applied := r.State.Reloads(), r.State.Record().Applied
	if reloads != w.reloads || w.behind && applied > w.applied {
		r.Search.WorkingSet.Reload()
	}
	w.reloads, w.applied, w.behind = reloads, applied, applied < r.Search.WorkingSet.Clock()
	for left := cache.Limit() / 2; left > 0 && (!starting || cache.Room() >= minCacheRoom) && ctx.Err() == nil; {
		select {
		case w.set.warming <- struct{}{}:
		case <-ctx.Done():
			return
		}
		loaded, work := r.Search.Warm(r.State)
		<-w.set.warming
		if left -= max(loaded, minStepBytes); work == 0 {
			return
		}
		if !starting {
			_ = r.Pace(ctx, work) // the loop ends with ctx
		}
	}
	r.Search.WorkingSet.DropPending()
}

// replicate sends a leader's news to its followers. One that fails gets them with the next call.
// It does so once more after a leadership, whose successor may have joined only just.
func (w *searchWarmup) replicate(ctx context.Context) {
	r, led := w.replica, w.leads
	if w.leads = r.Leads(); !w.leads && !led || r.Search.WorkingSet.Len() == 0 || !cluster.KnowsLargeShards(w.set.opts.Meta.Table()) {
		clear(w.sent)
		return
	}
	members, _ := r.Raft.Membership().Members() // it fails only if the replica is closing
	sent := make(map[raftnet.Server]uint64, len(members))
	for _, m := range members {
		if m.Node != w.set.opts.Self.Node {
			sent[m.Server] = w.sendSince(ctx, m.Node, w.sent[m.Server])
		}
	}
	w.sent = sent
}

// sendSince sends a follower the entries after a value of the clock, and returns how far it has them now.
func (w *searchWarmup) sendSince(ctx context.Context, to wire.NodeID, has uint64) uint64 {
	entries, clock := w.replica.Search.WorkingSet.Since(has)
	if entries == nil {
		return clock
	}
	ctx, cancel := context.WithTimeout(ctx, peer.StatusTimeout)
	defer cancel()
	if _, err := w.send(ctx, to, route.MethodWorkingSet, append(bin.AppendUvarint(nil, uint64(w.replica.ID)), entries...)); err != nil {
		return has
	}
	return clock
}

// save writes a changed working set if it is time to, and the disk has room.
func (w *searchWarmup) save() {
	r := w.replica
	if w.unsaved = r.Search.WorkingSet.TakeUnsaved() || w.unsaved; !w.unsaved || time.Now().Before(w.nextSave) || w.set.Full(r.ID) {
		return
	}
	if err := r.saveWorkingSet(); err != nil {
		r.logger.Warn("the first searches after a restart may be slow", "error", err)
	}
	w.unsaved, w.nextSave = false, time.Now().Add(workingSetEvery)
}
