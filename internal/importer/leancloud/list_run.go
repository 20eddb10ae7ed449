package leancloud

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"slices"
	"sync/atomic"
	"time"

	"github.com/quorate/quorate/internal/plural"
)

// freshness selects the questions of a list that are asked. Those without an answer always are.
type freshness struct {
	required time.Time // older answers do not count
	wanted   time.Time // older answers are renewed as far as the budget goes
	changed  bool      // so are those whose owner has changed, and old refusals

	// affordable, if set, decides whether all answers from before this fetch are renewed.
	affordable func(cost int64) bool
}

// listAge summarises the answers of a list.
type listAge struct {
	oldest  time.Time
	cost    int64 // of those from before this fetch
	changed bool  // see freshness
}

// selects reports whether any answer would be renewed.
func (f freshness) selects(age listAge) bool {
	return age.oldest.Before(f.wanted) || f.changed && age.changed || f.affordable != nil && age.cost > 0 && f.affordable(age.cost)
}

// listPlace is what a list remembers beside its answer log.
type listPlace struct {
	Failing string `json:"failing,omitempty"` // key of the question at which the server has failed
}

const (
	batch        = 64 // questions between two writes
	firstBatch   = 4  // until one of their group is answered
	mostRefused  = 20 // without any answer: then the others will be refused, too
	retryRefused = time.Hour
)

// tally is what became of the questions of a group.
type tally struct {
	good     int64
	gone     int64  // the object was deleted meanwhile
	refused  int64  // including unserved
	unserved int64  // the server has no such endpoint
	unasked  int64  // without an answer
	why      string // of the first refusal
	dropped  bool   // the other questions are not asked
}

func (t *tally) count(r *loggedRefusal) {
	switch {
	case r == nil:
		t.good++
		t.dropped = false
		return
	case r.Gone:
		t.gone++
		return
	case r.Unserved:
		t.unserved++
	}
	t.refused++
	t.why = cmp.Or(t.why, r.Text)
	t.dropped = t.good == 0 && !r.Local && (t.refused >= mostRefused || t.unserved >= firstBatch)
}

// tallies are by group.
type tallies map[string]*tally

func (t tallies) of(group string) *tally {
	if t[group] == nil {
		t[group] = &tally{}
	}
	return t[group]
}

// open reports whether questions remain to be asked.
func (t tallies) open() bool {
	for _, group := range t {
		if group.unasked > 0 && !group.dropped {
			return true
		}
	}
	return false
}

// listRun asks the questions of a list that are due, and writes the list.
type listRun struct {
	freshness

	f      *fetch
	w      *writer
	log    *answerLog
	place  listPlace
	groups tallies
}

// valid returns the answer to a question if it counts, or nil.
func (r *listRun) valid(q question) *logged {
	if a := r.log.get(q.key); a != nil && !a.asked.Before(r.required) {
		return a
	}
	return nil
}

func (r *listRun) due(q question) bool {
	a := r.valid(q)
	return a == nil || a.asked.Before(r.wanted) || r.changed && r.suspect(q, a)
}

func (r *listRun) suspect(q question, a *logged) bool {
	return a.version != q.version || a.refusal != nil && r.f.since.Sub(a.asked) > retryRefused
}

// renewIfAffordable widens the selection to the whole list. In Follow the list stays complete if
// that is interrupted.
func (r *listRun) renewIfAffordable(all questions) error {
	if r.affordable == nil {
		return nil
	}
	switch _, age, err := r.review(all); {
	case err != nil || !r.affordable(age.cost):
		return err
	case r.f.following != nil:
		r.wanted = r.f.since
	default:
		r.required = r.f.since
	}
	return nil
}

