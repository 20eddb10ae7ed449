package check

import (
	"reflect"
	"slices"

	"github.com/quorate/quorate/e2e/sim/history"
	"github.com/quorate/quorate/wire"
)

// chatIndex indexes the events of the chat workload. A "chatter" is a device in that workload.
type chatIndex struct {
	*index
	calls       map[history.Op][]int // event indexes, in completion order
	sets        map[setting][]int
	transcripts []*transcript
	views       map[wire.UserID]int // index of one final OpLook event for each user
}

// setting identifies a last-write-wins value. Fields that do not apply to the key are zero.
type setting struct {
	key  string
	user wire.UserID
	in   wire.ConversationID
	seq  wire.Seq
	of   wire.UserID // the other user that the setting is about
}

// chats checks the chat workload: A18 to A21, and A1, A3, A8, A12, A14 and A34 for its conversations.
func chats(x *index) {
	c := &chatIndex{index: x, calls: map[history.Op][]int{}, sets: map[setting][]int{}, views: map[wire.UserID]int{}}
	for i := range x.h.Events {
		if e := &x.h.Events[i]; e.Chat() != nil {
			c.add(i, e)
		}
	}
	for i := range x.h.Replicas {
		r := &x.h.Replicas[i]
		for j := range r.Transcripts {
			t := &r.Transcripts[j]
			if had := c.transcript(t.Conversation); had == nil {
				c.transcripts = append(c.transcripts, &transcript{t})
			} else if !reflect.DeepEqual(had.Transcript, t) {
				x.report("A12", nil, "%s has conversation %s otherwise than another replica", r.Node, t.Conversation)
			}
		}
	}
	friends(c)
	friendLists(c)
	presence(c)
	watchedLists(c)
	if len(x.h.Replicas) == 0 {
		return
	}
	for _, checker := range []func(*chatIndex){posts, browsing, receipts, receiptCounts, reactions, swaps, memberSettings, lists, messageStreams} {
		checker(c)
	}
}

func (c *chatIndex) add(i int, e *history.Event) {
	c.calls[e.Op] = append(c.calls[e.Op], i)
	switch {
	case e.Outcome == history.Unknown && i > c.final && e.At >= c.h.Events[c.final].At:
		c.report("A14", []int{i}, "%s has no answer to %s though all faults are over (%s)", e.Client, e.Op, e.Error)
	case e.Outcome == history.Refused && (e.Op == history.OpLook || e.Error == wire.CodeInvalid.String() && e.Chat().Value != history.Timed): // chatters send an invalid request only when clock skew affects a timed mute
		c.report("A14", []int{i}, "%s is refused %s %s (%s)", e.Client, e.Op, e.Chat().Key, e.Error)
	case e.Op == history.OpLook && e.Outcome == history.OK && e.Strong:
		c.views[e.Chat().User] = i
	}
	if e.Op == history.OpSet && e.Outcome != history.Refused {
		s := setting{e.Chat().Key, e.Chat().User, e.Chat().Conversation, e.Chat().Seq, e.Chat().Other}
		if s.key == history.KeyPin || s.key == history.KeyTitle {
			s.user = ""
		}
		c.sets[s] = append(c.sets[s], i)
	}
	c.addDeletion(i, e)
}

// addDeletion treats the deletion of a chat as a write to each setting that it clears.
func (c *chatIndex) addDeletion(i int, e *history.Event) {
	if e.Chat().Key != history.KeyDeleted || e.Outcome == history.Refused {
		return
	}
	for _, key := range []string{history.KeyPinned, history.KeyDraft, history.KeyArchived} {
		s := setting{key: key, user: e.Chat().User, in: e.Chat().Conversation}
		c.sets[s] = append(c.sets[s], i)
	}
}

// acknowledged calls f for each successful call of the given operation.
func (c *chatIndex) acknowledged(op history.Op, f func(int, *history.Event)) {
	for _, i := range c.calls[op] {
		if e := &c.h.Events[i]; e.Outcome == history.OK {
			f(i, e)
		}
	}
}

// checkLastWrite reports a violation unless a setting's final value comes from a write that could have been the last.
// If wiped is true, something else may have cleared the setting, so the empty value is also valid.
func (c *chatIndex) checkLastWrite(id string, s setting, value string, wiped bool) {
	writes := c.sets[s]
	overwritten := func(e *history.Event) bool {
		return slices.ContainsFunc(writes, func(i int) bool {
			later := &c.h.Events[i]
			return later.Outcome == history.OK && (e == nil || e.Outcome == history.OK && e.Until < later.At)
		})
	}
	if value == "" && (wiped || !overwritten(nil)) {
		return
	}
	for _, i := range writes {
		if e := &c.h.Events[i]; canResultIn(e.Chat().Value, value) && !overwritten(e) {
			return
		}
	}
	c.report(id, slices.Clone(writes), "%+v is %q at the end, which no last write has made it", s, value)
}

// canResultIn reports whether writing one value can result in the given final value. Timed mutes have expired by the
// end of the run.
func canResultIn(written, value string) bool {
	return written == value || written == history.Timed && (value == "" || value == history.Mentions)
}

// transcript is the final state of a conversation in the chat workload.
type transcript struct{ *history.Transcript }

