package columns

import (
	"maps"
	"runtime"
	"slices"
	"sync"
	"sync/atomic"
	"time"
)

// entryBytes is about how much memory one value of a conversation or object takes.
const entryBytes = 250

// entriesFor returns how much of the room some bytes take.
func entriesFor(bytes int64) int { return int((bytes + entryBytes - 1) / entryBytes) }

// maxBuilds is for how many classes a node builds at once. Others are searched with what they have.
const maxBuilds = 64

// Room is the memory that indexes have together: those of all replicas of a node.
//
// Builds are charged to no request, and anyone with an app's key can start one. So they share half of
// the node's cores, and may fill only seven eighths of the room. When it is short, what no search has
// used for ten minutes goes first. Then indexes make way for columns, since a search without its index
// still runs in memory, while one without its column reads the class. What does not fit is tried again
// after a minute.
type Room struct {
	most int64 // values
	held atomic.Int64

	mu      sync.Mutex
	indexes map[*Index]struct{} // that are open

	building atomic.Int64 // beside held: an index that may not fit ends none that is in use
	shrinks  atomic.Bool  // somebody sees to it

	builds atomic.Int32  // classes that are being built for
	turns  chan struct{} // has a value for each of those builds that runs: half of the processors at most
}

// NewRoom returns room of so many bytes.
func NewRoom(bytes uint64) *Room {
	return &Room{most: int64(bytes / entryBytes), indexes: map[*Index]struct{}{}, turns: make(chan struct{}, max(runtime.GOMAXPROCS(0)/2, 1))}
}

// Bytes returns how much memory the indexes take.
func (r *Room) Bytes() int64 { return r.held.Load() * entryBytes }

// admit tells whether the build of another class may start. If so, dismiss must be called at its end.
func (r *Room) admit() bool {
	if r.builds.Add(1) > maxBuilds {
		r.dismiss()
		return false
	}
	return true
}

func (r *Room) dismiss() { r.builds.Add(-1) }

func (r *Room) enter(x *Index) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.indexes[x] = struct{}{}
}

func (r *Room) leave(x *Index) {
	r.mu.Lock()
	defer r.mu.Unlock()
	delete(r.indexes, x)
}

// forgetIdle gives up what nobody asks for in any index, and tells whether one may be built further. The
// caller holds the lock of none.
func (r *Room) forgetIdle() bool {
	for _, x := range r.open() {
		x.mu.Lock()
		x.forgetIdle()
		x.mu.Unlock()
		x.classes.forgetIdle()
	}
	return r.build(0)
}

// forgetSorted removes indexes of classes that no search has needed for some time, the least recently
// used first, until a build has room, and tells whether it has.
func (r *Room) forgetSorted(unused time.Duration) bool {
	for !r.build(0) {
		var in *class
		var oldest time.Time
		for _, x := range r.open() {
			for _, c := range x.classes.all() {
				if used, ok := c.oldestIndex(); ok && (in == nil || used.Before(oldest)) {
					in, oldest = c, used
				}
			}
		}
		if in == nil || time.Since(oldest) < unused {
			return false
		}
		in.removeOldestIndex()
	}
	return true
}

func (r *Room) open() []*Index {
	r.mu.Lock()
	defer r.mu.Unlock()
	return slices.Collect(maps.Keys(r.indexes))
}

// shrink ends those columns for which nobody has asked for longest, in any index, until the others have
// room. The caller holds the lock of none.
func (r *Room) shrink() {
	if !r.shrinks.CompareAndSwap(false, true) {
		return
	}
	defer r.shrinks.Store(false)
	for r.over() {
		var evict func()
		var oldest time.Time
		for _, x := range r.open() {
			x.mu.RLock()
			_, c := x.oldest()
			if c != nil && (evict == nil || c.asked.Before(oldest)) {
				evict, oldest = x.endOldest, c.asked
			}
			x.mu.RUnlock()
			if c, used := x.classes.oldest(); c != nil && (evict == nil || used.Before(oldest)) {
				evict, oldest = c.evict, used
			}
		}
		if evict == nil {
			return
		}
		evict()
	}
}

// take takes room for more values, or gives it back. What is there may grow past the room, until
// somebody shrinks it.
func (r *Room) take(more int) { r.held.Add(int64(more)) }

func (r *Room) over() bool { return r.held.Load() > r.most }

// build takes room for an index that begins, and tells whether there was enough: it leaves some for
// those that are there, which grow with what they are of.
func (r *Room) build(more int) bool {
	return r.building.Add(int64(more))+r.held.Load() <= r.most-r.most/8
}

// scarce tells whether what nobody asks for should go.
func (r *Room) scarce() bool { return r.held.Load()+r.building.Load() > r.most/2 }
