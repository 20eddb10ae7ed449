package admin

import (
	"cmp"
	"context"
	"errors"
	"net/http"
	"slices"
	"strings"

	"github.com/quorate/quorate/cluster"
	"github.com/quorate/quorate/node/ask"
	"github.com/quorate/quorate/node/internal/admin/adminapi"
	"github.com/quorate/quorate/node/internal/listeners/httpjson"
	"github.com/quorate/quorate/node/internal/router/propose"
	"github.com/quorate/quorate/node/route"
	"github.com/quorate/quorate/shard/kernel"
	"github.com/quorate/quorate/shard/outlet"
	"github.com/quorate/quorate/wire"
)

// deadLetterPage is how many dead letters one query returns for each shard and sink.
const deadLetterPage = 100

// Querier sends a query to all shards.
type Querier interface {
	AskAll(ctx context.Context, app wire.AppID, user wire.UserID, r *ask.Request) ([]*ask.Answer, error)
}

// DeadLetters lists, retries and drops an app's dead letters. A dead letter is an event that could not be delivered,
// and is kept for an operator. The event's destination is either a sink or an after-hook. A sink is an app's receiver
// of conversation events. An after-hook is a hook that runs after an object has changed.
type DeadLetters struct {
	table  func() *cluster.Table
	shards Querier
	router *route.Router
	settle SettleFunc
}

// NewDeadLetters returns the handler.
func NewDeadLetters(table func() *cluster.Table, shards Querier, router *route.Router, settle SettleFunc) *DeadLetters {
	return &DeadLetters{table: table, shards: shards, router: router, settle: settle}
}

// querySinks returns each shard's report on the app's sinks, with one page of dead letters for each sink.
func (h *DeadLetters) querySinks(ctx context.Context, app wire.AppID, q ask.Outlets) ([]*ask.OutletList, error) {
	q.Letters = deadLetterPage
	answers, err := h.shards.AskAll(ctx, app, "", &ask.Request{AppRequest: ask.AppRequest{Outlets: &q}})
	if err != nil {
		return nil, err
	}
	lists := make([]*ask.OutletList, 0, len(answers))
	for _, a := range answers {
		lists = append(lists, a.Outlets)
	}
	return lists, nil
}

func (h *DeadLetters) list(rw http.ResponseWriter, r *http.Request) {
	lists, err := h.querySinks(r.Context(), callerID(r), ask.Outlets{})
	if err != nil {
		httpjson.Error(rw, http.StatusServiceUnavailable, err)
		return
	}
	all := adminapi.DeadLetters{Outlets: []adminapi.SinkInfo{}, Letters: []adminapi.DeadLetter{}}
	for _, list := range lists {
		for i := range list.Outlets {
			addSink(&all, &list.Outlets[i])
		}
	}
	if err := h.addHookEvents(r.Context(), callerID(r), &all); err != nil {
		httpjson.Error(rw, http.StatusServiceUnavailable, err)
		return
	}
	slices.SortFunc(all.Outlets, func(a, b adminapi.SinkInfo) int { return strings.Compare(a.Name, b.Name) })
	slices.SortFunc(all.Letters, func(a, b adminapi.DeadLetter) int { return cmp.Compare(a.Since, b.Since) })
	httpjson.Write(rw, http.StatusOK, all)
}

// addSink merges one shard's report on a sink into all.
func addSink(all *adminapi.DeadLetters, sink *ask.OutletInfo) {
	i := slices.IndexFunc(all.Outlets, func(s adminapi.SinkInfo) bool { return s.Name == sink.Name })
	if i < 0 {
		i = len(all.Outlets)
		all.Outlets = append(all.Outlets, adminapi.SinkInfo{Name: sink.Name})
	}
	info := &all.Outlets[i]
	info.Late += int(sink.Place.Late)
	info.Letters += int(sink.Place.Letters)
	for _, l := range sink.Late {
		info.Reason = l.Reason
	}
	for _, l := range sink.Letters {
		all.Letters = append(all.Letters, adminapi.DeadLetter{
			Outlet: sink.Name, Conversation: l.Conversation, After: l.After, Upto: l.Upto, Since: l.Since, Tries: l.Tries, Reason: l.Reason,
		})
	}
}

// decide requeues or drops dead letters.
func (h *DeadLetters) decide(rw http.ResponseWriter, r *http.Request) {
	var d adminapi.DeadLetterDecision
	if !httpjson.Read(rw, r, &d) {
		return
	}
	if d.Again == d.Drop {
		httpjson.Error(rw, http.StatusBadRequest, errors.New(`set either "again" or "drop"`))
		return
	}
	var decided adminapi.DeadLettersDecided
	err := h.decideHookEvents(r.Context(), callerID(r), &d, &decided)
	// The cursors ensure that each dead letter is visited once, even if it fails again soon after being requeued.
	cursors := map[string]outlet.LetterID{}
	for more := true; more && err == nil; {
		more, err = h.decidePage(r.Context(), callerID(r), &d, cursors, &decided)
	}
	if err != nil {
		httpjson.Error(rw, http.StatusServiceUnavailable, err)
		return
	}
	httpjson.Write(rw, http.StatusOK, decided)
}

// decidePage applies the decision d to the next page of dead letters of each shard and sink. It advances the cursors,
// and adds the page's counts to the parameter `decided`.
func (h *DeadLetters) decidePage(ctx context.Context, app wire.AppID, d *adminapi.DeadLetterDecision, cursors map[string]outlet.LetterID, decided *adminapi.DeadLettersDecided) (more bool, err error) {
	lists, err := h.querySinks(ctx, app, ask.Outlets{Conversation: d.Conversation, After: cursors})
	if err != nil {
		return false, err
	}
	for _, list := range lists {
		for i := range list.Outlets {
			sink := &list.Outlets[i]
			last, seen := cursors[list.Key(sink)]
			retrying := 0
			if d.Again && !seen {
				retrying = int(sink.Place.Late)
			}
			if len(sink.Letters)+retrying == 0 || d.Outlet != "" && d.Outlet != sink.Name {
				continue
			}
			c := &outlet.Decide{Shard: list.Shard, Name: sink.Name, Drop: d.Drop}
			for _, l := range sink.Letters {
				last, more = l.LetterID, true
				c.Letters = append(c.Letters, last)
			}
			cursors[list.Key(sink)] = last
			result, err := propose.As(ctx, h.router, kernel.Header{App: app}, "letters", c)
			if err != nil {
				return false, err
			}
			decided.Letters += int(result.Count)
			decided.Late += retrying
		}
	}
	return more, nil
}
