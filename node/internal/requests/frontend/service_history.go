package frontend

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"sync"

	"github.com/quorate/quorate/node/ask"
	"github.com/quorate/quorate/shard/kernel"
	"github.com/quorate/quorate/shard/state"
	"github.com/quorate/quorate/wire"
)

// Each log is asked for more messages than are wanted: those of the very time of the start
// may turn out to lie before it. Where that is too few, it is asked again for more.
const (
	moreForTies = 50
	mostForTies = 12_800
)

// ServiceHistory returns the history of a service as a user sees it: what it said to its
// subscribers, if they are one, to them and to all, and what they said to it, by time, and
// within a millisecond log by log. The app names a user too. The question is about the service.
func ServiceHistory(ctx context.Context, log Log, app wire.AppID, user wire.UserID, q ask.History) (*ask.HistoryPage, error) {
	for more := moreForTies; ; more *= 4 {
		view := &serviceView{History: q, log: log, app: app, user: user, more: more}
		if err := view.gather(ctx); err != nil {
			return nil, err
		}
		if view.ties() < more || more >= mostForTies {
			return &ask.HistoryPage{Messages: view.page(), Preset: state.PresetSystem}, nil
		}
	}
}

// serviceView gathers what a user sees of a service.
type serviceView struct {
	ask.History

	log  Log
	app  wire.AppID
	user wire.UserID
	more int // messages than are wanted, of each log

	mu       sync.Mutex
	messages []logMessage
}

// logMessage is a message of one of the logs that a service is made of.
type logMessage struct {
	ask.Message

	log wire.ConversationID
}

// compare keeps the order of each log, which ids of one time need not have.
func (m logMessage) compare(other logMessage) int {
	return cmp.Or(cmp.Compare(m.Timestamp, other.Timestamp), cmp.Compare(m.log, other.log), cmp.Compare(m.Seq, other.Seq))
}

func (v *serviceView) gather(ctx context.Context) error {
	var reading sync.WaitGroup
	errs := make([]error, 3)
	reading.Go(func() { errs[0] = v.conversation(ctx, v.Conversation) })
	reading.Go(func() { errs[1] = v.broadcasts(ctx) })
	if thread, ok := state.ThreadOf(v.Conversation, v.user); ok && v.user != "" {
		reading.Go(func() { errs[2] = v.conversation(ctx, thread) })
	}
	reading.Wait()
	return errors.Join(errs...)
}

// ties counts the messages of the very time of the start.
func (v *serviceView) ties() (n int) {
	for _, m := range v.messages {
		if m.Timestamp == v.Start.Time {
			n++
		}
	}
	return n
}

// conversation reads the service's own log, or the user's thread. Who may not
// read it, or who has none, sees nothing of it.
func (v *serviceView) conversation(ctx context.Context, id wire.ConversationID) error {
	q := v.History
	q.Conversation, q.Limit = id, v.asked()
	q.Start, q.End = v.placeIn(id, q.Start), v.placeIn(id, q.End)
	a, err := v.log.Ask(ctx, v.app, v.user, string(id), &ask.Request{History: &q})
	if refused, ok := errors.AsType[*kernel.RefusedError](err); ok {
		if refused.Refusal == kernel.NotMember || refused.Refusal == kernel.NotFound && id != v.Conversation {
			return nil
		}
	}
	if err != nil {
		return err
	}
	v.mu.Lock()
	defer v.mu.Unlock()
	for _, m := range a.History.Messages {
		v.messages = append(v.messages, logMessage{m, id})
	}
	return nil
}

func (v *serviceView) broadcasts(ctx context.Context) error {
	q := &ask.Broadcasts{
		Service: v.Conversation, Newer: v.Newer, Type: v.Type, Limit: v.asked(),
		Start: v.placeIn(state.BroadcastLog, v.Start), End: v.placeIn(state.BroadcastLog, v.End),
	}
	a, err := v.log.Ask(ctx, v.app, v.user, string(state.BroadcastLog), &ask.Request{Broadcasts: q})
	if err != nil {
		return err
	}
	v.mu.Lock()
	defer v.mu.Unlock()
	for _, b := range a.Broadcasts.Broadcasts {
		v.messages = append(v.messages, logMessage{ask.Message{Message: b.Message}, state.BroadcastLog})
	}
	return nil
}

