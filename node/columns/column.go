package columns

import (
	"cmp"
	"math"
	"strings"
	"time"

	"github.com/google/btree"

	"github.com/quorate/quorate/node/lean/where"
)

// column is the B-tree index of one column. It orders conversations by the keys of their values or, for a time column,
// by their time.
type column struct {
	name     string
	times    bool // this is a time column
	order    any  // see [orderOf]
	listings map[string]listing
	size     int // number of items, with at least one for each conversation
	lastUsed time.Time
}

// orderOf returns a column's tree. If a field or a method named its type, every package that
// reaches an [Index] would compile btree's generic code again.
func orderOf(c *column) *btree.BTreeG[treeItem] { return c.order.(*btree.BTreeG[treeItem]) }

// treeItem is one entry of a column's tree.
type treeItem struct {
	key where.Key
	at  int64
	id  string
}

// listing holds the keys or the time under which a conversation is indexed.
type listing struct {
	keys []where.Key
	at   int64
}

func (p treeItem) compare(other treeItem) int {
	return cmp.Or(strings.Compare(string(p.key), string(other.key)), cmp.Compare(p.at, other.at), strings.Compare(p.id, other.id))
}

const degree = 32 // the degree of the B-trees

func newColumn(name string, times bool) *column {
	return &column{
		name: name, times: times, lastUsed: time.Now(), listings: map[string]listing{},
		order: btree.NewG(degree, func(a, b treeItem) bool { return a.compare(b) < 0 }),
	}
}

// The time columns that every row has.
const (
	columnCreated = "createdAt"
	columnUpdated = "updatedAt"
)

// never stands for a missing time. It sorts before all real times.
const never = math.MinInt64

// add indexes a conversation, and returns how many entries it takes.
func (c *column) add(d row) int {
	var l listing
	id := d.id()
	if c.times {
		l.at = d.time(c.name)
		orderOf(c).ReplaceOrInsert(treeItem{at: l.at, id: id})
	} else {
		l.keys = d.keys(c.name)
		for _, key := range l.keys {
			orderOf(c).ReplaceOrInsert(treeItem{key: key, id: id})
		}
	}
	c.listings[id] = l
	n := max(len(l.keys), 1)
	c.size += n
	return n
}

// remove removes a conversation, and returns how many entries it took.
func (c *column) remove(id string) int {
	l, ok := c.listings[id]
	if !ok {
		return 0
	}
	delete(c.listings, id)
	if c.times {
		orderOf(c).Delete(treeItem{at: l.at, id: id})
	}
	for _, key := range l.keys {
		orderOf(c).Delete(treeItem{key: key, id: id})
	}
	n := max(len(l.keys), 1)
	c.size -= n
	return n
}

// under calls f for each item with the given key, until f returns false.
func (c *column) under(key where.Key, f func(treeItem) bool) {
	orderOf(c).AscendGreaterOrEqual(treeItem{key: key, at: math.MinInt64}, func(p treeItem) bool { return p.key == key && f(p) })
}

// between calls f for each item in an inclusive time range, until f returns false. The order is ascending, or
// descending if down is set.
func (c *column) between(from, upto int64, down bool, f func(treeItem) bool) {
	if from > upto {
		return
	}
	lo := treeItem{at: from}
	if !down {
		orderOf(c).AscendGreaterOrEqual(lo, func(p treeItem) bool { return p.at <= upto && f(p) })
		return
	}
	back := func(p treeItem) bool { return p.at >= from && f(p) }
	if upto == math.MaxInt64 {
		orderOf(c).Descend(back)
		return
	}
	orderOf(c).DescendLessOrEqual(treeItem{at: upto + 1}, back)
}

// count counts the items with the given keys, and stops early at the limit.
func (c *column) count(keys []where.Key, limit int) int {
	n := 0
	for _, key := range keys {
		c.under(key, func(treeItem) bool {
			n++
			return n < limit
		})
	}
	return n
}
