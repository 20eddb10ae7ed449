package check

import (
	"slices"
	"testing"
	"time"

	"github.com/quorate/quorate/e2e/sim/history"
	"github.com/quorate/quorate/wire"
)

// salon is a history of chatters. Ann and Ben are in a group without a past. Ann says "one", which asks
// for receipts; Cy comes; Ann says "two" and "three". Ben reads the first, reacts to it, and hides the
// last; he and Ann become friends. Cy is gone at the end.
type salon struct {
	events   []history.Event
	group    history.Transcript
	other    *history.Transcript // as a second replica has it
	ann, ben history.View
}

const (
	group     wire.ConversationID = "group"
	ann, ben                      = wire.UserID("ann"), wire.UserID("ben")
	cy        wire.UserID         = "cy"
	salonEnds                     = 50
)

func newSalon() *salon {
	s := &salon{group: history.Transcript{
		Conversation: group, Counts: true,
		Turns: []history.Turn{
			{Offset: 1, Kind: history.EntryAdded, User: ann},
			{Offset: 1, Kind: history.EntryAdded, User: ben},
			{Offset: 3, Kind: history.EntryAdded, User: cy},
			{Offset: 6, Kind: history.EntryHidden, User: ben, Hidden: []wire.Seq{3}},
		},
		Seats: []history.Seat{{User: ann}, {User: ben, Read: 1}, {User: cy}},
	}}
	for i, text := range []string{"one", "two", "three"} {
		m := history.Message{Seq: wire.Seq(i + 1), Offset: []wire.Offset{2, 4, 5}[i], From: ann, Time: int64(100 + i), Body: text}
		s.group.Posts = append(s.group.Posts, history.Post{Message: m, ClientID: text, Counted: true})
		s.call(1+i, history.OpPost, history.Chat{User: ann, Conversation: group, Seq: m.Seq, Value: text})
	}
	first := &s.group.Posts[0]
	first.Tally = &history.Tally{Read: 1, Audience: 1, Readers: []wire.UserID{ben}}
	first.Reactions, first.Reactors, first.Extension, first.Version = 1, []wire.UserID{ben}, "x", 7
	s.call(5, history.OpReceipt, about(ben, 1, "", ""))
	s.call(6, history.OpSet, about(ben, 1, history.KeyReaction, history.On))
	s.call(7, history.OpSwap, about(ben, 1, history.KeyExtension, "x"))
	s.call(8, history.OpHide, about(ben, 3, "", ""))
	s.call(10, history.OpRelate, history.Chat{User: ann, Other: ben, Key: history.DeedAsk, Pending: true})
	s.call(12, history.OpRelate, history.Chat{User: ben, Other: ann, Key: history.DeedAccept})
	friend := history.Contact{Friend: true, Reverse: true}
	s.ann.Read.Rows = []history.Row{{Conversation: group, Active: 102, Shown: history.Shown{Last: 3, Text: "three"}}}
	s.ann.People = []history.Person{{User: ann, Online: true}, {User: ben, Online: true, Contact: friend}, {User: cy}}
	s.ben.Read = history.List{Unread: 1, Loud: 1, Rows: []history.Row{{Conversation: group, Active: 102, Shown: history.Shown{Last: 2, Text: "two", Read: 1, Unread: 1}}}}
	s.ben.People = []history.Person{{User: ann, Online: true, Contact: friend}, {User: ben, Online: true}, {User: cy}}
	return s
}

func about(user wire.UserID, seq wire.Seq, key, value string) history.Chat {
	return history.Chat{User: user, Conversation: group, Seq: seq, Key: key, Value: value}
}

// call adds a call that takes half a second and succeeds. It may be changed until the next one.
func (s *salon) call(at int, op history.Op, c history.Chat) *history.Event {
	begun := time.Duration(at) * time.Second
	s.events = append(s.events, history.Event{Op: op, At: begun, Until: begun + time.Second/2, Outcome: history.OK, Client: string(c.User), State: &history.State{Chat: &c}})
	return &s.events[len(s.events)-1]
}

