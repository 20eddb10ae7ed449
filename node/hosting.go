package node

import (
	"context"
	"slices"

	"github.com/quorate/quorate/cluster"
	"github.com/quorate/quorate/node/holding"
)

// hosting is the part of a node that has the replicas which the meta group places here; see
// package holding.
type hosting struct{ *Node }

// open opens the replicas that the stores hold.
func (n hosting) open() (err error) {
	s := n.shards
	if s.ledger, err = holding.Open(n.stores); err != nil {
		return err
	}
	if s.ledger.Index > 0 {
		if err := n.openMissing(); err != nil {
			return err
		}
	}
	return n.follow(n.table())
}

// run follows the table, and has the replicas do their chores.
func (n hosting) run(ctx context.Context) error {
	defer func() {
		for _, h := range n.shards.all() {
			h.rest()
		}
	}()
	for {
		changed := n.meta.Changed()
		if err := n.follow(n.table()); err != nil {
			return err
		}
		for _, h := range n.shards.all() {
			if h.life.stop == nil {
				n.begin(ctx, h)
			}
		}
		select {
		case <-changed:
		case <-ctx.Done():
			return nil
		}
	}
}

// begin begins what a replica does on its own.
func (n hosting) begin(ctx context.Context, h *hosted) {
	ctx, h.life.stop = context.WithCancel(ctx)
	c := &chores{h: h, router: n.router, table: n.table, wall: n.env.Wall.Millis, logger: n.env.Logger.With("shard", h.id)}
	h.life.chores.Go(func() { c.runOutbox(ctx) })
	h.life.chores.Go(func() { c.runTimers(ctx) })
	h.life.chores.Go(func() { c.runPresence(ctx) })
	n.shards.outside.begin(h)
	if h.life.Generation > n.shards.self.Generation { // the cluster did not begin with it here
		n.backend.files.steward.Moved()
	}
}

// follow closes and deletes the replicas that a table does not place here, and opens those that it does.
func (n hosting) follow(table *cluster.Table) (err error) {
	s := n.shards
	s.changing <- struct{}{}
	defer func() { <-s.changing }()
	next, changes := s.ledger.Next(table, s.self, func(r holding.Replica) bool {
		h := s.get(r.Shard)
		return h != nil && h.sealed()
	})
	if !changes {
		return nil
	}
	if err := n.end(next); err != nil {
		return err
	}
	if s.ledger, err = holding.Commit(n.stores, next); err != nil {
		return err
	}
	if err := n.openMissing(); err != nil {
		return err
	}
	for _, heir := range next.Heirs {
		n.env.Logger.Info("a shard begins with the rows of its parents", "shard", heir.Shard, "slots", heir.Slots())
		if sh, _ := table.Shard(heir.Shard); sh.Placement.Preferred == n.cfg.Node {
			s.get(heir.Shard).net.Campaign()
		}
	}
	return nil
}

// end closes the replicas that end. The rows of sealed ones are on the disk afterwards.
func (n hosting) end(next *holding.Ledger) error {
	s := n.shards
	var ended []*hosted
	s.mu.Lock()
	s.mu.whole = false
	for _, r := range next.Ended {
		h := s.mu.byID[r.Shard]
		h.life.ended.Store(true)
		delete(s.mu.byID, r.Shard)
		ended = append(ended, h)
	}
	s.mu.Unlock()
	if err := closeAll(ended); err != nil {
		return err
	}
	for _, h := range ended {
		n.env.Logger.Info("a replica ends here", "shard", h.id, "slots", h.slots, "sealed", h.sealed())
	}
	if slices.ContainsFunc(ended, func(h *hosted) bool { return h.sealed() && !h.life.flushed.Load() }) {
		return n.stores.Flush()
	}
	return nil
}

// openMissing opens what the ledger names and is not open.
func (n hosting) openMissing() error {
	s := n.shards
	open := s.all()
	for _, r := range s.ledger.Replicas {
		if slices.ContainsFunc(open, func(h *hosted) bool { return h.id == r.Shard }) {
			continue
		}
		if err := s.open(r); err != nil {
			return err
		}
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	s.mu.whole = true
	return nil
}
