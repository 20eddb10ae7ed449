package columns

import (
	"math"
	"slices"

	"github.com/quorate/quorate/node/lean/where"
)

// route is an access path to all rows that may match a search. It is either some stretches of an index, or the whole
// table.
type route struct {
	index     *sorted // nil for a scan of the whole table
	ordered   bool    // each stretch is in the search's order, and starts after its cursor
	stretches []stretch
	size      int     // number of entries
	rest      []*test // the tests that the index has not decided

	// multiKey is the test that can put a row into more than one stretch, or nil. To be visited only once, such a row
	// is assigned to the span main if it has a key there. Otherwise it is assigned to its first key that is in any
	// span.
	multiKey *test
	main     int // index of the preferred span of multiKey, or -1
}

// stretch is a contiguous range of index entries.
type stretch struct {
	from, to position
	size     int
	verdict  verdict
	span     int // index into the spans of the route's multiKey
}

func (p *plan) wholeTable() *route { return &route{size: p.t.live, rest: p.tests} }

// wide reports whether scanning the whole table sequentially is faster than following a route.
func (p *plan) wide(r *route) bool { return r.size*(jumpWork+stepWork) > p.t.live*stepWork }

// route returns the access path through an index that starts with the equalities, followed by ranged if that is not
// nil. It returns nil if the table has no such index.
func (p *plan) route(spec indexSpec, ranged *test, ordered bool) *route {
	index := p.t.index(spec)
	if index == nil {
		return nil
	}
	leading := p.equalities
	if ranged != nil {
		leading = append(slices.Clip(leading), ranged)
	}
	r := &route{index: index, ordered: ordered, main: -1}
	r.rest = slices.DeleteFunc(slices.Clone(p.tests), func(t *test) bool { return slices.Contains(leading, t) })
	for _, t := range leading {
		if !t.values.summary.Single() && (len(t.spans) > 1 || !t.spans.Points()) {
			r.multiKey = t
		}
	}
	p.probe(r, leading, make([]*where.Span, 0, len(leading)), stretch{verdict: yes})
	if r.multiKey != nil && r.multiKey.spans.Points() {
		sizes := make([]int, len(r.multiKey.spans))
		for _, s := range r.stretches {
			if !r.public(&s) {
				sizes[s.span] += s.size
			}
		}
		r.main = slices.Index(sizes, slices.Max(sizes))
	}
	return r
}

// probe adds a stretch for each combination of the spans of some tests.
func (p *plan) probe(r *route, tests []*test, spans []*where.Span, s stretch) {
	if len(tests) == 0 {
		s.from, s.to = r.index.within(spans, func(row uint32) bool { return r.ordered && p.passed(row) })
		p.work += probeWork + runWork*int64(s.to.run-s.from.run)
		if s.size = r.index.distance(s.from, s.to); s.size > 0 {
			r.stretches, r.size = append(r.stretches, s), r.size+s.size
		}
		return
	}
	t := tests[0]
	for i := range t.spans {
		next := s
		if next.verdict = min(s.verdict, verdictOf(&t.spans[i])); t == r.multiKey {
			next.span = i
		}
		p.probe(r, tests[1:], append(spans, &t.spans[i]), next)
	}
}

// public reports whether a stretch holds the objects that everybody may read. These have no other reader keys, so they
// are in no other stretch.
func (r *route) public(s *stretch) bool { return r.multiKey.name() == columnReaders && s.span == 0 }

// owns reports whether every row in a stretch is assigned to that stretch and appears in it only once.
func (r *route) owns(s *stretch) bool { return r.multiKey == nil || s.span == r.main || r.public(s) }

// belongs reports whether e is the one entry that its row is assigned to. It is for stretches that do not own all their
// rows.
func (p *plan) belongs(r *route, e entry) bool {
	first := -1
	for at, key := range r.multiKey.values.record(e.row).Keys() {
		switch span := p.find(r.multiKey, key); {
		case span < 0:
		case span == r.main:
			return false
		case first < 0:
			first = at
		}
	}
	return first == int(e.at)
}

// narrowest returns the route with the fewest entries, ignoring the sort order.
func (p *plan) narrowest() *route {
	var best *route
	consider := func(r *route) {
		if r != nil && (best == nil || r.size < best.size) {
			best = r
		}
	}
	for _, t := range p.ranges {
		consider(p.route(p.spec(t.key()), t, false))
	}
	if p.bound != nil {
		consider(p.route(p.spec(p.order[0]), p.bound, false))
	}
	if best == nil {
		best = p.route(p.spec(), nil, false)
	}
	if best == nil {
		return p.wholeTable()
	}
	return best
}

// zone returns the range of abbreviated keys that a run must overlap to contain a match.
func (r *route) zone() (least, greatest uint64, ok bool) {
	greatest = math.MaxUint64
	for _, t := range r.rest {
		if t.op == where.FilterSpans && t.values == r.index.zone && !where.IsNull(t.spans[0].From) {
			least, greatest, ok = max(least, abbreviate(t.spans[0].From)), min(greatest, abbreviate(t.spans[len(t.spans)-1].To)), true
		}
	}
	return least, greatest, ok
}