func (s *salon) browse(user wire.UserID, at wire.Offset, seqs ...wire.Seq) {
	page := &history.Page{Limit: 10, Last: at}
	for _, seq := range seqs {
		page.Messages = append(page.Messages, history.Message{Seq: seq})
	}
	s.call(20, history.OpBrowse, about(user, 0, "", "")).Page = page
}

// history ends the story. Watches were told what is read, where a case has not said otherwise.
func (s *salon) history() *history.History {
	s.call(salonEnds, history.OpPresent, history.Chat{Users: []wire.UserID{ann, ben}})
	for i, v := range []*history.View{&s.ann, &s.ben} {
		if v.Watched.Rows == nil {
			v.Watched = v.Read
		}
		for _, p := range v.People {
			p.Contact = history.Contact{}
			v.Told = append(v.Told, p)
		}
		s.call(salonEnds, history.OpLook, history.Chat{User: []wire.UserID{ann, ben}[i], View: v}).Strong = true
	}
	h := &history.History{Events: s.events, Replicas: []history.Replica{{Transcripts: []history.Transcript{s.group}}}}
	if s.other != nil {
		h.Replicas = append(h.Replicas, history.Replica{Transcripts: []history.Transcript{*s.other}})
	}
	return h
}

// salonCase is a salon with one thing wrong, which breaks that promise and no other, or another good one.
type salonCase struct {
	name, want string
	spoil      func(*salon)
}

func judgeSalons(t *testing.T, cases []salonCase) {
	t.Helper()
	for _, c := range cases {
		t.Run(c.name, func(t *testing.T) {
			s := newSalon()
			c.spoil(s)
			found := All(s.history())
			if (c.want == "") != (len(found) == 0) || slices.ContainsFunc(found, func(v Violation) bool { return v.ID != c.want }) {
				t.Errorf("found %v, want %q", found, c.want)
			}
		})
	}
}

func TestChatMessages(t *testing.T) {
	judgeSalons(t, []salonCase{
		{"as it is", "", func(*salon) {}},
		{"a message is lost", "A1", func(s *salon) { s.call(20, history.OpPost, about(ann, 4, "", "four")) }},
		{"a client's id is there twice", "A3", func(s *salon) {
			s.group.Posts = append(s.group.Posts, history.Post{Message: history.Message{Seq: 4, Offset: 7}, ClientID: "one", Unlisted: true})
		}},
		{"a nickname is lost", "A18", func(s *salon) { s.call(20, history.OpSet, about(ben, 0, history.KeyNickname, "B")) }},
		{"a title that nobody gave", "A18", func(s *salon) { s.group.Seats[1].Title = "host" }},
		{"a friend is not in the list", "A19", func(s *salon) {
			s.call(20, history.OpSet, history.Chat{User: ann, Other: ben, Key: history.KeyList, Value: history.On})
		}},
		{"replicas differ", "A12", func(s *salon) { s.other = &history.Transcript{Conversation: group} }},
		{"a call is taken for invalid", "A14", func(s *salon) {
			e := s.call(20, history.OpChatter, history.Chat{User: ann})
			e.Outcome, e.Error = history.Refused, wire.CodeInvalid.String()
		}},
		{"each reads their own", "", func(s *salon) {
			s.browse(cy, 6, 3, 2)
			s.browse(ben, 5, 3, 2, 1)
			s.browse(ben, 6, 2, 1)
		}},
		{"a newcomer reads the past", "A8", func(s *salon) { s.browse(cy, 6, 3, 2, 1) }},
		{"a stranger reads", "A8", func(s *salon) { s.browse(cy, 2) }},
		{"what is hidden is read", "A8", func(s *salon) { s.browse(ben, 6, 3, 2, 1) }},
		{"hiding is lost", "A8", func(s *salon) { s.call(20, history.OpHide, about(ben, 2, "", "")) }},
	})
}

