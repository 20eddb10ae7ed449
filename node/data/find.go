package data

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"iter"
	"maps"
	"math"
	"slices"
	"strings"
	"time"

	"github.com/quorate/quorate/node/ask"
	"github.com/quorate/quorate/node/budget"
	"github.com/quorate/quorate/node/internal/requests/frontend"
	"github.com/quorate/quorate/node/lean/leandoc"
	"github.com/quorate/quorate/node/lean/where"
	"github.com/quorate/quorate/shard/document"
	"github.com/quorate/quorate/shard/jsonop"
	"github.com/quorate/quorate/wire"
)

const (
	// maxWhole is how many objects a shard is asked for in full, of which only a page is
	// wanted.
	maxWhole = 200
	// maxPageBytes is how much the columns of a page take. A partial page ends after partialBytes.
	maxPageBytes, partialBytes = budget.MaxAnswer, 8 << 20
	// findTries is how often a page is looked for anew because an object of it was gone when
	// the rest of it was read.
	findTries = 20
	// lastAsk is how much time a request must have left to wait for an index once more.
	lastAsk = ask.IndexWait + 200*time.Millisecond
	// usualOrder is that of a search that names none.
	usualOrder = "createdAt"
)

// Matches tells whether an object is one that a query of package where asks for.
func (o *Object) Matches(query json.RawMessage) (bool, error) { return o.matchesWithin(query, nil) }

// matches is Matches within the budget of a request.
func (o *Object) matches(ctx context.Context, query json.RawMessage) (bool, error) {
	meter := budget.NewMeter(budget.Allowance(ctx))
	ok, err := o.matchesWithin(query, meter)
	budget.Of(ctx).Charge(meter.Used())
	return ok, err
}

func (o *Object) matchesWithin(query json.RawMessage, meter *budget.Meter) (bool, error) {
	q, err := where.Parse(query)
	if err != nil {
		return false, fmt.Errorf("%w: %w", ErrInvalid, err)
	}
	meter.Spend(where.ParseWork(query))
	wanted := func(column string) bool { return q.Uses(column) && meter.Spend(leandoc.DecodeWork(o.Columns[column])) }
	ok := q.MatchWithin(o.decoded(wanted), meter)
	if meter.Exceeded() {
		return false, budget.ErrWork
	}
	return ok, nil
}

func (o *Object) decoded(wanted func(string) bool) map[string]any {
	shown := ask.Object{ID: o.ID, Created: o.Created, Updated: o.Updated, Columns: o.Columns}
	return shown.Decoded(wanted)
}

// Edge returns the [Search.Edge] that goes on after the object in an order.
func (o *Object) Edge(sort string) (json.RawMessage, error) {
	order, err := where.ParseSort(sort, &where.Query{})
	if err != nil {
		return nil, fmt.Errorf("%w: %w", ErrInvalid, err)
	}
	edge, ok := order.Edge(o.decoded(order.Uses))
	if !ok {
		return nil, fmt.Errorf("%w: a scan cannot be sorted by both a column and something in it", ErrInvalid)
	}
	return edge, nil
}

// text returns the text at a path; empty: there is none.
func (o *Object) text(path string) string {
	if document.IsIndexKey(path) {
		return string(o.Secrets[path])
	}
	keys := strings.Split(path, ".")
	value, err := jsonop.Decode(o.Columns[keys[0]])
	if err != nil {
		return ""
	}
	value, _ = jsonop.Get(value, keys[1:])
	text, _ := value.(string)
	return text
}

// parse reads the query at the cost of the request's budget, and checks the bounds of the page.
func (f *Search) parse(ctx context.Context) (*where.Query, error) {
	if err := budget.Of(ctx).Spend(where.ParseWork(f.Where)); err != nil {
		return nil, err
	}
	query, err := where.Parse(f.Where)
	if err != nil {
		return nil, fmt.Errorf("%w: %w", ErrInvalid, err)
	}
	if f.Limit < 0 || f.Skip < 0 || f.Limit+f.Skip > ask.MaxFound {
		return nil, fmt.Errorf("%w: skip and limit go beyond %d", ErrInvalid, ask.MaxFound)
	}
	return query, nil
}

