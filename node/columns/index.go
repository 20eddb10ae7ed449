package columns

import (
	"context"
	"maps"
	"sync"
	"sync/atomic"
	"time"

	"github.com/quorate/quorate/node/lean/where"
	"github.com/quorate/quorate/shard/state"
)

const (
	// maxColumns is how many columns of one app are indexed. One that nobody has
	// asked for in idle makes room for another.
	maxColumns = 16
	idle       = 10 * time.Minute
	// maxGroups is how many groups have an index, or may soon have one.
	maxGroups = 4096
	// maxChanged is how many changed conversations wait for the next search. With
	// more of them the app's index is given up.
	maxChanged = 20_000
	// pause is how long after an index was given up another one may begin.
	pause = 10 * time.Second
	// fullPause is the same if there was no room for it.
	fullPause = time.Minute
)

// Index is the index of one replica. Its methods may be called from any goroutine.
//
// It is in memory because the cluster learns which columns an app queries only when it queries them. An
// index on disk would have to be declared in advance, and would cost a command in another slot for each
// value written. Stored under each row's own slot instead, it would have to be read in 65,536 places.
// The price is one scan of the rows after a restart.
type Index struct {
	rows   rows
	room   *Room
	ctx    context.Context //nolint:containedctx // ends what is being built, at Close
	stop   context.CancelFunc
	builds sync.WaitGroup

	classes classSet // what [Index.Open] searches

	watching atomic.Bool // some app's changes are noted
	away     atomic.Bool // the replica does not lead, so nobody searches it

	mu   sync.RWMutex // held for reading while a search goes through an index
	apps map[Group]*table
	held int    // entries of all
	life uint64 // which rows the index is of: see [state.State.Reloads]

	changes struct {
		sync.Mutex
		of map[Group]*changes // of the apps that have an index, or will
	}
}

// changes are conversations of an app that were changed since the last search.
type changes struct {
	ids  map[string]struct{}
	lost bool // there were too many
}

// table is the index of one app.
type table struct {
	columns  map[string]*column
	building bool
	built    chan struct{}       // closed when what is being built is there, or given up
	late     map[string]struct{} // changed while columns are built, and taken since
	failed   time.Time           // when it was given up
	full     bool                // because there was no room
}

// New returns an empty index of a state's conversations.
func New(st *state.State, in *Room) *Index { return newIndex(st, conversations{st}, in) }

// NewObjects returns an empty index of the objects of apps' own classes. Search it with [Index.Open].
func NewObjects(st *state.State, in *Room) *Index { return newIndex(st, objects{st}, in) }

func newIndex(st *state.State, of rows, in *Room) *Index {
	x := &Index{rows: of, room: in, apps: map[Group]*table{}}
	x.classes = classSet{st: st, room: in, builds: &x.builds, scanFrom: manyRows, of: map[className]*class{}}
	x.ctx, x.stop = context.WithCancel(context.Background())
	x.changes.of = map[Group]*changes{}
	in.enter(x)
	return x
}

// Lead says whether the replica leads. One that does not is never searched: its index gives back its room,
// soon after. It must not be called after Close.
func (x *Index) Lead(leads bool) {
	x.away.Store(!leads)
	x.classes.lead(leads)
	if leads {
		return
	}
	x.builds.Go(func() { // a search may take long
		x.mu.Lock()
		defer x.mu.Unlock()
		if x.away.Load() {
			x.dropAll()
		}
	})
}

// Close ends what is being built, and gives up the rest. A closed index begins nothing more.
func (x *Index) Close() {
	x.mu.Lock()
	x.stop()
	x.mu.Unlock()
	x.classes.close()
	x.Await()
	x.room.leave(x)
	x.mu.Lock()
	defer x.mu.Unlock()
	x.dropAll()
}

// Await waits until nothing is being built, while nobody searches.
func (x *Index) Await() { x.builds.Wait() }

// Applied notes what an entry has changed. It must be told of each one, after the
// entry can be read and before anybody is told that it is applied.
func (x *Index) Applied(a state.Applied) {
	x.classes.applied(a.Documents)
	if !x.watching.Load() {
		return
	}
	x.changes.Lock()
	defer x.changes.Unlock()
	x.rows.changed(new(a), x.note) // &a would move it to the heap in every call
}

// note notes a change. The caller holds the lock.
func (x *Index) note(g Group, id string) {
	c := x.changes.of[g]
	if c == nil || c.lost || id == "" {
		return
	}
	if c.ids[id] = struct{}{}; len(c.ids) > maxChanged {
		c.ids, c.lost = nil, true
	}
}

