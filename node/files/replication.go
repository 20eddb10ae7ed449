package files

import (
	"context"
	"crypto/sha256"
	"errors"
	"io"
	"log/slog"
	"slices"
	"sync/atomic"
	"time"

	"github.com/quorate/quorate/mutant"
	"github.com/quorate/quorate/wire"
)

const (
	// readBytes is how much of a file is read at a time.
	readBytes = 32 << 10
	// stalled is how long another node may take no more of a file before it is
	// stored without it.
	stalled = 10 * time.Second
)

// Stream carries messages between two nodes, as a mux.Stream does.
type Stream interface {
	Send(message []byte) error
	Recv() ([]byte, error)
	Close() error
}

// Nodes is the cluster as the store sees it.
type Nodes interface {
	Self() wire.NodeID
	// Of returns the nodes that have the files of a place.
	Of(at Place) []wire.NodeID
	// Others returns the nodes beside those: one of them has the files for a while after a shard has moved.
	Others(at Place) []wire.NodeID
	// Go runs a task in a goroutine that the node waits for when it stops; false: it
	// stops already.
	Go(task func()) bool
	// Open opens a stream that the other node's Cluster serves.
	Open(ctx context.Context, to wire.NodeID, request []byte) (Stream, error)
}

// Cluster keeps files on the disks of a cluster's nodes. It is a [Store].
type Cluster struct {
	shelf  *Shelf
	nodes  Nodes
	logger *slog.Logger

	puts, gets       *places       // for clients
	served, received chan struct{} // one for each that is under way, for other nodes

	damages   atomic.Int64  // copies that were not as they had been written
	removed   chan struct{} // one was, and has to be replaced
	debts     debts         // copies that a node did not take
	trouble   atomic.Value  // string: with the bucket, as Health has it
	ownership atomic.Value  // [Health.Ownership]
}

var _ Store = (*Cluster)(nil)

// NewCluster returns the store of a node. It needs no closing.
func NewCluster(shelf *Shelf, nodes Nodes, logger *slog.Logger) *Cluster {
	return &Cluster{
		shelf: shelf, nodes: nodes, logger: logger,
		puts: newPlaces(maxPuts), gets: newPlaces(maxGets),
		served: make(chan struct{}, maxGets), received: make(chan struct{}, 2*maxPuts),
		removed: make(chan struct{}, 1),
	}
}

func take(places chan struct{}) bool {
	select {
	case places <- struct{}{}:
		return true
	default:
		return false
	}
}

// taker takes one copy of a file.
type taker interface {
	// take takes a piece, whose first byte is pieceBytes.
	take(piece []byte) error
	// commit returns when the copy is synced.
	commit(c Content) error
	abort()
}

// Put implements Store.
func (c *Cluster) Put(ctx context.Context, at Place, r io.Reader) (Content, error) {
	if err := c.puts.enter(at.App); err != nil {
		return Content{}, err
	}
	defer c.puts.leave(at.App)
	nodes := c.nodes.Of(at)
	copies := copying{enough: len(nodes)/2 + 1, owe: func(node wire.NodeID, content Content) {
		c.debts.add(owed{node: node, at: at, content: content})
	}}
	if mutant.On(mutant.LonelyFile) { // a planted bug, see package mutant
		copies.enough = 1
	}
	defer copies.abort()
	for _, node := range nodes {
		copies.add(ctx, c, node)
	}
	content, err := copies.read(r)
	if err != nil {
		return Content{}, err
	}
	return content, copies.commit(content, c.nodes.Go)
}

// Begin implements Store: files go to a node.
func (c *Cluster) Begin(context.Context, Place, time.Duration) (url string, content Content, err error) {
	return "", Content{}, nil
}

// Link implements Store: files come from a node.
func (c *Cluster) Link(context.Context, Place, Content, Served) (string, error) { return "", nil }

// Remove implements Store: the stewards do it.
func (c *Cluster) Remove(context.Context, Place, Content) error { return nil }

func (c *Cluster) taker(ctx context.Context, node wire.NodeID) (taker, error) {
	if node == c.nodes.Self() {
		a, err := c.shelf.begin()
		return localTaker{a}, err
	}
	s, err := c.nodes.Open(ctx, node, request{want: wantPut}.encode())
	return remoteTaker{s}, err
}

type localTaker struct{ a *arrival }

