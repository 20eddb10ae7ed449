package replicas

import (
	"cmp"
	"log/slog"
	"maps"
	"runtime"
	"slices"
	"sync"
	"sync/atomic"

	"github.com/quorate/quorate/clock"
	"github.com/quorate/quorate/cluster"
	"github.com/quorate/quorate/internal/tasks"
	"github.com/quorate/quorate/internal/tracing"
	"github.com/quorate/quorate/node/columns"
	"github.com/quorate/quorate/node/holding"
	"github.com/quorate/quorate/node/internal/delivery"
	"github.com/quorate/quorate/node/internal/requests/search"
	"github.com/quorate/quorate/node/internal/shards/disk"
	"github.com/quorate/quorate/node/route"
	"github.com/quorate/quorate/raftlog"
	"github.com/quorate/quorate/raftnet"
	"github.com/quorate/quorate/shard"
	"github.com/quorate/quorate/shard/kernel"
	"github.com/quorate/quorate/shard/state"
	"github.com/quorate/quorate/wire"
)

// unbatchedPerProcessor is the rate, in commands per second and processor, above which all commands wait for the group
// commit; see [shard.Beat]. A Raft round costs a leader and two followers about 0.5 ms of CPU time in total. Below this
// rate, unbatched rounds therefore use at most about a third of the CPU.
const unbatchedPerProcessor = 200

// Meta is the node's copy of the meta group.
type Meta interface {
	Table() *cluster.Table
	// Changed returns a channel that is closed at the next change of the table.
	Changed() <-chan struct{}
}

// Observer follows all replicas of the node. Its methods must not block.
type Observer interface {
	// Applied reports what an entry changed, before the replica's event sinks see it.
	// The argument is a value because a pointer would escape to the heap for every entry.
	Applied(a state.Applied, leads bool)
	// BecameLeader reports that a replica has begun to lead.
	BecameLeader()
}

// Options configure a [Set].
type Options struct {
	// Self is this node, with the generation of its store.
	Self    raftnet.Server
	Network raftnet.Network
	Meta    Meta
	// NewDelivery creates the event delivery of a replica that is being opened.
	NewDelivery func(*state.State, *slog.Logger) *delivery.Shard
	Observer    Observer
	// Tracer records the spans of messages. Nil: tracing is off.
	Tracer *tracing.Tracer
	// Trusted is the clock that timers use to delete old data.
	Trusted clock.Trusted
	// TimersFired is called with the timers that a leader has swept. It must not block.
	TimersFired func([]kernel.Timer)
	// Admission decides what the replicas may write when disks are full.
	Admission *disk.Admission
	// LeaderChanged is called as [shard.Options] describes. It may be nil.
	LeaderChanged func(cluster.Life, shard.Leadership)
	// Tuning is the base of each replica's options. The set overwrites the fields that it owns.
	Tuning shard.Options
	// Processors is the number of processors that the node may use. Default: GOMAXPROCS.
	Processors int
	// Memory is the number of bytes that the node may use. The indexes and the row cache get a share of it.
	Memory uint64
	// DecodedRows is how many conversations, members and idempotency key rings each replica caches in decoded form. The
	// defaults are those of [state.Options].
	DecodedRows int
	Wall        clock.Wall
	Fatal       func(error)
	Logger      *slog.Logger
}

// Set holds all replicas of this node.
type Set struct {
	opts        Options
	storage     storage
	installs    *raftnet.Limiter // bounds concurrent snapshot transfers
	groupCommit *shard.Beat
	indexes     *columns.Room
	filters     *search.Cache
	packed      *kernel.PackedCache
	keys        *kernel.KeyFilter

	loadingKeys atomic.Bool
	warming     chan struct{} // a lock, held while a replica loads search filters in the background

	leaderChanged chan struct{}   // capacity 1
	changing      chan struct{}   // a lock, held while replicas are opened, closed or quarantined
	ledger        *holding.Ledger // only Open and Run use it

	mu struct {
		sync.RWMutex
		byID     map[wire.ShardID]*Replica
		complete bool // byID has every replica that the ledger names
	}
}

