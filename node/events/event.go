package events

import (
	"cmp"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/quorate/quorate/shard/state"
	"github.com/quorate/quorate/wire"
)

// types says how events are called; others are told to nobody.
//
//nolint:gochecknoglobals // a table
var types = map[state.EntryKind]string{
	state.EntryMessage:        "message.sent",
	state.EntryEdited:         "message.edited",
	state.EntryRecalled:       "message.recalled",
	state.EntryCreated:        "conversation.created",
	state.EntryUpdated:        "conversation.updated",
	state.EntryAttributes:     "conversation.attributes",
	state.EntryCounters:       "conversation.counters",
	state.EntryDestroyed:      "conversation.destroyed",
	state.EntryCallStarted:    "call.started",
	state.EntryCallAccepted:   "call.accepted",
	state.EntryCallRejected:   "call.rejected",
	state.EntryCallCancelled:  "call.cancelled",
	state.EntryCallTimedOut:   "call.timed_out",
	state.EntryMembersAdded:   "members.added",
	state.EntryMembersRemoved: "members.removed",
	state.EntryRoleChanged:    "members.role",
	state.EntryMuted:          "members.muted",
	state.EntryUnmuted:        "members.unmuted",
	state.EntryBanned:         "members.banned",
	state.EntryUnbanned:       "members.unbanned",

	state.EntryVoted:           "poll.voted",
	state.EntryPollClosed:      "poll.closed",
	state.EntryDisappeared:     "message.disappeared",
	state.EntryDisappearingSet: "conversation.disappearing",
	state.EntryScheduleFailed:  "message.schedule_failed",
}

//nolint:gochecknoglobals // a table
var roles = map[state.Role]string{state.RoleMember: "member", state.RoleManager: "manager", state.RoleOwner: "owner"}

// Types returns the types of all events, sorted.
func Types() []string {
	all := make([]string, 0, len(types))
	for _, t := range types {
		all = append(all, t)
	}
	slices.Sort(all)
	return all
}

// event is the body of a request.
type event struct {
	Type      string    `json:"type"`
	Timestamp time.Time `json:"timestamp"`
	Data      data      `json:"data"`
}

type data struct {
	App          wire.AppID          `json:"app"`
	Conversation wire.ConversationID `json:"conversation"`
	Community    wire.ConversationID `json:"community,omitempty"`
	Offset       wire.Offset         `json:"offset"`       // place in the conversation's log
	By           wire.UserID         `json:"by,omitempty"` // who did it; none: the app
	Users        []wire.UserID       `json:"users,omitempty"`
	Role         string              `json:"role,omitempty"`
	Call         string              `json:"call,omitempty"`   // its id
	Reason       string              `json:"reason,omitempty"` // of a removal
	Options      []uint32            `json:"options,omitempty"`
	Seconds      *int64              `json:"seconds,omitempty"`
	ScheduledID  uint64              `json:"scheduled_id,omitempty,string"`
	Failure      string              `json:"failure,omitempty"`
	Until        int64               `json:"until,omitempty"` // milliseconds since 1970
	Expired      bool                `json:"expired,omitempty"`
	Changed      json.RawMessage     `json:"changed,omitempty"`
	Message      *message            `json:"message,omitempty"`
}

// message has the names that the command line's JSON has.
type message struct {
	ID          wire.MessageID  `json:"id"`
	Seq         wire.Seq        `json:"seq"`
	From        wire.UserID     `json:"from"`
	Timestamp   int64           `json:"timestamp"` // milliseconds since 1970
	Text        string          `json:"text"`
	ContentType string          `json:"content_type,omitempty"`
	Mentions    []wire.UserID   `json:"mentions,omitempty"`
	MentionAll  bool            `json:"mention_all,omitempty"`
	Thread      wire.MessageID  `json:"thread,omitempty"`
	Poll        *poll           `json:"poll,omitempty"`
	Disappears  int64           `json:"disappears,omitempty"`
	Targets     []wire.UserID   `json:"targets,omitempty"`
	Edited      bool            `json:"edited,omitempty"`
	Recalled    bool            `json:"recalled,omitempty"`
	Streaming   bool            `json:"streaming,omitempty"`
	StreamEnd   string          `json:"stream_end,omitempty"`
	Typed       json.RawMessage `json:"typed,omitempty"` // of an SDK of LeanMessage
	Bytes       []byte          `json:"bytes,omitempty"` // of a message that is no text
}