// watch has the changes of an app noted from now on.
func (x *Index) watch(app Group) {
	x.changes.Lock()
	defer x.changes.Unlock()
	x.changes.of[app] = &changes{ids: map[string]struct{}{}}
	x.watching.Store(true)
}

func (x *Index) unwatch(app Group) {
	x.changes.Lock()
	defer x.changes.Unlock()
	delete(x.changes.of, app)
	x.watching.Store(len(x.changes.of) > 0)
}

// changed returns what was changed since it was asked last; false: that is not
// known.
func (x *Index) changed(app Group) (map[string]struct{}, bool) {
	x.changes.Lock()
	defer x.changes.Unlock()
	c := x.changes.of[app]
	if c == nil || c.lost {
		return nil, false
	}
	if len(c.ids) == 0 {
		return nil, true // not the map itself: entries go on to write there
	}
	ids := c.ids
	c.ids = map[string]struct{}{}
	return ids, true
}

// Visit calls f with all conversations of an app that may match a query, in any
// order but where they say so, until it returns false. It returns false, and calls
// f with none, if there is no index that helps; there may be for a later search.
// The limit is how many matches are wanted, the first ones in the order: for a few of
// many, that order is gone through. Columns that an asker may not see must not be in the query's bounds: of those
// this is only the one of who is quiet, which no index has.
func (x *Index) Visit(app Group, q *where.Query, o where.Order, limit int, f func(Candidate) bool) bool {
	a := x.askedBy(q, o)
	a.limit = limit
	indexed := x.refresh(app, a)
	x.mu.RLock()
	defer x.mu.RUnlock()
	if x.room.over() && x.wanted() {
		// Eviction waits for running searches. It starts under the lock, so that it waits for this one too.
		x.builds.Go(x.room.shrink)
	}
	t := x.apps[app]
	return indexed && t != nil && a.visit(t, f) // else it had to make room for another group
}

// Built waits until nothing is being built for a group, and tells whether it may have an index now.
func (x *Index) Built(ctx context.Context, g Group) bool {
	x.mu.RLock()
	var built chan struct{}
	t := x.apps[g]
	if t != nil && t.building {
		built = t.built
	}
	there := t != nil && len(t.columns) > 0
	x.mu.RUnlock()
	if built == nil {
		return there
	}
	select {
	case <-built:
		return true
	case <-ctx.Done():
		return false
	}
}

// Full tells whether a group was too large for the room that there is.
func (x *Index) Full(g Group) bool {
	x.mu.RLock()
	defer x.mu.RUnlock()
	t := x.apps[g]
	return t != nil && t.full
}

// hold notes that so many more values are held.
func (x *Index) hold(more int) {
	x.held += more
	x.room.take(more)
}

// refresh brings an app's index up to date, and begins what it lacks. It returns
// false if there is none.
func (x *Index) refresh(app Group, a *asked) bool {
	x.mu.Lock()
	defer x.mu.Unlock()
	if life := x.rows.reloads(); life != x.life {
		x.dropAll()
		x.life = life
	}
	t := x.apps[app]
	if t == nil {
		x.forgetSome()
		t = &table{columns: map[string]*column{}}
		x.apps[app] = t
	}
	if len(t.columns) > 0 && !x.take(app, t) {
		x.drop(app, t)
		t.failed = time.Now()
	}
	x.forgetIdle()
	x.begin(app, t, a.wants(t))
	return len(t.columns) > 0
}

// forgetSome makes room for another group, where somebody has asked for very many.
func (x *Index) forgetSome() {
	if len(x.apps) < maxGroups {
		return
	}
	for g, t := range x.apps {
		if !t.building {
			x.drop(g, t)
			delete(x.apps, g)
		}
	}
}

// take looks at what was changed since the last search.
func (x *Index) take(app Group, t *table) bool {
	ids, ok := x.changed(app)
	if !ok {
		return false
	}
	if t.building {
		maps.Copy(t.late, ids)
	}
	return x.lookAll(app, t, ids)
}

func (x *Index) lookAll(app Group, t *table, ids map[string]struct{}) bool {
	for id := range ids {
		if !x.look(app, t, id) {
			return false
		}
	}
	return true
}

