package files

import (
	"context"
	"errors"
	"sync"
	"time"

	"github.com/quorate/quorate/clock"
	"github.com/quorate/quorate/wire"
)

const (
	// payEvery is how often a node tries to bring the others what they have not taken, and
	// maxTries for how long: then they have compared their files with the objects.
	payEvery, maxTries = time.Minute, int(walkEvery / time.Minute)
	// maxOwed is how many copies it remembers for that.
	maxOwed = 10_000
)

// owed is a copy that a node did not take when a file came.
type owed struct {
	node    wire.NodeID
	at      Place
	content Content
	tries   int
}

// debts are the copies that this node owes others, or itself.
type debts struct {
	mu  sync.Mutex
	all []owed
}

func (d *debts) add(o owed) {
	d.mu.Lock()
	defer d.mu.Unlock()
	if len(d.all) < maxOwed {
		d.all = append(d.all, o)
	}
}

func (d *debts) take() []owed {
	d.mu.Lock()
	defer d.mu.Unlock()
	all := d.all
	d.all = nil
	return all
}

// Pay brings nodes the copies that they did not take when files came here, until ctx is done.
func (s *Steward) Pay(ctx context.Context) error {
	for clock.Sleep(ctx, payEvery) == nil {
		away := map[wire.NodeID]bool{} // or full
		for _, o := range s.c.debts.take() {
			away[o.node] = away[o.node] || ctx.Err() != nil || s.c.pay(ctx, o) != nil
			if o.tries++; away[o.node] && o.tries < maxTries {
				s.c.debts.add(o)
			}
		}
	}
	return nil
}

// pay brings a node a copy, unless it has got one meanwhile. An error is the node's.
func (c *Cluster) pay(ctx context.Context, o owed) error {
	if err := c.has(ctx, o.node, o.content); !errors.Is(err, ErrAbsent) {
		return err
	}
	one := copying{enough: 1, owe: func(wire.NodeID, Content) {}}
	defer one.abort()
	one.add(ctx, c, o.node)
	from, err := c.Open(ctx, o.at, o.content)
	if err != nil {
		return nil // nobody can give it now: it is left to the node itself
	}
	defer func() { _ = from.Close() }()
	content, err := one.read(from)
	if err != nil {
		return err
	}
	return one.commit(content, c.nodes.Go)
}

// has tells whether a node has a copy; ErrAbsent: it has not.
func (c *Cluster) has(ctx context.Context, node wire.NodeID, content Content) error {
	if node == c.nodes.Self() {
		if c.shelf.has(content) {
			return nil
		}
		return ErrAbsent
	}
	from, err := c.get(ctx, node, content, content.Size)
	if err != nil {
		return err
	}
	return from.Close()
}