func (v *serviceView) asked() int {
	if v.Limit <= 0 {
		return 0
	}
	return v.Limit + v.more
}

// placeIn is a place as one log is asked about it. The place may be a message of
// another log: so each is asked for all of its time, and page decides what of it
// lies beyond the place.
func (v *serviceView) placeIn(id wire.ConversationID, p ask.Place) ask.Place {
	if p.Message == "" {
		return p
	}
	if p.Time != 0 {
		return ask.Place{Time: p.Time, Included: true}
	}
	if _, ok := p.Message.Seq(id); ok {
		return p
	}
	return ask.Place{}
}

// page returns the messages between the places that are nearest to the start.
func (v *serviceView) page() []ask.Message {
	if v.Limit <= 0 {
		return nil
	}
	slices.SortFunc(v.messages, logMessage.compare)
	low, high := v.End, v.Start
	if v.Newer {
		low, high = v.Start, v.End
	}
	below, above := v.beyond(low, -1), v.beyond(high, 1)
	var page []ask.Message
	for _, m := range v.messages {
		if !below(m) && !above(m) {
			page = append(page, m.Message)
		}
	}
	if v.Newer {
		return page[:min(len(page), v.Limit)]
	}
	return page[max(len(page)-v.Limit, 0):]
}

// beyond returns the test whether a message lies before a bound (side -1) or behind it (1).
// A bound whose message is gone, or not of the wanted type, includes all of its time: better a
// message twice than a hole.
func (v *serviceView) beyond(bound ask.Place, side int) func(logMessage) bool {
	at := slices.IndexFunc(v.messages, func(m logMessage) bool { return m.ID == bound.Message && m.Timestamp == bound.Time })
	included := bound.Included || at < 0 && bound.Message != ""
	return func(m logMessage) bool {
		order := cmp.Compare(m.Timestamp, bound.Time)
		if at >= 0 {
			order = m.compare(v.messages[at])
		}
		return bound.Time != 0 && (order == side || order == 0 && !included)
	}
}

// JoinServices joins what is told of services to a user who comes: of their own
// logs, of his threads with them and of broadcasts, to one state for each service.
// Of other conversations nothing changes.
func JoinServices(states []ask.State, news []ask.Broadcast) []ask.State {
	var joined []ask.State
	at := map[wire.ConversationID]int{}
	newest := map[wire.ConversationID]logMessage{} // by service, in the order of [ServiceHistory]
	add := func(service wire.ConversationID, s *ask.State) {
		i, ok := at[service]
		if !ok {
			i = len(joined)
			at[service] = i
			joined = append(joined, ask.State{Conversation: service, Preset: state.PresetSystem})
		}
		if s.Refusal != kernel.None {
			return
		}
		join(&joined[i], s)
		m := logMessage{ask.Message{Message: s.Newest}, s.Conversation}
		if s.Newest != nil && (joined[i].Newest == nil || m.compare(newest[service]) > 0) {
			joined[i].Newest, newest[service] = s.Newest, m
		}
	}
	for i := range states {
		s := &states[i]
		service, isThread := state.ServiceOf(s.Conversation)
		switch {
		case s.Preset == state.PresetSystem:
			add(s.Conversation, s)
		case isThread:
			add(service, s)
		default:
			joined = append(joined, *s)
		}
	}
	for i := range news {
		b := &news[i]
		add(b.Service, &ask.State{Conversation: state.BroadcastLog, Told: true, Unread: 1, Newest: b.Message, Mentioned: b.Message.MentionAll})
	}
	return joined
}

// join adds one log's state to a service's, except for the newest message.
func join(to, s *ask.State) {
	to.Told, to.Mentioned = to.Told || s.Told, to.Mentioned || s.Mentioned
	to.Unread += s.Unread
	to.Changed, to.Missed = append(to.Changed, s.Changed...), append(to.Missed, s.Missed...)
	slices.SortStableFunc(to.Changed, func(a, b *state.Message) int { return cmp.Compare(a.Edited, b.Edited) })
	slices.SortStableFunc(to.Missed, func(a, b *state.Message) int { return cmp.Compare(a.Timestamp, b.Timestamp) })
}