// NewSet returns an empty set. [Set.Open] fills it.
func NewSet(stores *raftlog.Stores, opts Options) *Set {
	s := &Set{
		opts:          opts,
		storage:       storage{stores},
		installs:      raftnet.NewLimiter(2),
		groupCommit:   shard.NewBeat(unbatchedPerProcessor * cmp.Or(opts.Processors, runtime.GOMAXPROCS(0))),
		indexes:       columns.NewRoom(indexBytes(opts.Memory)),
		filters:       search.NewCache(searchBytes(opts.Memory)),
		packed:        kernel.NewPackedCache(packedBytes(opts.Memory)),
		keys:          kernel.NewKeyFilter(keyFilterBytes(opts.Memory)),
		leaderChanged: make(chan struct{}, 1),
		changing:      make(chan struct{}, 1),
		warming:       make(chan struct{}, 1),
	}
	s.mu.byID = map[wire.ShardID]*Replica{}
	return s
}

// Get returns the node's replica of a shard, or nil if none is in service.
func (s *Set) Get(id wire.ShardID) *Replica {
	s.mu.RLock()
	defer s.mu.RUnlock()
	if r := s.mu.byID[id]; r != nil && r.Difference() == nil {
		return r
	}
	return nil
}

// Current is Get for the shard as the table defines it. It returns nil for a replica from before
// or after a split or merge, which may have the same id.
func (s *Set) Current(table *cluster.Table, id wire.ShardID) *Replica {
	sh, _ := table.Shard(id)
	if r := s.Get(id); r != nil && r.Life == sh.Life() {
		return r
	}
	return nil
}

// ForRouter is Current with the latest table. It returns a nil interface if there is no replica.
func (s *Set) ForRouter(id wire.ShardID) route.Replica {
	if r := s.Current(s.opts.Meta.Table(), id); r != nil {
		return r
	}
	return nil
}

// All returns all replicas in no particular order, including quarantined ones.
func (s *Set) All() []*Replica {
	all, _ := s.List()
	return all
}

// List is All, and also reports whether the list is complete. It is incomplete while replicas
// are being opened.
func (s *Set) List() (all []*Replica, complete bool) {
	s.mu.RLock()
	defer s.mu.RUnlock()
	return slices.Collect(maps.Values(s.mu.byID)), s.mu.complete
}

// HaveLeaders reports whether every replica in service knows a leader.
func (s *Set) HaveLeaders() bool {
	for _, r := range s.All() {
		if r.Difference() != nil {
			continue
		}
		if l := r.Raft.Leadership(); l.Leader == "" || l.Leads && !l.Ready {
			return false
		}
	}
	return true
}

// LeaderChanged returns a channel that is signalled when a replica may have begun to lead.
// Only one goroutine may receive from it.
func (s *Set) LeaderChanged() <-chan struct{} { return s.leaderChanged }

// Full reports whether a shard refuses new data here, because this disk or those of its quorum are full.
func (s *Set) Full(id wire.ShardID) bool { return s.opts.Admission.Of(id).Full() }

// Self returns this node, with the generation of its store.
func (s *Set) Self() raftnet.Server { return s.opts.Self }

// RowCacheBytes returns the memory that the row cache and the key filter of all replicas use.
func (s *Set) RowCacheBytes() int64 { return s.packed.Bytes() + s.keys.Bytes() }

// IndexBytes returns the memory that the indexes of all replicas use.
func (s *Set) IndexBytes() int64 { return s.indexes.Bytes() + s.SearchBytes() }

// SearchBytes returns the memory that the search filters use. IndexBytes includes it.
func (s *Set) SearchBytes() int64 { return s.filters.Bytes() }

// PauseOutbox stops or resumes the delivery of all outboxes. Tests use it to inject a fault.
func (s *Set) PauseOutbox(paused bool) {
	for _, r := range s.All() {
		r.outboxPaused.Store(paused)
		tasks.Signal(r.wakeOutbox)
	}
}

// Close closes all replicas.
func (s *Set) Close() error { return closeAll(s.All()) }
