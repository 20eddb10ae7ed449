// Package inspect converts a replica's state into the form that the checkers compare with a history. It only reads, and
// does so with the app's privileges, so nothing is filtered out.
package inspect

import (
	"errors"
	"fmt"
	"slices"

	"github.com/quorate/quorate/e2e/sim/history"
	"github.com/quorate/quorate/shard/kernel"
	"github.com/quorate/quorate/shard/state"
	"github.com/quorate/quorate/wire"
)

// Replica is one app's data in one replica of a shard.
type Replica struct {
	App   wire.AppID
	Slots wire.SlotRange
	State *state.State
}

// Known returns the conversations and users that appear in the history.
func Known(h *history.History) ([]wire.ConversationID, []wire.UserID) {
	var conversations []wire.ConversationID
	var users []wire.UserID
	see := func(c wire.ConversationID) {
		if c != "" {
			conversations = append(conversations, c)
		}
	}
	for i := range h.Events {
		e := &h.Events[i]
		see(e.Conversation)
		users = append(users, e.User)
		users = append(users, e.Users...)
		if e.Page != nil {
			for j := range e.Page.Entries {
				see(e.Page.Entries[j].Conversation)
			}
		}
	}
	slices.Sort(conversations)
	slices.Sort(users)
	users = slices.DeleteFunc(slices.Compact(users), func(u wire.UserID) bool { return u == "" })
	return slices.Compact(conversations), users
}

// Read returns the replica's copy of the conversations and users that appear in h. The caller fills in the replica's
// identity and applied index.
func (r Replica) Read(h *history.History) (one history.Replica, err error) {
	if one.Transcripts, err = r.readTranscripts(KnownChats(h)); err != nil {
		return one, err
	}
	conversations, users := Known(h)
	for _, id := range conversations {
		if !r.Slots.Contains(wire.SlotOf(r.App, string(id))) {
			continue
		}
		log, err := r.Conversation(id)
		if _, gone := errors.AsType[*kernel.RefusedError](err); gone {
			continue // it was destroyed
		}
		if err != nil {
			return one, fmt.Errorf("read conversation %s: %w", id, err)
		}
		one.Conversations = append(one.Conversations, log)
	}
	for _, u := range users {
		if !r.Slots.Contains(wire.SlotOf(r.App, string(u))) {
			continue
		}
		page, _, err := r.State.UserConversations(r.App, u, 0, wire.MaxPageEntries)
		if err != nil {
			return one, fmt.Errorf("read the conversations of %s: %w", u, err)
		}
		own := history.UserReplica{User: u}
		for _, m := range page {
			own.Conversations = append(own.Conversations, history.Member{User: string(m.Conversation), JoinedAt: m.JoinedOffset})
		}
		one.Users = append(one.Users, own)
	}
	return one, nil
}

// Conversation reads a whole conversation with the app's privileges.
func (r Replica) Conversation(id wire.ConversationID) (history.Log, error) {
	c, err := r.State.Conversation(r.App, id)
	if err != nil {
		return history.Log{}, err
	}
	log := history.Log{Conversation: id, LastSeq: c.LastSeq, LastOffset: c.LastOffset, Kind: presets[c.Policy.Preset]}
	for after := c.FloorOffset; after < c.LastOffset; {
		page, err := r.State.ReadLog(state.LogQuery{Log: state.LogKey{App: r.App, Conversation: id}, After: after, Limit: wire.MaxPageEntries})
		if err != nil {
			return log, err
		}
		for _, e := range page.Entries {
			log.Entries = append(log.Entries, entryOf(e))
		}
		if page.Upto == after {
			return log, fmt.Errorf("its log ends at %d, and should go on to %d", after, c.LastOffset)
		}
		after = page.Upto
	}
	for from := c.FloorSeq + 1; from <= c.LastSeq; {
		page, err := r.State.History(state.HistoryQuery{App: r.App, Conversation: id, From: from, OldestFirst: true, Limit: wire.MaxPageEntries})
		if err != nil {
			return log, err
		}
		for _, m := range page.Messages {
			log.Messages = append(log.Messages, *messageOf(m))
		}
		if !page.More {
			break
		}
		from = page.Next
	}
	return log, r.readMembers(&log)
}

func (r Replica) readMembers(log *history.Log) error {
	members, err := r.State.Members(r.App, log.Conversation, "", 10_000)
	if err != nil {
		return err
	}
	for _, m := range members.Members {
		log.Members = append(log.Members, history.Member{User: string(m.User), JoinedAt: m.JoinedOffset, Role: int(m.Role)})
	}
	cursors, err := r.State.Cursors(r.App, log.Conversation, "", 10_000)
	if err != nil {
		return err
	}
	for _, c := range cursors {
		log.Cursors = append(log.Cursors, history.Cursor{User: c.User, Read: c.Read, Delivered: c.Delivered})
	}
	return nil
}

//nolint:gochecknoglobals // a lookup table
var presets = map[state.Preset]string{
	state.PresetBasic: "basic", state.PresetRoom: "room", state.PresetSystem: "system", state.PresetTemporary: "temporary",
}

//nolint:gochecknoglobals // a lookup table
var entryKinds = map[state.EntryKind]history.EntryKind{
	state.EntryMessage: history.EntryMessage, state.EntryEdited: history.EntryEdited, state.EntryRecalled: history.EntryRecalled,
	state.EntryMembersAdded: history.EntryAdded, state.EntryMembersRemoved: history.EntryRemoved, state.EntryRoleChanged: history.EntryRole,
	state.EntryCreated: history.EntryCreated, state.EntryUpdated: history.EntryUpdated, state.EntryDestroyed: history.EntryDestroyed,
	state.EntryMuted: history.EntryMuted, state.EntryUnmuted: history.EntryUnmuted,
	state.EntryJoined: history.EntryJoined, state.EntryLeft: history.EntryLeft,
}

func entryOf(e *state.Entry) history.Entry {
	kind, ok := entryKinds[e.Kind]
	if !ok {
		kind = history.EntryOther
	}
	out := history.Entry{Offset: e.Offset, Kind: kind, Actor: e.Actor, Users: e.Users, Conversation: e.Conversation, At: e.ConversationOffset}
	if e.Message != nil {
		out.Message = messageOf(e.Message)
	}
	return out
}

func messageOf(m *state.Message) *history.Message {
	mentions := slices.Clone(m.Mentions)
	if m.MentionAll {
		mentions = append(mentions, history.Everybody)
	}
	return &history.Message{
		ID: m.ID, Seq: m.Seq, Offset: m.Offset, From: m.From, Time: m.ShownTime(), Body: history.Text(m.Body), Edited: m.Edited,
		Recalled: m.Recalled, Targets: m.Targets, Mentions: mentions,
	}
}
