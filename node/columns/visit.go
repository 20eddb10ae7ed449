package columns

import (
	"math"
	"slices"

	"github.com/quorate/quorate/node/lean/leandoc"
	"github.com/quorate/quorate/node/lean/where"
)

// manyCandidates is the number of candidates from which a search walks the index of its sort column until it has enough
// matches, instead of visiting every candidate.
const manyCandidates = 2000

// Candidate is a conversation that may match.
type Candidate struct {
	ID      string
	Ordered bool  // candidates arrive in the order of the primary sort column
	Rank    int64 // if Ordered is set, the value in that column; not unique
}

// visitPlan holds the parts of a query that [Index.Visit] can look up.
type visitPlan struct {
	bounds     []where.Bound
	ranges     []timeRange
	order      string // the primary sort column if it is a time column; otherwise empty
	down       bool
	from, upto int64  // the query's range on that column
	limit      int    // number of matches wanted
	all        string // the fallback column that lists every row; empty if there is none
}

// timeRange is an inclusive range to which a query restricts a time column.
type timeRange struct {
	column     string
	from, upto int64
}

func (x *Index) planVisit(q *where.Query, o where.Order) *visitPlan {
	a := &visitPlan{all: x.rows.all()}
	for _, b := range q.Bounds() {
		if !x.rows.times(b.Column) && !x.rows.hides(b.Column) {
			a.bounds = append(a.bounds, b)
		}
	}
	for _, name := range []string{columnCreated, columnUpdated, leandoc.ColumnLast} {
		if !x.rows.times(name) {
			continue
		}
		if from, upto := q.Times(name); from != math.MinInt64 || upto != math.MaxInt64 {
			a.ranges = append(a.ranges, timeRange{name, from, upto})
		}
	}
	first, down := o.First()
	if x.rows.times(first) {
		a.order, a.down = first, down
		a.from, a.upto = q.Times(first)
	}
	return a
}

// wants lists the columns whose indexes would help, judging by the indexes that exist so far.
func (a *visitPlan) wants(t *table) []string {
	var names []string
	for i := range a.bounds {
		names = append(names, a.bounds[i].Column)
	}
	if best, n := a.bound(t); a.order != "" && (len(a.bounds) == 0 || best != nil && a.preferOrder(t, best, n)) {
		names = append(names, a.order)
	}
	for _, s := range a.ranges {
		if len(a.bounds) == 0 && s.column != a.order {
			names = append(names, s.column)
		}
	}
	if a.all != "" && !slices.Contains(names, a.all) {
		names = append(names, a.all)
	}
	return names
}

// bound returns the indexed bound with the fewest candidates, or nil if no bound's column is indexed. Counting stops at
// about manyCandidates.
func (a *visitPlan) bound(t *table) (best *where.Bound, count int) {
	for i := range a.bounds {
		c := t.columns[a.bounds[i].Column]
		if c == nil {
			continue
		}
		if n := c.count(a.bounds[i].Keys, manyCandidates); best == nil || n < count {
			best, count = &a.bounds[i], n
		}
	}
	return best, count
}

// preferOrder reports whether walking the sort column's index is better than visiting the count candidates of a bound.
// That is the case if there are at least manyCandidates. It is also the case if they are a large share of all rows and
// only a few of them are wanted.
func (a *visitPlan) preferOrder(t *table, best *where.Bound, count int) bool {
	const much, few = 4, 8 // at least 1/4 of all rows, and less than 1/8 of them wanted
	return count >= manyCandidates || a.limit*few < count && count*much >= len(t.columns[best.Column].listings)
}

// visit calls f for each candidate. It returns false if no index can supply the candidates.
func (a *visitPlan) visit(t *table, f func(Candidate) bool) bool {
	best, count := a.bound(t)
	order := t.columns[a.order]
	if best != nil && (order == nil || !a.preferOrder(t, best, count)) {
		t.columns[best.Column].visit(best.Keys, f)
		return true
	}
	narrow := a.narrow(t)
	switch {
	case order != nil && narrow == nil:
		order.between(a.from, a.upto, a.down, func(p treeItem) bool { return f(Candidate{ID: p.id, Ordered: true, Rank: p.at}) })
	case narrow != nil:
		t.columns[narrow.column].between(narrow.from, narrow.upto, false, func(p treeItem) bool { return f(Candidate{ID: p.id}) })
	case t.columns[a.all] != nil && (len(a.bounds) == 0 || !t.building): // no full scan while a better index is being built
		t.columns[a.all].between(math.MinInt64, math.MaxInt64, false, func(p treeItem) bool { return f(Candidate{ID: p.id}) })
	default:
		return false
	}
	return true
}

// narrow returns an indexed time range that is not on the sort column, and that holds fewer than manyCandidates
// conversations. If the sort column has no index, a range of any size qualifies.
func (a *visitPlan) narrow(t *table) *timeRange {
	for i := range a.ranges {
		s := &a.ranges[i]
		c := t.columns[s.column]
		if c == nil || s.column == a.order {
			continue
		}
		n := 0
		c.between(s.from, s.upto, false, func(treeItem) bool {
			n++
			return n < manyCandidates
		})
		if n < manyCandidates || t.columns[a.order] == nil {
			return s
		}
	}
	return nil
}

// visit calls f once for each conversation that is indexed under any of the keys.
func (c *column) visit(keys []where.Key, f func(Candidate) bool) {
	var seen map[string]bool
	if len(keys) > 1 {
		seen = map[string]bool{}
	}
	more := true
	for _, key := range keys {
		if !more {
			return
		}
		c.under(key, func(p treeItem) bool {
			if seen[p.id] {
				return true
			}
			if seen != nil {
				seen[p.id] = true
			}
			more = f(Candidate{ID: p.id})
			return more
		})
	}
}
