package columns

import (
	"cmp"
	"math"
	"strings"
	"time"

	"github.com/google/btree"

	"github.com/quorate/quorate/node/lean/where"
)

// column is the index of one column: its conversations by the keys of its values
// or, of a column of times, by their time.
type column struct {
	name  string
	times bool // it is a column of times
	order any  // see [orderOf]
	of    map[string]listing
	size  int // places
	asked time.Time
}

// orderOf returns a column's tree. If a field or a method named its type, every package that
// reaches an [Index] would compile btree's generic code again.
func orderOf(c *column) *btree.BTreeG[place] { return c.order.(*btree.BTreeG[place]) }

// place is where a conversation is listed.
type place struct {
	key where.Key
	at  int64
	id  string
}

// listing is what a conversation is listed under.
type listing struct {
	keys []where.Key
	at   int64
}

func (p place) compare(other place) int {
	return cmp.Or(strings.Compare(string(p.key), string(other.key)), cmp.Compare(p.at, other.at), strings.Compare(p.id, other.id))
}

const degree = 32 // of the trees

func newColumn(name string, times bool) *column {
	return &column{
		name: name, times: times, asked: time.Now(), of: map[string]listing{},
		order: btree.NewG(degree, func(a, b place) bool { return a.compare(b) < 0 }),
	}
}

// The columns of times.
const (
	columnCreated = "createdAt"
	columnUpdated = "updatedAt"
)

// never is the time of what has none: it comes before all that have one.
const never = math.MinInt64

// add lists a conversation, and returns how many places it takes.
func (c *column) add(d row) int {
	var l listing
	id := d.id()
	if c.times {
		l.at = d.time(c.name)
		orderOf(c).ReplaceOrInsert(place{at: l.at, id: id})
	} else {
		l.keys = d.keys(c.name)
		for _, key := range l.keys {
			orderOf(c).ReplaceOrInsert(place{key: key, id: id})
		}
	}
	c.of[id] = l
	n := max(len(l.keys), 1)
	c.size += n
	return n
}

// remove removes a conversation, and returns how many places it took.
func (c *column) remove(id string) int {
	l, ok := c.of[id]
	if !ok {
		return 0
	}
	delete(c.of, id)
	if c.times {
		orderOf(c).Delete(place{at: l.at, id: id})
	}
	for _, key := range l.keys {
		orderOf(c).Delete(place{key: key, id: id})
	}
	n := max(len(l.keys), 1)
	c.size -= n
	return n
}

// under calls f with what is listed under a key, until it returns false.
func (c *column) under(key where.Key, f func(place) bool) {
	orderOf(c).AscendGreaterOrEqual(place{key: key, at: math.MinInt64}, func(p place) bool { return p.key == key && f(p) })
}

// between calls f with what is between two times, both included, in their order,
// until it returns false.
func (c *column) between(from, upto int64, down bool, f func(place) bool) {
	if from > upto {
		return
	}
	lo := place{at: from}
	if !down {
		orderOf(c).AscendGreaterOrEqual(lo, func(p place) bool { return p.at <= upto && f(p) })
		return
	}
	back := func(p place) bool { return p.at >= from && f(p) }
	if upto == math.MaxInt64 {
		orderOf(c).Descend(back)
		return
	}
	orderOf(c).DescendLessOrEqual(place{at: upto + 1}, back)
}

// count counts what is listed under some keys, up to a limit.
func (c *column) count(keys []where.Key, limit int) int {
	n := 0
	for _, key := range keys {
		c.under(key, func(place) bool {
			n++
			return n < limit
		})
	}
	return n
}