func TestReceipts(t *testing.T) {
	tally := func(t history.Tally) func(*salon) { return func(s *salon) { s.group.Posts[0].Tally = &t } }
	told := func(at int, last bool, t history.Tally) func(*salon) {
		return func(s *salon) {
			e := s.call(at, history.OpTally, about(ann, 1, "", ""))
			e.Strong, e.Chat().Tally = last, &t
		}
	}
	onlyBen := []wire.UserID{ben}
	judgeSalons(t, []salonCase{
		{"who came later is passed over", "", func(s *salon) { s.call(20, history.OpReceipt, about(cy, 1, "", "")) }},
		{"a receipt is lost", "A18", tally(history.Tally{Audience: 1, Others: onlyBen})},
		{"it counts twice", "A18", tally(history.Tally{Read: 2, Audience: 1, Readers: onlyBen})},
		{"the audience is too large", "A18", tally(history.Tally{Read: 1, Audience: 2, Readers: onlyBen})},
		{"a reader has not read", "A18", tally(history.Tally{Read: 1, Audience: 1, Readers: onlyBen, Others: onlyBen})},
		{"nobody sent it", "A18", func(s *salon) {
			s.group.Posts[1].Tally = &history.Tally{Read: 1, Audience: 2, Readers: onlyBen, Others: []wire.UserID{cy}}
		}},
		{"it is counted before it is sent", "A18", told(4, false, history.Tally{Read: 1, Audience: 1})},
		{"a count lags", "", told(20, false, history.Tally{Audience: 1})},
		{"it lags at the end", "A18", told(salonEnds, true, history.Tally{Audience: 1})},
	})
}

func TestReactionsAndSwaps(t *testing.T) {
	judgeSalons(t, []salonCase{
		{"a reaction counts twice", "A18", func(s *salon) { s.group.Posts[0].Reactions++ }},
		{"it is lost", "A18", func(s *salon) { s.group.Posts[0].Reactions, s.group.Posts[0].Reactors = 0, nil }},
		{"it was taken back", "A18", func(s *salon) { s.call(20, history.OpSet, about(ben, 1, history.KeyReaction, "")) }},
		{"it may have been", "", func(s *salon) {
			s.call(20, history.OpSet, about(ben, 1, history.KeyReaction, "")).Outcome = history.Unknown
		}},
		{"nobody has pinned it", "A18", func(s *salon) { s.group.Posts[0].Pinned = true }},
		{"two replace one version", "A18", func(s *salon) { s.call(20, history.OpSwap, about(ann, 1, history.KeyExtension, "y")) }},
		{"an edit is lost", "A18", func(s *salon) { s.call(20, history.OpSwap, about(ann, 1, history.KeyBody, "uno")) }},
		{"who lost has won", "A18", func(s *salon) {
			e := s.call(20, history.OpSwap, about(ann, 2, history.KeyExtension, "y"))
			e.Outcome, e.Error = history.Refused, wire.CodeConflict.String()
			s.group.Posts[1].Extension, s.group.Posts[1].Version = "y", 8
		}},
	})
}