func (r *listRun) run(ctx context.Context, all questions) error {
	if err := r.renewIfAffordable(all); err != nil {
		return err
	}
	maps.DeleteFunc(r.log.unfinished, func(_ string, a *logged) bool { return a.asked.Before(r.required) })
	stopped := r.askDue(ctx, all)
	r.f.failing[r.w.name] = r.place.Failing
	if stopped != nil && (refusalOf(stopped) == nil || ctx.Err() != nil) {
		return stopped
	}
	groups, age, err := r.review(all)
	if err != nil {
		return err
	}
	if groups.open() {
		return cmp.Or(stopped, error(&refusal{path: r.w.name, text: "some of its requests were not sent"}))
	}
	r.f.behind = r.f.behind || stopped != nil && age.oldest.Before(r.wanted)
	r.f.ages[r.w.name] = age
	if r.w.name != filesPart { // the content of a file never changes
		r.w.Began = earliest(r.w.Began, age.oldest)
	}
	if err := r.render(all); err != nil {
		return err
	}
	if err := r.log.compact(all); err != nil {
		return err
	}
	return r.result(groups)
}

func (r *listRun) askDue(ctx context.Context, all questions) error {
	var n, total int64
	err := all(func(q question) error {
		if r.due(q) {
			total++
		} else {
			r.groups.of(q.group).count(r.valid(q).refusal)
		}
		return nil
	})
	if err != nil || total == 0 {
		return err
	}
	var wait []question
	err = all(func(q question) error {
		t := r.groups.of(q.group)
		if !r.due(q) || t.dropped || slices.ContainsFunc(wait, func(other question) bool { return other.key == q.key }) {
			return nil
		}
		n++
		if wait = append(wait, q); len(wait) < firstBatch || len(wait) < batch && t.good > 0 {
			return nil
		}
		err := r.ask(ctx, wait)
		r.f.meter.at(r.w.name, n, float64(n)/float64(total))
		wait = nil
		return err
	})
	if err != nil {
		return err
	}
	return r.ask(ctx, wait)
}

// ask asks some questions side by side, and logs the answers. A long answer continues at its
// page, so a list makes progress with any quota.
func (r *listRun) ask(ctx context.Context, some []question) error {
	if len(some) == 0 {
		return nil
	}
	answers := make([]*answer, len(some))
	var stop atomic.Bool
	err := r.f.together(ctx, len(some), func(ctx context.Context, i int) error {
		if stop.Load() {
			return nil
		}
		var from *cursor
		if begun := r.log.unfinished[some[i].key]; begun != nil {
			from = begun.next
		}
		if answers[i] = new(some[i].ask(ctx, from)); r.interrupts(some[i], answers[i].err) {
			stop.Store(true)
		}
		return nil
	})
	for i, a := range answers {
		if a != nil && ctx.Err() == nil && (err == nil || a.err == nil) {
			err = cmp.Or(err, r.finish(ctx, some[i], *a))
		}
	}
	if failure := r.save(); failure != nil || ctx.Err() != nil {
		return errors.Join(failure, context.Cause(ctx))
	}
	if err != nil {
		return err
	}
	return r.f.exports.check(ctx)
}

// save makes the answers durable, and the count of requests.
func (r *listRun) save() error {
	if err := r.log.flush(); err != nil {
		return err
	}
	return r.w.add(nil, r.place)
}

// interrupts tells that an error ends the list for now. A question at which the server fails in
// two runs counts as refused, or the questions after it would never be asked.
func (r *listRun) interrupts(q question, err error) bool {
	why := refusalOf(err)
	if why == nil {
		return err != nil
	}
	return why.again() && (!why.serverFault() || q.key != r.place.Failing)
}

// finish logs an answer, and asks for its rest. If its pages may have shifted and the list has an
// earlier version, from which entries would seem deleted, it is read a second time.
func (r *listRun) finish(ctx context.Context, q question, a answer) error {
	for repeated := false; ; a = q.ask(ctx, a.next) {
		rec := r.record(q, a)
		if r.interrupts(q, a.err) {
			if why := refusalOf(a.err); why != nil && why.serverFault() {
				r.place.Failing = q.key
			}
			if len(a.lines) > 0 && a.next != nil {
				r.log.add(rec)
			}
			return a.err
		}
		if r.log.add(rec); rec.Next == nil {
			if repeated || !rec.Unsure || rec.Refusal != nil || !r.f.folder.has(r.w.name+".jsonl") {
				r.groups.of(q.group).count(rec.Refusal)
				return nil
			}
			repeated = true
		}
		if err := r.save(); err != nil {
			return err
		}
	}
}

