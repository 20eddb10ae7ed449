package people

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"sync"
	"time"

	"github.com/quorate/quorate/node/internal/router/query"
	"github.com/quorate/quorate/node/ratelimit"
	"github.com/quorate/quorate/wire"
)

// Tries are counted where all nodes see them: at the leader of the shard of whom they are about,
// in memory. With another leader they begin anew. While nobody leads, each node counts for itself.

// Counts brings a question to the [Counter] of the node that counts for a name of an app.
type Counts func(ctx context.Context, app wire.AppID, name string, question []byte) (answer []byte, err error)

// Counter counts tries and rate limits for all nodes.
type Counter struct {
	tries  *tries
	limits *ratelimit.Table
}

// NewCounter returns a Counter that has counted nothing. Millis is the time in milliseconds since 1970.
func NewCounter(millis func() int64) *Counter {
	return &Counter{newTries(millis), ratelimit.NewTable(millis)}
}

// countQuestion is a try that begins, or one that has ended.
type countQuestion struct {
	Tallies []tally `json:"tallies"`
	Ended   outcome `json:"ended,omitempty"`

	Limit *limitQuery `json:"limit,omitempty"` // in place of a try
}

// countAnswer refuses a try, if anything is in it.
type countAnswer struct {
	Locked int64 `json:"locked,omitempty"` // for so many milliseconds
	Busy   bool  `json:"busy,omitempty"`

	// Limit answers a limitQuery. A node of an earlier release leaves it out.
	Limit *limitResult `json:"limit,omitempty"`
}

const (
	maxTallies = 8
	maxKey     = 64
	// countPatience is how long a node waits for the one that counts.
	countPatience = 2 * time.Second
)

// errCount is returned for a question that no node asks.
var errCount = errors.New("people: a malformed question about tries")

// CountQuery takes a try or a rate limit to the [Counter] of a shard's leader.
var CountQuery = query.NewKind("login_attempts", query.LoginAttemptsJSON, query.JSON[countQuestion](), query.JSON[countAnswer]()).WithBinary(query.LoginAttempts) //nolint:gochecknoglobals // a kind of query

// Answer answers a question that came through [Counts].
func (c *Counter) Answer(question []byte) ([]byte, error) {
	var q countQuestion
	if json.Unmarshal(question, &q) != nil {
		return nil, errCount
	}
	a, err := c.Count(q)
	if err != nil {
		return nil, err
	}
	return json.Marshal(a)
}

// Count is the handler of [CountQuery].
func (c *Counter) Count(q countQuestion) (a countAnswer, _ error) {
	if len(q.Tallies) > maxTallies || slices.ContainsFunc(q.Tallies, func(one tally) bool { return len(one.Key) > maxKey }) {
		return a, errCount
	}
	if q.Limit != nil {
		if !q.Limit.valid() {
			return a, errCount
		}
		a.Limit = &limitResult{q.Limit.apply(c.limits)}
	} else if q.Ended != "" {
		c.tries.end(q.Tallies, q.Ended)
	} else if err := c.tries.begin(q.Tallies); err != nil {
		a.Busy = true
		if locked, ok := errors.AsType[*LockedError](err); ok {
			a = countAnswer{Locked: max(locked.After.Milliseconds(), 1)}
		}
	}
	return a, nil
}

// try is something that somebody tries, with a part for each place where it is counted.
type try struct {
	people *People
	app    wire.AppID
	parts  []part
}

type part struct {
	name    string
	tallies []tally
	here    bool // no other node counts it
}

// begin refuses a try where too many have failed. What it lets through has an end.
func (p *People) begin(ctx context.Context, app wire.AppID, bounds []bound) (*try, error) {
	t := &try{people: p, app: app}
	for _, b := range bounds {
		if n := len(t.parts); n == 0 || t.parts[n-1].name != b.at {
			t.parts = append(t.parts, part{name: b.at, here: p.countsAlone()})
		}
		last := &t.parts[len(t.parts)-1]
		last.tallies = append(last.tallies, tally{Key: digest(string(app), b.at, b.more)[:maxKey/2], Most: b.most})
	}
	errs := make([]error, len(t.parts))
	t.each(func(i int, one *part) { errs[i] = t.beginPart(ctx, one) })
	err := errors.Join(errs...)
	if err == nil {
		return t, nil
	}
	let := t.parts[:0]
	for i := range t.parts {
		if errs[i] == nil {
			let = append(let, t.parts[i])
		}
	}
	t.parts = let
	t.end(ctx, tryUndone)
	return nil, err
}

// each does something for all parts at once.
func (t *try) each(do func(i int, one *part)) {
	var all sync.WaitGroup
	for i := range t.parts {
		all.Go(func() { do(i, &t.parts[i]) })
	}
	all.Wait()
}

func (t *try) beginPart(ctx context.Context, one *part) error {
	if !one.here {
		a, err := t.ask(ctx, one, "")
		switch {
		case err != nil:
			one.here = true
		case a.Locked > 0:
			return &LockedError{After: time.Duration(a.Locked) * time.Millisecond}
		case a.Busy:
			return ErrBusy
		default:
			return nil
		}
	}
	return t.people.tries.begin(one.tallies)
}

// end says how the try has ended, also when whoever tried has gone.
func (t *try) end(ctx context.Context, how outcome) {
	t.each(func(i int, one *part) {
		how := how
		if i > 0 && how == tryPassed {
			how = tryUndone // what others have failed at stays
		}
		if one.here {
			t.people.tries.end(one.tallies, how)
			return
		}
		_, _ = t.ask(context.WithoutCancel(ctx), one, how) // if nobody leads any more, all begins anew
	})
}

func (t *try) ask(ctx context.Context, one *part, ended outcome) (countAnswer, error) {
	return t.people.queryCounter(ctx, t.app, one.name, countQuestion{Tallies: one.tallies, Ended: ended})
}

func (p *People) countsAlone() bool { return p.opts.Counts == nil && p.opts.Queries == nil }

// queryCounter sends a query to the node that counts for a name.
func (p *People) queryCounter(ctx context.Context, app wire.AppID, name string, q countQuestion) (countAnswer, error) {
	ctx, cancel := context.WithTimeout(ctx, countPatience)
	defer cancel()
	if p.opts.Queries != nil {
		return query.One(ctx, *p.opts.Queries, CountQuery, query.To(app, "", name), q)
	}
	var a countAnswer
	question, err := json.Marshal(q)
	if err != nil {
		return a, fmt.Errorf("write a question about tries: %w", err)
	}
	answer, err := p.opts.Counts(ctx, app, name, question)
	if err != nil {
		return a, err
	}
	return a, json.Unmarshal(answer, &a)
}