// look lists a conversation anew.
func (x *Index) look(app Group, t *table, id string) bool {
	d, err := x.rows.read(app, id)
	if err != nil {
		return false
	}
	for _, c := range t.columns {
		x.hold(-c.remove(id))
		if d != nil {
			x.hold(c.add(d))
		}
	}
	return true
}

// drop gives up an app's columns, but not those that are being built.
func (x *Index) drop(app Group, t *table) {
	for _, c := range t.columns {
		x.hold(-c.size)
	}
	clear(t.columns)
	if !t.building {
		x.unwatch(app)
	}
}

func (x *Index) dropAll() {
	for g, t := range x.apps {
		x.drop(g, t)
	}
}

// oldest returns the column for which nobody has asked for longest; nil: there is none.
func (x *Index) oldest() (of Group, oldest *column) {
	for g, t := range x.apps {
		for _, c := range t.columns {
			if oldest == nil || c.asked.Before(oldest.asked) {
				of, oldest = g, c
			}
		}
	}
	return of, oldest
}

// endOldest gives up that column, since there is no room for it.
func (x *Index) endOldest() {
	x.mu.Lock()
	defer x.mu.Unlock()
	g, c := x.oldest()
	if c == nil {
		return
	}
	t := x.apps[g]
	x.hold(-c.size)
	delete(t.columns, c.name)
	t.full, t.failed = true, time.Now()
	if len(t.columns) == 0 {
		x.drop(g, t)
	}
}

// begin starts to build the columns that are wanted and not there.
func (x *Index) begin(app Group, t *table, wants []string) {
	missing := map[string]*column{}
	for _, name := range wants {
		if c := t.columns[name]; c != nil {
			c.asked = time.Now()
		} else if len(missing) < maxColumns {
			missing[name] = newColumn(name, x.rows.times(name))
		}
	}
	wait := pause
	if t.full {
		wait = fullPause
	}
	if len(missing) == 0 || t.building || !x.wanted() || time.Since(t.failed) < wait || !x.makeRoom(t, len(missing)) {
		return
	}
	if len(t.columns) == 0 {
		x.watch(app) // before anything is read
	}
	t.building, t.late = true, map[string]struct{}{}
	t.built = make(chan struct{})
	life := x.life
	x.builds.Go(func() {
		ok, fits := x.build(app, missing)
		x.finish(app, t, missing, ok && fits && life == x.rows.reloads(), !fits)
	})
}

// wanted tells whether anybody may search.
func (x *Index) wanted() bool { return x.ctx.Err() == nil && !x.away.Load() }

// makeRoom gives up columns that nobody asks for, where there are too many.
func (x *Index) makeRoom(t *table, more int) bool {
	for name, c := range t.columns {
		if len(t.columns)+more > maxColumns && time.Since(c.asked) > idle {
			x.hold(-c.size)
			delete(t.columns, name)
		}
	}
	return len(t.columns)+more <= maxColumns
}

// forgetIdle gives up what nobody asks for, if others may want the room.
func (x *Index) forgetIdle() {
	if !x.room.scarce() {
		return
	}
	for g, t := range x.apps {
		for name, c := range t.columns {
			if time.Since(c.asked) > idle {
				x.hold(-c.size)
				delete(t.columns, name)
			}
		}
		if len(t.columns) == 0 {
			x.drop(g, t)
		}
	}
}

// build goes through all conversations of an app, as far as there is room. What nobody asks for in any
// index of the node makes room.
func (x *Index) build(app Group, columns map[string]*column) (ok, fits bool) {
	fits = true
	err := x.rows.each(app, func(d row) bool {
		more := 0
		for _, c := range columns {
			more += c.add(d)
		}
		fits = x.room.build(more) || x.room.forgetIdle()
		return fits && x.wanted()
	})
	return err == nil && x.wanted(), fits
}

// finish puts columns that were built in their places, and looks at what was
// changed meanwhile.
func (x *Index) finish(app Group, t *table, columns map[string]*column, ok, full bool) {
	x.mu.Lock()
	defer x.mu.Unlock()
	late := t.late
	t.building, t.late = false, nil
	defer close(t.built)
	t.full = full
	for _, c := range columns {
		x.room.build(-c.size)
	}
	if !ok || x.away.Load() {
		t.failed = time.Now()
		if len(t.columns) == 0 {
			x.drop(app, t)
		}
		return
	}
	for _, c := range columns {
		x.hold(c.size)
	}
	maps.Copy(t.columns, columns)
	if !x.lookAll(app, t, late) || !x.take(app, t) {
		x.drop(app, t)
		t.failed = time.Now()
	}
}