// record converts an answer. Paging by offset skips an entry when an earlier one is deleted between
// two pages. The next read lacks the deleted one, so two equal reads have skipped nothing.
func (r *listRun) record(q question, a answer) *record {
	rec := &record{Key: q.key, Version: q.version, Asked: r.f.moment, Lines: a.lines, Next: a.next, Requests: a.requests}
	var sum uint64
	if begun := r.log.unfinished[q.key]; begun != nil {
		rec.Continues, sum = true, begun.checksum
	}
	previous := r.log.get(q.key)
	rec.Unsure = a.shifting && (previous == nil || previous.checksum != checksum(sum, a.lines...))
	if why := refusalOf(a.err); why != nil && !r.interrupts(q, a.err) {
		rec.Refusal = &loggedRefusal{Text: why.Error(), Gone: why.gone(), Unserved: why.unserved(), Local: why.status == incomplete}
		rec.Next, rec.Unsure = nil, why.code != codeNoObject // a busy server also says that a conversation is gone
	}
	return rec
}

// review tallies the answers, and notes their cost in the part.
func (r *listRun) review(all questions) (tallies, listAge, error) {
	groups, age := tallies{}, listAge{oldest: r.f.moment}
	r.w.Requests = 0
	err := all(func(q question) error {
		a := r.valid(q)
		if a == nil {
			groups.of(q.group).unasked++
			if begun := r.log.unfinished[q.key]; begun != nil && !begun.asked.Before(r.required) {
				r.w.Requests, age.cost = r.w.Requests+begun.requests, age.cost+begun.requests
			}
			return nil
		}
		groups.of(q.group).count(a.refusal)
		r.w.Requests += a.requests
		age.oldest, age.changed = earliest(age.oldest, a.asked), age.changed || r.suspect(q, a)
		if a.asked.Before(r.f.since) {
			age.cost += a.requests
		}
		return nil
	})
	return groups, age, err
}

// render writes the lines of all answers, in the order of the questions.
func (r *listRun) render(all questions) error {
	var lines []json.RawMessage
	unanswered := newNames[bool]()
	err := all(func(q question) error {
		a := r.valid(q)
		if a == nil {
			return nil
		}
		if a.refusal != nil && isChat(r.w.name) && r.w.name != unreadPart { // its conversation is still in the class
			r.w.unanswered = unanswered
			unanswered.set(q.key, true)
		} else {
			r.w.unsure = r.w.unsure || a.unsure
		}
		return r.log.read(a, func(some []json.RawMessage) (err error) {
			if !isChat(r.w.name) { // here, because a ban changes no role or relation, and so renews no answer
				some = slices.DeleteFunc(some, func(line json.RawMessage) bool { return r.f.folder.withholds(r.w.name, line) })
			}
			if lines = append(lines, some...); len(lines) >= 10*pageSize {
				lines, err = nil, r.w.add(lines, r.place)
			}
			return err
		})
	})
	if err != nil || len(lines) == 0 {
		return err
	}
	return r.w.add(lines, r.place)
}

// result is nil if every question was answered.
func (r *listRun) result(groups tallies) error {
	var unserved error
	for _, group := range slices.Sorted(maps.Keys(groups)) {
		switch t := groups[group]; {
		case t.refused == 0 && t.gone > 0:
			r.w.remark("%s: %s no longer there", group, plural.Of(t.gone, "object was", "objects were"))
		case t.refused == 0:
		case t.good == 0 && t.unserved == t.refused && r.w.name != relationsPart && r.w.name != roleMembersPart:
			unserved = notServed(t.why)
		case t.dropped:
			return &refusal{status: incomplete, text: fmt.Sprintf("all of %s are missing because %s", group, t.why)}
		default:
			return &refusal{status: incomplete, text: fmt.Sprintf("%s because %s", plural.Of(t.refused+t.unasked, "is missing,", "are missing, the first"), t.why)}
		}
	}
	return unserved
}
