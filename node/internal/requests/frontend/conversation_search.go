package frontend

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"

	"github.com/quorate/quorate/node/ask"
	"github.com/quorate/quorate/node/lean/where"
	"github.com/quorate/quorate/wire"
)

const (
	// maxWhole is how many conversations a shard is asked for in full, of which only
	// a page is wanted.
	maxWhole = 200
)

// Search looks for conversations of an app.
type Search struct {
	App   wire.AppID
	User  wire.UserID // who looks; empty: the app
	Where []byte      // see [where]
	Sort  string
	Limit int
	Skip  int
	After []byte // only what comes after it: see [where.Order.Edge]

	// Temporary, if there are any, are the only conversations that are looked at.
	Temporary []wire.ConversationID
	// Recent are conversations that the user has just come into: what its members are
	// in may not say so yet.
	Recent []wire.ConversationID

	Now     int64 // milliseconds since 1970: what has ended by then is not found; 0: what the shards know of
	Private bool  // only those that the user is in, chat rooms and services
	Compact bool  // without their members
	Last    bool  // with their last message

	// Stranger searches as a member of no conversation, where User is empty.
	Stranger bool
}

// Find finds conversations, in the order that is asked for. A search by id or by
// member asks the shards that it concerns, any other one asks all of them. An
// error that wraps [where.ErrInvalid] says that the search makes no sense.
func Find(ctx context.Context, log Log, s Search) ([]ask.Document, error) {
	if s.Limit < 0 || s.Skip < 0 || s.Limit+s.Skip > ask.MaxFound {
		return nil, fmt.Errorf("%w: skip and limit go beyond %d", where.ErrInvalid, ask.MaxFound)
	}
	query, err := s.query()
	if err != nil {
		return nil, err
	}
	order, err := where.ParseSort(s.Sort, query)
	if err != nil {
		return nil, err
	}
	if s.Limit == 0 {
		return nil, nil
	}
	find := ask.Find{Sort: s.Sort, Limit: s.Limit + s.Skip, Compact: s.Compact, Last: s.Last, Temporary: len(s.Temporary) > 0, Stranger: s.Stranger}
	if !query.Empty() {
		find.Where = s.Where
	}
	find.Where, find.After = order.Narrow(find.Where, s.After), s.After
	find.Places = s.Skip > 0 && find.Limit > maxWhole
	found, err := s.first(ctx, log, query, order, find)
	if err != nil || !find.Places || len(found) <= s.Skip {
		return s.page(found), err
	}
	if found, err = s.inFull(ctx, log, s.page(found), order, find); err != nil {
		return nil, err
	}
	s.Skip = 0
	return s.page(found), nil
}

// first returns the first matches, in their order. Each shard is asked for a part of them at first:
// one may have all, but that is seldom so, and reading a whole page in each costs as much as so
// many pages.
func (s *Search) first(ctx context.Context, log Log, query *where.Query, order where.Order, find ask.Find) ([]match, error) {
	most := find.Limit
	if most > maxWhole {
		find.Limit = most / fewShards
	}
	for {
		answers, err := s.ask(ctx, log, query, &find)
		if err != nil {
			return nil, err
		}
		found, cut, err := s.merge(answers, order, find.Limit)
		if err != nil || find.Limit == most || cut == nil || len(found) >= most && order.Compare(found[most-1].place, *cut) <= 0 {
			return found, err
		}
		find.Limit = most
	}
}

// Count says how many conversations match at all.
func Count(ctx context.Context, log Log, s Search) (int, error) {
	query, err := s.query()
	if err != nil {
		return 0, err
	}
	find := &ask.Find{Count: true, Temporary: len(s.Temporary) > 0, Stranger: s.Stranger}
	if !query.Empty() {
		find.Where = s.Where
	}
	answers, err := s.ask(ctx, log, query, find)
	count := 0
	for _, a := range answers {
		if a.Find != nil {
			count += a.Find.Count
		}
	}
	return count, err
}