// encode returns the body for an entry; none: it is not told.
func encode(app wire.AppID, id wire.ConversationID, e *state.Entry) ([]byte, error) {
	name := types[e.Kind]
	if name == "" || (e.Kind == state.EntryMessage || e.EndsStream()) && !e.CompletesMessage() {
		return nil, nil
	}
	d := data{
		App: app, Conversation: id, Community: id.Community(), Offset: e.Offset, By: e.Actor, Users: e.Users, Until: e.Until, Expired: e.Expired, Reason: e.RemovalReason(),
		Changed: changesOf(e), Message: messageOf(e.Message),
	}
	if e.Kind.IsCallStep() {
		d.Call, _ = e.CallStep()
		if d.Users, d.Until, d.Changed = e.ReachedUsers(), 0, nil; len(d.Users) == 0 {
			return nil, nil
		}
	}
	if e.Kind == state.EntryRoleChanged {
		d.Role = roles[e.Role]
	}
	if e.CompletesMessage() {
		name, d.By, d.Expired = types[state.EntryMessage], e.Message.From, false
	}
	if e.EndsStream() {
		d.Message.Edited = e.Message.Edited != e.Stamp
	}
	d.addTimed(e)
	var b strings.Builder
	encoder := json.NewEncoder(&b)
	encoder.SetEscapeHTML(false)
	err := encoder.Encode(event{Type: name, Timestamp: time.UnixMilli(e.Stamp).UTC(), Data: d})
	return []byte(strings.TrimSuffix(b.String(), "\n")), err
}

// changesOf returns what an update has changed, with null for each removed property. For an update by
// a LeanCloud SDK, only the change as it was sent names those.
func changesOf(e *state.Entry) json.RawMessage {
	if e.Kind == state.EntryAttributes || e.Kind == state.EntryCounters {
		return roomChanges(e)
	}
	var sent, changed map[string]json.RawMessage
	if json.Unmarshal(e.Sent, &sent) != nil || json.Unmarshal(e.Changed, &changed) != nil || changed == nil {
		return e.Changed
	}
	present := len(changed)
	for name, value := range sent {
		var operation struct {
			Op string `json:"__op"`
		}
		if json.Unmarshal(value, &operation) == nil && operation.Op == "Delete" && changed[name] == nil && !strings.Contains(name, ".") {
			changed[name] = json.RawMessage("null")
		}
	}
	if len(changed) == present {
		return e.Changed
	}
	all, _ := json.Marshal(changed) // it was decoded, so it encodes
	return all
}

func messageOf(m *state.Message) *message {
	if m == nil {
		return nil
	}
	out := &message{
		ID: m.ID, Seq: m.Seq, From: m.From, Timestamp: cmp.Or(m.Accepted, m.Timestamp), ContentType: m.ContentType,
		Mentions: m.Mentions, MentionAll: m.MentionAll, Targets: m.Targets, Edited: m.Edited != 0, Recalled: m.Recalled,
	}
	if m.More != nil {
		out.Thread = m.More.Thread
	}
	if m.ContentType == state.PlainContent {
		out.ContentType = ""
	}
	if m.More != nil {
		out.StreamEnd = m.More.StreamEnd.String()
	}
	_, out.Typed, out.Bytes = wire.ForPrograms(out.ContentType, m.Body)
	out.Text = wire.ReadableText(out.ContentType, m.Body)
	out.Poll, out.Disappears = pollOf(m), m.Disappears()
	return out
}

// ID returns the id of an event: the same one whenever it is told.
func ID(app wire.AppID, id wire.ConversationID, offset wire.Offset) string {
	sum := sha256.Sum256(fmt.Appendf(nil, "%d %s %d %s %d", len(app), app, len(id), id, offset))
	return "evt_" + hex.EncodeToString(sum[:16])
}