// walk calls visit for the rows of a stretch in order, until visit returns false or the work limit is reached. It skips
// runs that cannot contain a match.
func (p *plan) walk(r *route, s *stretch, visit func(row uint32) bool) {
	least, greatest, zoned := r.zone()
	owns := r.owns(s)
	for i := s.from.run; i <= s.to.run && i < len(r.index.runs); i++ {
		run := &r.index.runs[i]
		if p.work += runWork; zoned && (run.greatest < least || run.least > greatest) {
			continue
		}
		entries := run.entries
		if i == s.to.run {
			entries = entries[:s.to.at]
		}
		if i == s.from.run {
			entries = entries[s.from.at:]
		}
		for _, e := range entries {
			if p.work += jumpWork; (owns || p.belongs(r, e)) && !visit(e.row) || !p.spend() {
				return
			}
		}
	}
}

// walkTable calls visit with all rows, until it returns false or the work limit is reached.
func (p *plan) walkTable(visit func(row uint32) bool) {
	for row := range p.t.ids.rows() {
		if p.work += runWork; !visit(row) || !p.spend() {
			return
		}
	}
}

// count returns the number of rows that certainly match, and the rows that may match. It stops early once there are
// more than maxRows of the latter.
func (p *plan) count(maxRows int) (sure int, unsure []uint32) {
	if p.none {
		return 0, nil
	}
	if len(p.tests) == 0 {
		return p.t.live, nil
	}
	r, limit := p.narrowest(), yes
	tally := func(row uint32) bool {
		switch min(limit, p.all(r.rest, row)) {
		case yes:
			sure++
		case maybe:
			unsure = append(unsure, row)
		case no:
		}
		return len(unsure) <= maxRows
	}
	if r.index == nil || len(r.rest) > 0 && p.wide(r) {
		r = p.wholeTable()
		p.walkTable(tally)
	}
	for i := range r.stretches {
		s := &r.stretches[i]
		if limit = s.verdict; limit == yes && len(r.rest) == 0 && r.owns(s) {
			sure += s.size
		} else {
			p.walk(r, s, tally)
		}
	}
	return sure, unsure
}

// firstRows collects the first n rows of the order that may match, and those that tie with the last.
type firstRows struct {
	n       int
	rows    []uint32
	pruneAt int
	full    bool   // n rows have been found
	last    uint32 // if full is set, rows that sort after this one are not needed
	more    bool   // there may be other matches
}

func (p *plan) prune(f *firstRows) {
	slices.SortFunc(f.rows, p.compare)
	if len(f.rows) >= f.n {
		keep := f.n
		for f.full, f.last = true, f.rows[keep-1]; keep < len(f.rows) && p.compare(f.rows[keep], f.last) == 0; {
			keep++
		}
		f.rows, f.more = f.rows[:keep], f.more || keep < len(f.rows)
	}
	f.pruneAt = 2 * len(f.rows)
}

// collect gathers the first n rows of the order from a route. It returns nil if that takes more than maxVisits visits.
func (p *plan) collect(r *route, n, maxRows, maxVisits int) *firstRows {
	f := &firstRows{n: n, pruneAt: n}
	visit := func(row uint32) bool {
		if maxVisits--; maxVisits < 0 {
			return false
		}
		if f.full && p.compare(row, f.last) > 0 {
			f.more = true
			return !r.ordered
		}
		if p.all(r.rest, row) == no || !r.ordered && p.passed(row) {
			return true
		}
		if f.rows = append(f.rows, row); len(f.rows) < f.pruneAt {
			return true
		}
		p.prune(f)
		return len(f.rows) <= maxRows
	}
	if r.index == nil {
		p.walkTable(visit)
	}
	for i := 0; i < len(r.stretches) && f.pruneAt <= 2*maxRows; i++ {
		p.walk(r, &r.stretches[i], visit)
	}
	if maxVisits < 0 {
		return nil
	}
	p.prune(f)
	return f
}

// first returns the first n rows that may match. It stops early if ties bring the result above maxRows.
//
// If there is a range on a column other than the first sort column, two plans are possible. One sorts the m rows of the
// range. The other walks the t rows of the ordered index, and needs about n·t/m of them.
func (p *plan) first(n, maxRows int) *firstRows {
	if p.none {
		return &firstRows{}
	}
	var ordered *route
	if len(p.order) > 0 {
		ordered = p.route(p.orderSpec(), p.bound, true)
	}
	if ordered != nil && len(p.ranges) == 0 {
		return p.collect(ordered, n, maxRows, math.MaxInt)
	}
	narrow := p.narrowest()
	if m := int64(narrow.size); ordered != nil && (narrow.size >= ordered.size || m*m > int64(n)*int64(ordered.size)) {
		if f := p.collect(ordered, n, maxRows, 2*narrow.size); f != nil {
			return f
		}
	}
	if p.wide(narrow) {
		narrow = p.wholeTable()
	}
	return p.collect(narrow, n, maxRows, math.MaxInt)
}
