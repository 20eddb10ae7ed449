package replicas

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/quorate/quorate/cluster"
	"github.com/quorate/quorate/node/internal/peer"
	"github.com/quorate/quorate/node/route"
	"github.com/quorate/quorate/wire"
	"github.com/quorate/quorate/wire/bin"
)

const (
	// workingSetKey names the search working set in a replica's stable store.
	workingSetKey = "search working set"
	// workingSetEvery is the least time between two saves of it, and the retry interval for a follower.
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

	sent     map[wire.NodeID]uint64 // the working set's clock, as far as each follower has it
	nextSave time.Time
	unsaved  bool
}

// RunSearchWarmup loads, saves and replicates a replica's search working set, until ctx is done.
func (s *Set) RunSearchWarmup(ctx context.Context, r *Replica, send peer.Transport) {
	w := &searchWarmup{set: s, replica: r, send: send, sent: map[wire.NodeID]uint64{}}
	defer func() {
		w.nextSave = time.Time{}
		w.save()
	}()
	w.load(ctx, true)
	for {
		var retry <-chan time.Time
		if sent, saved := w.replicate(ctx), w.save(); !sent || !saved {
			retry = time.After(workingSetEvery)
		}
		select {
		case <-r.Search.WorkingSet.Changed():
		case <-r.wakeWarmup:
		case <-retry:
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
	for left := cache.Limit() / 2; left > 0 && (!starting || cache.Room() >= minCacheRoom) && ctx.Err() == nil; {
		select {
		case w.set.warming <- struct{}{}:
		case <-ctx.Done():
			return
		}
		bytes, work := r.Search.Warm(r.State)
		<-w.set.warming
		if left -= max(bytes, minStepBytes); work == 0 {
			return
		}
		if !starting {
			_ = r.Pace(ctx, work) // the loop ends with ctx
		}
	}
	r.Search.WorkingSet.DropPending()
}

// replicate sends a leader's news to its followers, and reports whether all have them.
func (w *searchWarmup) replicate(ctx context.Context) (done bool) {
	r := w.replica
	if !r.Leads() || !cluster.KnowsLargeShards(w.set.opts.Meta.Table()) {
		clear(w.sent)
		return true
	}
	members, err := r.Raft.Membership().Members()
	done = err == nil
	for _, m := range members {
		entries, clock := r.Search.WorkingSet.Since(w.sent[m.Node])
		if m.Node == w.set.opts.Self.Node || entries == nil {
			continue
		}
		ctx, cancel := context.WithTimeout(ctx, peer.StatusTimeout)
		_, err := w.send(ctx, m.Node, route.MethodWorkingSet, append(bin.AppendUvarint(nil, uint64(r.ID)), entries...))
		if cancel(); err == nil {
			w.sent[m.Node] = clock
		}
		done = done && err == nil
	}
	return done
}

// save writes the working set if it is time to, and reports whether the disk has its last change.
func (w *searchWarmup) save() (done bool) {
	r := w.replica
	if w.unsaved = r.Search.WorkingSet.TakeUnsaved() || w.unsaved; !w.unsaved {
		return true
	}
	if time.Now().Before(w.nextSave) || w.set.Full(r.ID) {
		return false
	}
	all, _ := r.Search.WorkingSet.Since(0)
	if err := r.stable.Set([]byte(workingSetKey), all); err != nil {
		r.logger.Warn("search working set not saved", "error", err)
	}
	w.unsaved, w.nextSave = false, time.Now().Add(workingSetEvery)
	return true
}
