package sim

import (
	"errors"
	"fmt"
	"slices"

	"github.com/quorate/quorate/e2e/sim/history"
	"github.com/quorate/quorate/node"
	"github.com/quorate/quorate/node/native"
	"github.com/quorate/quorate/shard/kernel"
	"github.com/quorate/quorate/shard/state"
	"github.com/quorate/quorate/wire"
)

// knownChats returns the conversations that chatters name, or have in their lists.
func (w *world) knownChats() (ids []wire.ConversationID) {
	h := w.rec.History()
	for i := range h.Events {
		c := h.Events[i].Chat()
		if c != nil && c.Conversation != "" {
			ids = append(ids, c.Conversation)
		}
		if c != nil && c.View != nil {
			for _, row := range c.View.Read.Rows {
				ids = append(ids, row.Conversation)
			}
		}
	}
	slices.Sort(ids)
	return slices.Compact(ids)
}

// readTranscripts reads those of some conversations that a replica has, as the app sees them.
func readTranscripts(r node.Replica, ids []wire.ConversationID) (all []history.Transcript, _ error) {
	s := r.State()
	for _, id := range ids {
		if !r.Slots().Contains(wire.SlotOf(theApp, string(id))) {
			continue
		}
		c, err := s.Conversation(theApp, id)
		if _, gone := errors.AsType[*kernel.RefusedError](err); gone {
			continue // the checkers miss it
		}
		t := history.Transcript{Conversation: id, Name: c.Name, Past: c.Policy.Past, Counts: c.Policy.Unread}
		if err := errors.Join(err, readPosts(s, &t, c.LastOffset), readSeats(s, &t)); err != nil {
			return nil, fmt.Errorf("read conversation %s: %w", id, err)
		}
		all = append(all, t)
	}
	return all, nil
}

func readPosts(s *state.State, t *history.Transcript, last wire.Offset) error {
	page, err := s.ReadLog(state.LogQuery{Log: state.LogKey{App: theApp, Conversation: t.Conversation}, Limit: wire.MaxPageEntries})
	if err != nil {
		return err
	}
	if page.Upto != last {
		return fmt.Errorf("a page of its log ends at %d, and should go on to %d", page.Upto, last)
	}
	for _, e := range page.Entries {
		turn := history.Turn{Offset: e.Offset, Kind: entryKinds[e.Kind]}
		switch e.Kind {
		case state.EntryMessage:
			p, err := readPost(s, state.Reader{App: theApp, Conversation: t.Conversation}, e.Message)
			if err != nil {
				return fmt.Errorf("read message %d: %w", e.Message.Seq, err)
			}
			t.Posts = append(t.Posts, p)
			continue
		case state.EntryHidden:
			turn.Kind, turn.Hidden = history.EntryHidden, e.Hidden()
		case state.EntryCleared:
			turn.Kind = history.EntryCleared
		case state.EntryMembersAdded, state.EntryMembersRemoved:
		default:
			continue
		}
		for _, turn.User = range e.Users {
			t.Turns = append(t.Turns, turn)
		}
	}
	return nil
}

func readPost(s *state.State, app state.Reader, m *state.Message) (p history.Post, err error) {
	p = history.Post{
		Message: *messageOf(m), Counted: m.Counted,
		Unlisted: m.Is(state.TraitUnlisted), Dropped: m.Is(state.TraitDropped), Pinned: m.Is(state.TraitPinned),
	}
	if p.Body, _ = wire.TextOf(native.Message(m).GetContentType(), m.Body); m.More == nil {
		return p, nil
	}
	p.ClientID = m.More.ClientID
	for _, r := range m.More.Reactions {
		p.Reactions += int(r.Count)
	}
	all := state.Paging{Limit: wire.MaxPageEntries}
	if p.Reactors, _, err = s.Asides.Reactors(app, m.ID, history.KeyReaction, all); err != nil {
		return p, err
	}
	_, extensions, err := s.Asides.Extensions(app, m.ID)
	for _, e := range extensions {
		p.Extension, p.Version = e.Value, e.Version
	}
	if err != nil || !m.Is(state.TraitTallied) {
		return p, err
	}
	tallies, err := s.Asides.Tallies(app, []wire.MessageID{m.ID})
	readers, _, err1 := s.Asides.Readers(app, m.ID, false, all)
	others, _, err2 := s.Asides.Readers(app, m.ID, true, all)
	p.Tally = &history.Tally{Readers: readers, Others: others}
	for _, t := range tallies {
		p.Tally.Read, p.Tally.Audience = int(t.Read), int(t.Audience)
	}
	return p, errors.Join(err, err1, err2)
}

func readSeats(s *state.State, t *history.Transcript) error {
	members, err := s.Members(theApp, t.Conversation, "", wire.MaxPageEntries)
	if err != nil {
		return err
	}
	cursors, err := s.Cursors(theApp, t.Conversation, "", wire.MaxPageEntries)
	for _, m := range members.Members {
		seat := history.Seat{User: m.User, Joined: m.Joined, Nickname: m.Nickname}
		if i := slices.IndexFunc(cursors, func(c state.Cursor) bool { return c.User == m.User }); i >= 0 {
			seat.Read = cursors[i].Read
		}
		if m.Quiet {
			seat.Notify = history.Quiet
		}
		if m.More != nil {
			seat.Title = m.More.Title
			if seat.Ignored, seat.Dismissed = m.More.IgnoredSeq, m.More.Dismissed; m.More.Ignores {
				seat.Notify = history.Ignored
			}
		}
		t.Seats = append(t.Seats, seat)
	}
	return err
}