func (l localTaker) take(piece []byte) error {
	_, err := l.a.Write(piece[1:])
	return err
}
func (l localTaker) commit(c Content) error { return l.a.commit(c) }
func (l localTaker) abort()                 { l.a.abort() }

type remoteTaker struct{ s Stream }

func (r remoteTaker) take(piece []byte) error {
	late := time.AfterFunc(stalled, func() { _ = r.s.Close() })
	defer late.Stop()
	err := r.s.Send(piece)
	if errors.Is(err, io.EOF) { // it has ended it, and said why
		if _, why := r.answer(); why != nil {
			return why
		}
	}
	return err
}

func (r remoteTaker) commit(c Content) error {
	if err := r.take(appendContent([]byte{pieceEnd}, c)); err != nil {
		return err
	}
	late := time.AfterFunc(3*stalled, func() { _ = r.s.Close() })
	defer late.Stop()
	kind, err := r.answer()
	if err == nil && kind != pieceDone {
		err = errMessage
	}
	return errors.Join(err, r.s.Close())
}

func (r remoteTaker) answer() (kind byte, err error) {
	m, err := r.s.Recv()
	switch {
	case err != nil:
		return 0, err
	case len(m) == 0:
		return 0, errMessage
	case m[0] == pieceFailed:
		return 0, reasonOf(m)
	}
	return m[0], nil
}

func (r remoteTaker) abort() { _ = r.s.Close() }

// copying is a file on its way to several disks.
type copying struct {
	copies []nodeCopy
	enough int                        // how many must have it
	failed []wire.NodeID              // these will not
	err    error                      // why the last one of them does not
	owe    func(wire.NodeID, Content) // is told of each that could not have what all were sent
}

// nodeCopy is the copy of one node.
type nodeCopy struct {
	taker

	node wire.NodeID
}

func (c *copying) add(ctx context.Context, from *Cluster, node wire.NodeID) {
	t, err := from.taker(ctx, node)
	if err != nil {
		c.err, c.failed = err, append(c.failed, node)
		return
	}
	c.copies = append(c.copies, nodeCopy{t, node})
}

// read hands what r has to all copies. It goes on without those that fail, as long as
// there are enough.
func (c *copying) read(r io.Reader) (Content, error) {
	hash := sha256.New()
	content := Content{}
	piece := make([]byte, 1+readBytes)
	piece[0] = pieceBytes
	for {
		if len(c.copies) < c.enough {
			return content, c.tooFew()
		}
		n, err := fill(r, piece[1:])
		hash.Write(piece[1 : 1+n])
		content.Size += int64(n)
		if n > 0 {
			c.copies = slices.DeleteFunc(c.copies, func(t nodeCopy) bool { return c.drops(t, t.take(piece[:1+n])) })
		}
		switch {
		case errors.Is(err, io.EOF):
			hash.Sum(content.Sum[:0])
			return content, nil
		case err != nil:
			return content, err
		}
	}
}

// fill reads until p is full. Unlike io.ReadFull it tells the end from a sender who was
// cut off.
func fill(r io.Reader, p []byte) (n int, err error) {
	for n < len(p) && err == nil {
		var more int
		more, err = r.Read(p[n:])
		n += more
	}
	return n, err
}

func (c *copying) drops(t nodeCopy, err error) bool {
	if err != nil {
		c.err, c.failed = err, append(c.failed, t.node)
		t.abort()
	}
	return err != nil
}

func (c *copying) tooFew() error {
	if errors.Is(c.err, ErrFull) {
		return errors.Join(ErrTooFew, ErrFull)
	}
	return errors.Join(ErrTooFew, c.err)
}

// commit returns when enough copies are synced. The others go on.
func (c *copying) commit(content Content, start func(func()) bool) error {
	done := make(chan error, len(c.copies))
	for _, t := range c.copies {
		commit := func() {
			err := t.commit(content)
			if err != nil {
				c.owe(t.node, content)
			}
			done <- err
		}
		if !start(commit) {
			commit() // the node stops
		}
	}
	left, have := len(c.copies), 0
	c.copies = nil // each ends itself
	for ; left > 0 && have < c.enough; left-- {
		if err := <-done; err != nil {
			c.err = err
		} else {
			have++
		}
	}
	if have < c.enough {
		return c.tooFew()
	}
	for _, node := range c.failed {
		c.owe(node, content)
	}
	return nil
}

func (c *copying) abort() {
	for _, t := range c.copies {
		t.abort()
	}
}
