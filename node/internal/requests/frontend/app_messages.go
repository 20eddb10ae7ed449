package frontend

import (
	"context"
	"errors"
	"slices"
	"sync"

	"github.com/quorate/quorate/node/ask"
	"github.com/quorate/quorate/shard/kernel"
	"github.com/quorate/quorate/shard/state"
	"github.com/quorate/quorate/wire"
)

// AppMessages reads messages of all conversations of an app, as the question wants
// them. Whoever goes on from the last one misses none: copies of one message come
// together, and from the oldest on nothing is told while something older may still be
// on its way. So a page that is short, or empty, is the end for now.
func AppMessages(ctx context.Context, log Log, app wire.AppID, q ask.AppMessages) ([]ask.AppMessage, error) {
	e := export{log: log, app: app, q: q}
	for each := max(q.Limit/fewShards, 1); ; each *= 2 {
		e.want = q.Limit - len(e.found)
		e.q.Limit = min(e.want, each)
		more, err := e.ask(ctx)
		if err != nil || !more || len(e.found) >= q.Limit {
			return e.found, err
		}
	}
}

// fewShards says which part of a page each shard is asked for at first. One may have all of it,
// but reading a whole page in each costs as much as so many pages.
const fewShards = 8

// export reads one page from all shards.
type export struct {
	log    Log
	app    wire.AppID
	q      ask.AppMessages // what is left to be asked
	want   int             // messages that the page lacks
	found  []ask.AppMessage
	passed bool // the shards' times were moved, and nothing has come since
}

// ask asks all shards once, and tells whether there may be more.
func (e *export) ask(ctx context.Context) (more bool, err error) {
	answers, err := e.log.AskAll(ctx, e.app, "", &ask.Request{AppRequest: ask.AppRequest{AppMessages: &e.q}})
	if err != nil {
		return false, err
	}
	messages, cut := e.merged(answers)
	if held := e.held(answers, messages); held < len(messages) {
		late := messages[held:]
		messages = messages[:held]
		cut = nil
		switch {
		case len(messages) >= e.want:
		case !e.passed:
			e.passed = true
			return true, e.pass(ctx, answers, late[len(late)-1].Message.Timestamp)
		case held > 0: // there may be more behind them
			last := messages[held-1].Place()
			cut = &last
		}
	}
	e.found = append(e.found, messages...)
	e.passed = e.passed && len(messages) == 0
	if cut == nil {
		return false, nil
	}
	e.q.Start = ask.Place{Time: cut.Timestamp, Message: cut.ID, Included: cut.ID == "" && e.q.Newer}
	return true, nil
}

// merged brings what the shards have answered into one order. Where one of them was
// cut short, what the others have beyond that is left.
func (e *export) merged(answers []*ask.Answer) (all []ask.AppMessage, cut *state.AppMessagesPlace) {
	order := state.AppMessagesPlace.Compare
	if !e.q.Newer {
		order = func(a, b state.AppMessagesPlace) int { return b.Compare(a) }
	}
	for _, a := range answers {
		page := a.AppMessages
		all = append(all, page.Messages...)
		if page.Cut && (cut == nil || order(page.Next, *cut) < 0) {
			cut = &page.Next
		}
	}
	slices.SortStableFunc(all, func(a, b ask.AppMessage) int { return order(a.Place(), b.Place()) })
	if cut != nil {
		all = slices.DeleteFunc(all, func(m ask.AppMessage) bool { return order(m.Place(), *cut) > 0 })
	}
	n := min(len(all), e.want)
	for n > 0 && n < len(all) && all[n].Place() == all[n-1].Place() {
		n++
	}
	return all[:n], cut
}

// held returns how many of the messages can be told: from the oldest on, those that
// are older than whatever may still come.
func (e *export) held(answers []*ask.Answer, messages []ask.AppMessage) int {
	if !e.q.Newer {
		return len(messages)
	}
	n := len(messages)
	for _, a := range answers {
		late := slices.IndexFunc(messages[:n], func(m ask.AppMessage) bool { return m.Message.Timestamp >= a.AppMessages.Final })
		if late >= 0 {
			n = late
		}
	}
	return n
}

// pass moves the times of the shards on that have not come past one: what was on its
// way there has arrived when it returns.
func (e *export) pass(ctx context.Context, answers []*ask.Answer, upto int64) error {
	errs := make([]error, len(answers))
	var all sync.WaitGroup
	for i, a := range answers {
		if a.AppMessages.Final <= upto {
			all.Go(func() {
				_, errs[i] = e.log.Change(ctx, kernel.Header{App: e.app}, kernel.Pass(a.AppMessages.Slot))
			})
		}
	}
	all.Wait()
	return errors.Join(errs...)
}