// Find implements Store.
func (s *Shards) Find(ctx context.Context, f *Search) (*Found, error) {
	query, err := f.parse(ctx)
	if err != nil {
		return nil, err
	}
	sort, skip := f.sort(query), f.Skip
	if f.After != "" {
		skip = 0
	}
	order, err := where.ParseSort(sort, query)
	var edge *where.Place
	if err == nil {
		edge, err = order.After(f.Edge)
	}
	if err != nil {
		return nil, fmt.Errorf("%w: %w", ErrInvalid, err)
	}
	q := ask.Objects{Class: f.Class, By: f.By.document(), Where: f.Where, Sort: sort, Limit: f.Limit + skip, After: f.After, Count: f.Count, Only: f.Only, Edge: f.Edge}
	if query.Empty() {
		q.Where = nil
	}
	plan := query.Plan("")
	if plan.ByID {
		q.Where = withoutIDs(q.Where)
	}
	allWanted := plan.ByID && skip == 0 && len(plan.IDs) <= f.Limit
	q.Brief, q.Cut = q.Limit > maxWhole && !allWanted, true
	return s.page(ctx, f, pageSearch{q, plan, order, edge, skip})
}

// pageSearch is a search as shards are asked for it.
type pageSearch struct {
	q     ask.Objects
	plan  where.Plan
	order where.Order
	edge  *where.Place
	skip  int
}

// Why a search is refused for now. Each comes as the cause of a [wire.CodeUnavailable].
var (
	// ErrIndexing is for a request that has spent its time waiting for an index.
	ErrIndexing = errors.New("the class is being indexed: retry in a few seconds")
	// ErrOldScan is for a scan whose cursor some shard's leader ignores.
	ErrOldScan = errors.New("a scan by a column needs all nodes to be upgraded: scan by objectId, or retry afterwards")
)

func unavailable(cause error) error {
	return &wire.Error{Code: wire.CodeUnavailable, Text: cause.Error(), Err: cause}
}

func (s *Shards) page(ctx context.Context, f *Search, p pageSearch) (*Found, error) {
	for range findTries {
		page, count, err := s.first(ctx, f.App, p.plan, p.q, p.order)
		if err != nil {
			return nil, failed(err)
		}
		if p.edge != nil && len(page) > 0 && p.order.Compare(p.order.PlaceOf(page[0].Decoded(p.order.Uses)), *p.edge) <= 0 {
			return nil, unavailable(ErrOldScan)
		}
		found := &Found{Count: count}
		page = page[min(p.skip, len(page)):]
		whole, err := s.complete(ctx, f, p.q, page)
		if err != nil {
			return nil, failed(err)
		}
		if whole { // else the next in the order takes its place: a page that is not full is taken for the last
			page, found.More = f.fitting(page)
			for i := range page {
				found.Objects = append(found.Objects, *objectOf(f.Class, &page[i]))
			}
			return found, nil
		}
	}
	return nil, &wire.Error{Code: wire.CodeUnavailable, Text: "the objects keep changing, ask again"}
}

// someWhole is how many objects are asked for at once, if more of them would not come whole.
const someWhole = 16

// complete reads what shards have left out of a page, and tells whether all of it is still
// there and matches.
func (s *Shards) complete(ctx context.Context, f *Search, q ask.Objects, page []ask.Object) (bool, error) {
	missing, size := map[string]*ask.Object{}, 0
	for i := range page {
		if page[i].Cut || q.Brief {
			missing[page[i].ID], page[i].Cut = &page[i], true
		} else {
			size += page[i].Size()
		}
	}
	q.Brief = false
	for most := len(missing); len(missing) > 0 && !f.enough(size); {
		ids := slices.Sorted(maps.Keys(missing))
		ids = ids[:min(most, len(ids))]
		q.Limit = len(ids)
		answers, err := s.askOf(ctx, f.App, ids, q)
		if err != nil {
			return false, err
		}
		there, came := 0, 0
		for o := range objectsIn(answers) {
			if there++; !o.Cut { // else it comes with another question
				*missing[o.ID], size = *o, size+o.Size()
				delete(missing, o.ID)
				came++
			}
		}
		if there < len(ids) {
			return false, nil
		}
		if size > maxPageBytes && !f.Partial {
			return false, fmt.Errorf("%w: %w", ErrInvalid, budget.ErrAnswer)
		}
		most = max(came, someWhole)
	}
	return true, nil
}

// objectsIn goes through the objects of all answers.
func objectsIn(answers []*ask.Answer) iter.Seq[*ask.Object] {
	return func(yield func(*ask.Object) bool) {
		for _, a := range answers {
			if a.Objects == nil {
				continue
			}
			for i := range a.Objects.Objects {
				if !yield(&a.Objects.Objects[i]) {
					return
				}
			}
		}
	}
}

// sort is the order as shards are asked for it.
func (f *Search) sort(query *where.Query) string {
	switch near, err := where.ParseSort("", query); {
	case f.After != "":
		return leandoc.ColumnID
	case f.Order != "" || err != nil:
		return f.Order
	default:
		if by, _ := near.First(); by == "" {
			return "" // the nearest first
		}
		return usualOrder
	}
}