func TestFriends(t *testing.T) {
	deed := func(s *salon, at int, key string) *history.Event {
		return s.call(at, history.OpRelate, history.Chat{User: ben, Other: ann, Key: key})
	}
	strangers := func(s *salon) {
		s.ann.People[1].Contact, s.ben.People[0].Contact = history.Contact{}, history.Contact{}
	}
	judgeSalons(t, []salonCase{
		{"they have parted", "", func(s *salon) { deed(s, 20, history.DeedPart); strangers(s) }},
		{"they may have, and have", "", func(s *salon) { deed(s, 1, history.DeedPart).Outcome = history.Unknown; strangers(s) }},
		{"they may have, and have not", "", func(s *salon) { deed(s, 20, history.DeedPart).Outcome = history.Unknown }},
		{"one side was not told", "A19", func(s *salon) { deed(s, 20, history.DeedPart); s.ben.People[0].Contact = history.Contact{} }},
		{"a friendship is lost", "A19", strangers},
		{"a block is lost", "A19", func(s *salon) { deed(s, 20, history.DeedBlock) }},
		{"a request is accepted twice", "A19", func(s *salon) { deed(s, 20, history.DeedAccept) }},
		{"a friend is refused as a stranger", "A19", func(s *salon) { deed(s, 20, history.DeedPart).Outcome = history.Refused }},
	})
}

func TestLists(t *testing.T) {
	// second gives Ann a later chat, at a place of her list.
	second := func(s *salon, place int) {
		s.other = &history.Transcript{
			Conversation: "later", Turns: []history.Turn{{Offset: 1, Kind: history.EntryAdded, User: ann}}, Seats: []history.Seat{{User: ann, Joined: 200}},
		}
		s.ann.Read.Rows = slices.Insert(s.ann.Read.Rows, place, history.Row{Conversation: "later", Active: 200})
	}
	pin := func(s *salon) { s.call(20, history.OpSet, about(ann, 0, history.KeyPinned, history.On)) }
	judgeSalons(t, []salonCase{
		{"the latest is first", "", func(s *salon) { second(s, 0) }},
		{"it is last", "A20", func(s *salon) { second(s, 1) }},
		{"it is behind a pinned one", "", func(s *salon) { second(s, 1); pin(s); s.ann.Read.Rows[0].Pinned = history.On }},
		{"a pin is lost", "A20", pin},
		{"a mute is lost", "A20", func(s *salon) { s.call(20, history.OpSet, about(ann, 0, history.KeyNotify, history.Quiet)) }},
		{"the watch is behind", "A20", func(s *salon) { s.ann.Watched.Rows = []history.Row{{Conversation: group}} }},
		{"its totals are", "A20", func(s *salon) { s.ben.Watched.Rows = s.ben.Read.Rows }},
		{"a chat is missing", "A20", func(s *salon) { s.ann.Read.Rows = nil }},
		{"a deleted one is there", "A20", func(s *salon) { second(s, 0); s.other.Seats[0].Dismissed = true }},
		{"a hidden message is the last", "A20", func(s *salon) { s.ben.Read.Rows[0].Last = 3 }},
		{"it is unread", "A20", func(s *salon) { s.ben.Read.Rows[0].Unread++ }},
		{"the totals are wrong", "A20", func(s *salon) { s.ben.Read.Loud++ }},
		{"a chat has not moved up", "A20", func(s *salon) { s.ann.Read.Rows[0].Active-- }},
		{"it has for no reason", "A20", func(s *salon) { s.ann.Read.Rows[0].Active++ }},
	})
}

func TestPresence(t *testing.T) {
	shy := func(s *salon) {
		s.call(20, history.OpSet, history.Chat{User: ben, Key: history.KeyAudience, Value: history.Nobody})
		s.ben.People[1].Audience = history.Nobody
	}
	judgeSalons(t, []salonCase{
		{"who is gone is online", "A21", func(s *salon) { s.ann.People[2].Online = true }},
		{"who is there is not", "A21", func(s *salon) { s.ann.People[1].Online = false }},
		{"a watcher was not told", "A21", func(s *salon) { s.ann.Told = []history.Person{{User: cy, Online: true}} }},
		{"it is private", "", func(s *salon) { shy(s); s.ann.People[1].Online, s.ann.People[1].Private = false, true }},
		{"it ought to be", "A21", shy},
		{"a name is lost", "A21", func(s *salon) { s.call(20, history.OpSet, history.Chat{User: ben, Key: history.KeyName, Value: "Ben"}) }},
	})
}
