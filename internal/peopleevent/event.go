// Package peopleevent defines the events about people that an app can turn on for its webhook.
//
// Presence, friendships and read cursors have no log that event delivery could read later. So the
// command that changes one also appends an [Event] to a log of its slot, and package telling delivers
// these logs like those of conversations. A log for each user would put user ids into the retry queue
// and the dead letters, where an erasure must not leave them.
//
// What always holds:
//
//   - A shard records only the types in the cursor row of the sink [SinkName], so replicas agree on
//     them, and an app without that sink writes nothing.
//   - An event is stored with its change or not at all, and is deleted only after it was delivered or
//     dropped, or when a user whom it names is erased.
package peopleevent

import (
	"fmt"
	"strconv"
	"strings"

	"github.com/quorate/quorate/wire"
	"github.com/quorate/quorate/wire/bin"
)

const (
	// SinkName names the sink that gets these events, and no entries of conversations.
	SinkName = "people"
	// Level is the format level from which shards record them.
	Level = 22
	// ReportClass is the class of the objects that are reports.
	ReportClass = "_Report"
	// DecisionColumn has a report's decision.
	DecisionColumn = "decision"

	logPrefix = SinkName + ":"
)

// Sink is implemented by the sink [SinkName].
type Sink interface {
	// Types returns what shards are to record. It is not empty, and does not change.
	Types() Set
}

// LogID returns what stands for a slot's log where event delivery names a conversation.
func LogID(slot wire.Slot) wire.ConversationID {
	return wire.ConversationID(logPrefix + strconv.Itoa(int(slot)))
}

// SlotOf returns the slot of a log that a sink reads.
func SlotOf(app wire.AppID, sink string, id wire.ConversationID) wire.Slot {
	if sink != SinkName {
		return wire.SlotOf(app, string(id))
	}
	slot, _ := strconv.ParseUint(strings.TrimPrefix(string(id), logPrefix), 10, 16) // LogID has written it
	return wire.Slot(slot)
}

// Event is something that a user has done, or that has happened to them. Its type says which fields are set.
type Event struct {
	Type         Type
	User         wire.UserID
	Other        wire.UserID // of a friendship or a block
	By           wire.UserID // empty: the app or the cluster
	Conversation wire.ConversationID
	Seq          wire.Seq // up to which the user has read
	Device       string   // that was signed out; empty: all
	KeptDevice   string   // the exception from all
	Ended        wire.EndReason
	Report       string // its id
	Text         string // of a friend request. A status, and a join request's text or reason, are read at delivery

	// The profile is read at delivery.
	Name, Avatar string
	Properties   []byte // a JSON object
}

// Append appends the durable form: the fields in their order.
func (e *Event) Append(b []byte) []byte {
	b = bin.AppendString(bin.AppendString(append(b, byte(e.Type)), e.User), e.Other)
	b = bin.AppendUvarint(bin.AppendString(bin.AppendString(b, e.By), e.Conversation), uint64(e.Seq))
	b = append(bin.AppendString(bin.AppendString(b, e.Device), e.KeptDevice), byte(e.Ended))
	b = bin.AppendString(bin.AppendString(b, e.Report), e.Text)
	return bin.AppendString(bin.AppendString(bin.AppendString(b, e.Name), e.Avatar), e.Properties)
}

// Decode reads what [Event.Append] wrote. The result shares nothing with b.
func Decode(b []byte) (Event, error) {
	in := bin.NewReader(b)
	e := Event{
		Type: Type(in.Byte()), User: wire.UserID(in.String()), Other: wire.UserID(in.String()), By: wire.UserID(in.String()),
		Conversation: wire.ConversationID(in.String()), Seq: wire.Seq(in.Uvarint()), Device: in.String(), KeptDevice: in.String(),
		Ended: wire.EndReason(in.Byte()), Report: in.String(), Text: in.String(), Name: in.String(), Avatar: in.String(),
		Properties: append([]byte(nil), in.Bytes()...),
	}
	if e.Type >= typeEnd {
		in.Fail(fmt.Errorf("%w: type %d", bin.ErrRange, e.Type))
	}
	if err := in.Close(); err != nil {
		return Event{}, fmt.Errorf("decode an event about people: %w", err)
	}
	return e, nil
}