// first returns the first matches in their order, and their count. Ids spread objects evenly, so each
// shard is asked for little more than its share, and for more only if that was not enough.
func (s *Shards) first(ctx context.Context, app wire.AppID, plan where.Plan, q ask.Objects, order where.Order) ([]ask.Object, int, error) {
	most := q.Limit
	if cluster, ok := s.log.(frontend.ShardShares); ok && !plan.ByID {
		q.Limit = shareOfPage(most, cluster.LargestShare())
	}
	for repeated := false; ; repeated = true {
		allowance := budget.Allowance(ctx)
		answers, err := s.ask(ctx, app, plan, q)
		if err != nil {
			return nil, 0, err
		}
		page, count, uncertain := merge(answers, order, q.Limit, most)
		switch {
		case uncertain == 0 || q.Limit == most:
			return page, count, nil
		case repeated: // objects have changed meanwhile
			q.Limit = most
		default: // the caller does not pay for the wrong guess
			budget.Of(ctx).Grant(max(0, allowance-budget.Allowance(ctx)))
			q.Limit += uncertain
		}
	}
}

// shareOfPage returns how many of a page's objects to ask of a shard that has a fraction of the slots.
// Their number there is binomial, and reaches this for about one page in 1,000. In a class that
// outgrows the store's cache, each object that is asked for costs a block from the disk.
func shareOfPage(objects int, fraction float64) int {
	mean := float64(objects) * fraction
	return min(objects, int(mean+3*math.Sqrt(mean*(1-fraction)))+3)
}

// ask asks the shards that may have matches.
func (s *Shards) ask(ctx context.Context, app wire.AppID, plan where.Plan, q ask.Objects) ([]*ask.Answer, error) {
	if plan.ByID {
		return s.askOf(ctx, app, plan.IDs, q)
	}
	q.All = true
	for waited := false; ; waited = true {
		answers, err := s.log.AskAll(ctx, app, q.By.User, &ask.Request{AppRequest: ask.AppRequest{Objects: &q}})
		if waited && errors.Is(err, context.DeadlineExceeded) {
			return nil, unavailable(ErrIndexing)
		}
		if err != nil {
			return nil, err // some shards' answers are not all
		}
		indexing := slices.ContainsFunc(answers, func(a *ask.Answer) bool { return a.Objects != nil && a.Objects.Indexing })
		if !indexing && !q.Prepare {
			return answers, nil
		}
		// Apps do not retry, so the request waits for the index. A shard holds it only briefly, and
		// other searches get their turns in between.
		if indexing && !mayWait(ctx) {
			return nil, unavailable(ErrIndexing)
		}
		q.Prepare = indexing
	}
}

// mayWait tells whether a request has the time and the budget to wait for an index once more.
func mayWait(ctx context.Context) bool {
	deadline, limited := ctx.Deadline()
	return (!limited || time.Until(deadline) >= lastAsk) && budget.Of(ctx).Check() == nil
}

// askOf asks the shards of some objects.
func (s *Shards) askOf(ctx context.Context, app wire.AppID, ids []string, q ask.Objects) ([]*ask.Answer, error) {
	of := map[string]string{}
	var roots []string
	for _, id := range ids {
		root := document.Key{Class: q.Class, ID: id}.Root()
		of[root], roots = id, append(roots, root)
	}
	return frontend.AskEach(ctx, s.log, frontend.Caller{App: app}, roots, func(roots []string) *ask.Request {
		some := q
		for _, root := range roots {
			some.Of = append(some.Of, of[root])
		}
		return &ask.Request{AppRequest: ask.AppRequest{Objects: &some}}
	})
}

// merge returns the most first matches of shards that were asked for so many each, and their count.
// The last uncertain places of the page may belong to objects that a shard has left out.
func merge(answers []*ask.Answer, order where.Order, each, most int) (page []ask.Object, count, uncertain int) {
	type match struct {
		object *ask.Object
		place  where.Place
		last   bool // its shard may have more
	}
	var all []match
	for _, a := range answers {
		if a.Objects == nil {
			continue
		}
		count += a.Objects.Count
		for i := range a.Objects.Objects {
			o := &a.Objects.Objects[i]
			all = append(all, match{o, order.PlaceOf(o.Decoded(order.Uses)), i == each-1})
		}
	}
	slices.SortFunc(all, func(a, b match) int { return order.Compare(a.place, b.place) })
	for i, m := range all[:min(most, len(all))] {
		page = append(page, *m.object)
		if m.last {
			uncertain = max(uncertain, most-1-i)
		}
	}
	return page, count, uncertain
}

// failed gives the errors of searches their own causes.
func failed(err error) error {
	if e, ok := errors.AsType[*wire.Error](err); ok && (e.Code == wire.CodeInvalid || e.Code == wire.CodeLimit) {
		return fmt.Errorf("%w: %s", ErrInvalid, e.Text)
	}
	return err
}