// inFull asks for the conversations of a page, of which only the places are known.
func (s *Search) inFull(ctx context.Context, log Log, page []ask.Document, order where.Order, find ask.Find) ([]match, error) {
	of := make([]string, len(page))
	for i := range page {
		of[i] = string(page[i].Conversation)
	}
	find.All, find.Places, find.Limit = false, false, len(of)
	answers, err := s.askEach(ctx, log, of, &find)
	if err != nil {
		return nil, err
	}
	found, _, err := s.merge(answers, order, find.Limit)
	return found, err
}

// query reads what is looked for; Where is that from then on.
func (s *Search) query() (*where.Query, error) {
	query, err := where.Parse(s.Where)
	if err != nil || !s.Private || s.User == "" {
		return query, err
	}
	own, err := json.Marshal(map[string]any{"$or": []any{
		map[string]any{"m": s.User}, map[string]any{"tr": true}, map[string]any{"sys": true},
	}})
	if err != nil {
		return nil, fmt.Errorf("encode a query: %w", err)
	}
	if query.Empty() {
		s.Where = own
	} else {
		s.Where = slices.Concat([]byte(`{"$and":[`), s.Where, []byte(`,`), own, []byte(`]}`))
	}
	return where.Parse(s.Where)
}

// ask asks the shards that may have matches.
func (s *Search) ask(ctx context.Context, log Log, query *where.Query, find *ask.Find) ([]*ask.Answer, error) {
	plan := query.Plan(string(s.User))
	var of []string
	switch {
	case len(s.Temporary) > 0:
		for _, id := range s.Temporary {
			of = append(of, string(id))
		}
	case plan.ByID:
		of = plan.IDs
	case plan.Member != "":
		var err error
		if of, err = s.of(ctx, log, wire.UserID(plan.Member)); err != nil {
			return nil, err
		}
	default:
		find.All = true
		answers, err := log.AskAll(ctx, s.App, s.User, &ask.Request{Find: find})
		if err != nil {
			return nil, err // some shards' answers are not all
		}
		return answers, nil
	}
	return s.askEach(ctx, log, of, find)
}

// askEach asks the shards of some conversations.
func (s *Search) askEach(ctx context.Context, log Log, of []string, find *ask.Find) ([]*ask.Answer, error) {
	return AskEach(ctx, log, Caller{s.App, s.User}, of, func(roots []string) *ask.Request {
		some := *find
		for _, root := range roots {
			some.Of = append(some.Of, wire.ConversationID(root))
		}
		return &ask.Request{Find: &some}
	})
}

// of lists what a user is in, and what the one who looks has just come into: it
// may be the same.
func (s *Search) of(ctx context.Context, log Log, user wire.UserID) ([]string, error) {
	memberships, err := Memberships(ctx, log, s.App, user, 0)
	if err != nil {
		return nil, err
	}
	var ids []string
	for _, m := range memberships {
		ids = append(ids, string(m.Conversation))
	}
	for _, id := range s.Recent {
		if !slices.Contains(ids, string(id)) {
			ids = append(ids, string(id))
		}
	}
	return ids, nil
}

// match is a conversation that was found, and its place in the order.
type match struct {
	document *ask.Document
	place    where.Place
}

// merge brings what shards have found into one order, without what has ended. Each was asked for
// so many: cut is where the first begins that may have more.
func (s *Search) merge(answers []*ask.Answer, order where.Order, most int) (found []match, cut *where.Place, err error) {
	for _, a := range answers {
		if a.Find == nil {
			continue
		}
		for i := range a.Find.Documents {
			d := &a.Find.Documents[i]
			columns, err := d.Decode()
			if err != nil {
				return nil, nil, err
			}
			place := order.PlaceOf(columns) // the columns in full are many times as large
			if i == most-1 && (cut == nil || order.Compare(place, *cut) < 0) {
				cut = &place
			}
			if d.Expires == 0 || s.Now < d.Expires {
				found = append(found, match{d, place})
			}
		}
	}
	slices.SortFunc(found, func(a, b match) int { return order.Compare(a.place, b.place) })
	return found, cut, nil
}

// page returns the documents of the page that is wanted.
func (s *Search) page(found []match) []ask.Document {
	found = found[min(s.Skip, len(found)):]
	page := make([]ask.Document, min(s.Limit, len(found)))
	for i := range page {
		page[i] = *found[i].document
	}
	return page
}
