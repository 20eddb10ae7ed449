package files

import (
	"context"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"slices"
	"sync/atomic"
	"time"

	"github.com/quorate/quorate/clock"
	"github.com/quorate/quorate/mutant"
	"github.com/quorate/quorate/wire"
)

const (
	// firstWalk is how long after its start a node compares its files with the objects,
	// and walkEvery how often.
	firstWalk, walkEvery = 10 * time.Second, time.Hour
	// walkAgain is how soon it tries again when some objects could not be seen, or files
	// not be copied.
	walkAgain = time.Minute
	// maxWalked is how many files are compared in one walk through the objects.
	maxWalked = 200_000
	// maxMissed is how many are copied before the next look at the objects.
	maxMissed = 1000
	// maxInRow is how many may fail one after another before it is given up for now.
	maxInRow = 10
)

// Class is the class of the objects that name files.
const Class = "_File"

// Objects are those of all apps that name files of this node's disk.
type Objects interface {
	// Each calls f with what each names, until it returns false. An error says that some
	// may be missing.
	Each(f func(at Place, c Content) bool) error
}

// errMissed ends a walk early.
var errMissed = errors.New("files: other nodes do not give the files that are missing here")

// Steward keeps the files of one node's disk as the objects say.
//
// Content is named by its hash, so there is nothing to order or merge, and a node that missed a file
// copies it from any other. Content has no reference count. The steward scans all objects once an hour
// instead, which costs little and cannot be wrong after a crash. A crash between storing content and
// recording it leaves content without an object, which is deleted after a day.
type Steward struct {
	c       *Cluster
	objects Objects
	wall    clock.Wall
	trusted clock.Trusted
	logger  *slog.Logger
	unnamed map[Sum]time.Time // since when no object names it

	turn          chan struct{} // who walks has it
	generation    uint32
	lacks         atomic.Bool
	moves, walked atomic.Uint64 // calls of Moved: all, and those before the last whole walk
	moved         chan struct{} // cap 1

	missing, lost atomic.Int64 // as Health has them
}

// NewSteward returns the steward of a node. The generation is that of its data: 1, and one
// more after each disk that was lost.
func NewSteward(c *Cluster, objects Objects, wall clock.Wall, generation uint32) *Steward {
	s := &Steward{c: c, objects: objects, wall: wall, logger: c.logger, unnamed: map[Sum]time.Time{}, turn: make(chan struct{}, 1), generation: generation, moved: make(chan struct{}, 1)}
	s.trusted = func() (time.Time, bool) { return wall(), true }
	s.lacks.Store(generation > 1 && !c.shelf.wasWhole(generation))
	return s
}

// Lacks tells whether other nodes may have files that are still to be copied to this disk.
func (s *Steward) Lacks() bool { return s.lacks.Load() || s.walked.Load() < s.moves.Load() }

// Moved says that the node has got objects whose files may be on other nodes.
func (s *Steward) Moved() {
	s.moves.Add(1)
	select {
	case s.moved <- struct{}{}:
	default:
	}
}

// Run compares files and objects from time to time, until ctx is done.
func (s *Steward) Run(ctx context.Context) error {
	for wait := firstWalk; s.rest(ctx, wait); {
		wait = walkEvery
		err := s.Walk(ctx)
		unseen := wire.CodeOf(err) == wire.CodeUnavailable
		if err != nil && !unseen && ctx.Err() == nil {
			s.logger.Warn("the files of this disk were not compared with the objects, later they are", "error", err)
		}
		switch {
		case unseen && s.Lacks():
			wait = time.Second // the objects of a new replica are on their way
		case unseen, s.Lacks():
			wait = walkAgain
		}
	}
	return nil
}

// Walk compares files and objects now, when nobody else does.
func (s *Steward) Walk(ctx context.Context) error {
	select {
	case s.turn <- struct{}{}:
	case <-ctx.Done():
		return context.Cause(ctx)
	}
	defer func() { <-s.turn }()
	return s.walk(ctx)
}