// transcript returns nil for a conversation that no replica has.
func (c *chatIndex) transcript(id wire.ConversationID) *transcript {
	for _, t := range c.transcripts {
		if t.Conversation == id {
			return t
		}
	}
	return nil
}

// post returns the message that a call refers to, or nil if it does not exist. The posts checker reports missing
// messages.
func (c *chatIndex) post(call *history.Chat) (*transcript, *history.Post) {
	t := c.transcript(call.Conversation)
	if t == nil || call.Seq == 0 || int(call.Seq) > len(t.Posts) {
		return nil, nil
	}
	return t, &t.Posts[call.Seq-1]
}

// theEnd is greater than every log offset.
const theEnd = ^wire.Offset(0)

// memberView is a user's membership and message visibility at one log offset. Rejoining resets it, except for the count
// of memberships.
type memberView struct {
	user        wire.UserID
	member      bool
	memberships int
	joined      wire.Seq // the last message before the user joined
	after       wire.Seq // the user sees only messages after this one
	cleared     wire.Seq
	hidden      []wire.Seq
}

func (t *transcript) viewAt(user wire.UserID, at wire.Offset) memberView {
	s := memberView{user: user}
	for _, turn := range t.Turns {
		if turn.User != user || turn.Offset > at {
			continue
		}
		switch turn.Kind {
		case history.EntryAdded:
			s = memberView{user: user, member: true, memberships: s.memberships + 1, joined: t.lastAt(turn.Offset)}
		case history.EntryRemoved:
			s.member = false
		case history.EntryCleared:
			s.cleared = t.lastAt(turn.Offset)
		default:
			s.hidden = append(s.hidden, turn.Hidden...)
		}
	}
	if s.after = s.cleared; !t.Past {
		s.after = max(s.cleared, s.joined)
	}
	return s
}

// lastAt returns the last message up to an offset.
func (t *transcript) lastAt(at wire.Offset) (last wire.Seq) {
	for int(last) < len(t.Posts) && t.Posts[last].Offset <= at {
		last++
	}
	return last
}

func (s *memberView) sees(p *history.Post) bool {
	return s.member && p.Seq > s.after && messageFor(&p.Message, s.user) && !slices.Contains(s.hidden, p.Seq)
}

// posts checks that an acknowledged message has the sequence number in its response, and that no client ID occurs
// twice.
func posts(c *chatIndex) {
	c.acknowledged(history.OpPost, func(i int, e *history.Event) {
		_, p := c.post(e.Chat())
		if p == nil || p.ClientID != e.Chat().Value || p.Edited == 0 && !p.Recalled && p.Body != e.Chat().Value {
			c.report("A1", []int{i}, "%q is acknowledged as message %d of %s, where %+v is", e.Chat().Value, e.Chat().Seq, e.Chat().Conversation, p)
		}
	})
	for _, t := range c.transcripts {
		seen := map[string]bool{}
		for i := range t.Posts {
			id := t.Posts[i].ClientID
			if seen[id] {
				c.report("A3", nil, "%s has two messages with the client's id %q", t.Conversation, id)
			}
			seen[id] = true
		}
	}
}

// memberSettings checks that each member has the nickname and custom role that were written last.
func memberSettings(c *chatIndex) {
	for _, t := range c.transcripts {
		for _, seat := range t.Seats {
			left := t.viewAt(seat.User, theEnd).memberships > 1
			c.checkLastWrite("A18", setting{key: history.KeyNickname, user: seat.User, in: t.Conversation}, seat.Nickname, left)
			c.checkLastWrite("A18", setting{key: history.KeyTitle, of: seat.User, in: t.Conversation}, seat.Title, left)
		}
	}
}

// browsing checks that a page contains exactly the messages visible to its reader at the page's log offset. Hidden and
// cleared messages must be absent. So must messages from before the reader joined, unless the policy allows them.
func browsing(c *chatIndex) {
	c.acknowledged(history.OpBrowse, func(i int, e *history.Event) {
		t := c.transcript(e.Chat().Conversation)
		if t == nil {
			c.report("A1", []int{i}, "conversation %s was read, and no replica has it", e.Chat().Conversation)
			return
		}
		s := t.viewAt(e.Chat().User, e.Page.Last)
		var got, want []wire.Seq
		for j := range e.Page.Messages {
			got = append(got, e.Page.Messages[j].Seq)
		}
		for seq := t.lastAt(e.Page.Last); seq > 0 && len(want) < e.Page.Limit; seq-- {
			if s.sees(&t.Posts[seq-1]) {
				want = append(want, seq)
			}
		}
		if !s.member || !slices.Equal(got, want) {
			c.report("A8", []int{i}, "%s reads %v of %s, want %v (a member: %t)", e.Client, got, t.Conversation, want, s.member)
		}
	})
	c.acknowledged(history.OpHide, func(i int, e *history.Event) {
		t, p := c.post(e.Chat())
		if p == nil {
			return
		}
		if s := t.viewAt(e.Chat().User, theEnd); s.memberships == 1 && s.sees(p) {
			c.report("A8", []int{i}, "%s has hidden message %d of %s, and still sees it", s.user, p.Seq, t.Conversation)
		}
	})
}