// walk compares all files of the disk with all objects: some directories at a time, so
// that what it remembers is bounded.
func (s *Steward) walk(ctx context.Context) error {
	began, collects := s.trusted()
	moves := s.moves.Load()
	dirs, err := s.c.shelf.directories()
	if err != nil {
		return err
	}
	unnamed := map[Sum]time.Time{}
	some := map[Sum]bool{} // true: an object names it
	from, whole := 0, true
	var found tally
	for i := range 256 {
		if dir := fmt.Sprintf("%02x", i); slices.Contains(dirs, dir) {
			sums, err := s.c.shelf.list(dir)
			if err != nil {
				return err
			}
			for _, sum := range sums {
				some[sum] = false
			}
		}
		if len(some) < maxWalked && i < 255 {
			continue
		}
		all, err := s.compare(ctx, &look{files: s.c.shelf, here: some, failed: map[Sum]bool{}, first: byte(from), last: byte(i)}, &found)
		if err != nil {
			return err
		}
		whole = whole && all
		if collects || mutant.On(mutant.CollectInDoubt) {
			s.sweep(some, unnamed, began)
		}
		clear(some)
		from = i + 1
	}
	s.unnamed = unnamed
	s.missing.Store(found.missing)
	s.lost.Store(found.lost)
	s.walked.Store(moves)
	if !whole || !s.lacks.Load() {
		return nil
	}
	err = s.c.shelf.markWhole(s.generation)
	s.lacks.Store(err != nil)
	return err
}

// compare marks the files that objects name, and copies those that are not here. In the end it adds those
// to found that it could not copy. whole: no other node can have one of these.
func (s *Steward) compare(ctx context.Context, l *look, found *tally) (whole bool, err error) {
	whole = true
	for counted := false; ctx.Err() == nil; counted = true {
		missing, now, err := l.round(ctx, s.objects, counted)
		if err != nil {
			return false, fmt.Errorf("go through the objects that name files: %w", err)
		}
		if len(missing) == 0 {
			found.missing += now.missing
			found.lost += now.lost
			break
		}
		if !counted {
			s.missing.Store(max(s.missing.Load(), found.missing+now.missing))
		}
		s.lacks.Store(true)
		all, err := s.copy(ctx, missing, l) // not while the objects are being read
		if err != nil {
			return false, err
		}
		whole = whole && all
	}
	return whole, context.Cause(ctx)
}

// copy copies files from other nodes, and notes those that it cannot have. whole: no other
// node can have one of these.
func (s *Steward) copy(ctx context.Context, missing []missed, l *look) (whole bool, err error) {
	inRow := 0
	whole = true
	for _, m := range missing {
		if _, tried := l.failed[m.content.Sum]; tried || l.here[m.content.Sum] {
			continue // two objects name it
		}
		err := s.c.fetch(ctx, m.at, m.content)
		if err == nil {
			l.here[m.content.Sum], inRow = true, 0
			s.missing.Add(-1)
			continue
		}
		gone := errors.Is(err, errGone)
		if !gone {
			inRow++
		}
		if inRow > maxInRow || ctx.Err() != nil {
			return false, errors.Join(errMissed, err)
		}
		l.failed[m.content.Sum] = gone
		whole = whole && gone
		s.logger.Warn("a file has one copy less than it should, and was not copied to this disk", "app", m.at.App, "object", m.at.ID, "error", err)
	}
	return whole, nil
}

// errGone says that all other nodes were asked for a file, and none has it.
var errGone = errors.New("files: no other node has it any more")

// fetch copies a file that should be on this disk from another node.
func (c *Cluster) fetch(ctx context.Context, at Place, content Content) error {
	errs := []error{ErrAbsent}
	gone := true
	for _, node := range slices.Concat(c.nodes.Of(at), c.nodes.Others(at)) {
		if node == c.nodes.Self() {
			continue
		}
		err := c.fetchFrom(ctx, node, content)
		if err == nil {
			return nil
		}
		errs = append(errs, err)
		gone = gone && errors.Is(err, ErrAbsent)
	}
	if gone {
		return errGone
	}
	return errors.Join(errs...)
}

func (c *Cluster) fetchFrom(ctx context.Context, node wire.NodeID, content Content) error {
	a, err := c.shelf.begin()
	if err != nil {
		return err
	}
	defer a.abort()
	from, err := c.get(ctx, node, content, 0)
	if err != nil {
		return err
	}
	defer func() { _ = from.Close() }()
	if _, err := io.CopyBuffer(a, onlyReader{from}, make([]byte, readBytes)); err != nil {
		return err
	}
	return a.commit(content)
}

type onlyReader struct{ io.Reader }
