package state

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/quorate/quorate/shard/kernel"
	"github.com/quorate/quorate/wire"
)

// undoScenario has the imported group "old". Import 1 has overwritten its texts.
type undoScenario struct{ *rowScenario }

func newUndoScenario(t *testing.T) undoScenario {
	s := undoScenario{&rowScenario{world: newWorld(t, 1)}}
	s.level = kernel.MaxLevel
	s.done("", &CreateImported{Row: ImportConversation{
		ID: "old", Preset: PresetBasic, Rules: RulesRoles, Creator: forgotten, Created: s.stamp, Members: []wire.UserID{"ann", "bob", forgotten},
	}})
	s.done("", &MergeUsers{Conversation: "old", As: ImportedManager, Users: []wire.UserID{"bob"}})
	for _, texts := range [][2]string{{"SECRET", "RECIPE"}, {"xxx", "yyy"}} {
		s.done("", &ImportMessages{Conversation: "old", Import: 1, Messages: []ImportedMessage{
			{ID: "m1", From: forgotten, Timestamp: s.stamp, Body: []byte(texts[0])},
			{ID: "m2", From: "ann", Timestamp: s.stamp, Body: []byte(texts[1]), Mentions: []wire.UserID{forgotten}},
		}})
	}
	s.wait(0)
	return s
}

// wait lets time pass, and runs the outbox and the timers until they are idle.
func (s undoScenario) wait(millis int64) {
	for s.stamp += millis + 1; s.settle()+s.sweep() > 0; {
		s.stamp++
	}
}

func (s undoScenario) retract() { s.done("", &RetractConversation{ID: "old", Import: 1}) }

func (s undoScenario) undo(id int64) {
	page, err := s.shards[0].Imports(worldApp).Ledger(&LedgerQuery{Undo: id})
	if err != nil {
		s.t.Fatal(err)
	}
	for _, e := range page.Undo {
		s.do("", &UndoImport{Conversation: e.Conversation, Import: id, What: e.What, Keys: [][]byte{e.Key, e.Key}})
	}
}

// shown returns the members with their roles, and the texts that ann reads.
func (s undoScenario) shown() string {
	page, err := s.shards[0].History(HistoryQuery{App: worldApp, Conversation: "old", Reader: "ann", OldestFirst: true})
	if err != nil {
		return "refused"
	}
	var words []string
	for _, u := range []wire.UserID{"ann", "bob", forgotten} {
		if m, err := s.shards[0].Member(worldApp, "old", u); err == nil {
			words = append(words, fmt.Sprintf("%s:%d", u, m.Role))
		}
	}
	for _, m := range page.Messages {
		words = append(words, string(m.Body))
	}
	return strings.Join(words, " ")
}

// checkMemberships compares the users' slots with the conversation, and returns how many are members.
func (s undoScenario) checkMemberships(users []wire.UserID) (members int) {
	s.t.Helper()
	for _, u := range users {
		m, _ := s.shards[0].Member(worldApp, "old", u)
		own, _, err := s.shards[0].UserConversations(worldApp, u, 0, 9)
		if members += len(own); err != nil || append(own, Membership{})[0].JoinedOffset != m.JoinedOffset {
			s.t.Fatalf("%s has the memberships %+v, %v, and is %+v", u, own, err, m)
		}
	}
	return members
}

func TestUndoAfterErasureAndExpiry(t *testing.T) {
	const members = "ann:1 bob:2 forgotten:3"
	removeAll := &MergeUsers{Conversation: "old", As: ImportedMember, Op: MergeRemove, Users: []wire.UserID{"ann", "bob", forgotten}, Import: 1}
	for name, c := range map[string]struct {
		before       []kernel.Command // the retraction
		during       func(undoScenario)
		absent, want string
	}{
		"13 days":              {nil, func(s undoScenario) { s.wait(13 * dayMillis) }, "", members + " SECRET RECIPE"},
		"14 days":              {nil, func(s undoScenario) { s.wait(14 * dayMillis) }, "SECRET RECIPE xxx", "refused"},
		"erased owner":         {nil, undoScenario.eraseUser, "SECRET xxx forgotten", "ann:1 bob:3 RECIPE"},
		"erased former member": {[]kernel.Command{removeAll}, undoScenario.eraseUser, "SECRET xxx forgotten", "ann:1 bob:2 RECIPE"},
		"erased conversation":  {nil, func(s undoScenario) { s.erase(Erasure{Conversation: "old"}) }, "SECRET RECIPE xxx", "refused"},
		"deleted message":      {[]kernel.Command{&DeleteMessage{Conversation: "old", ID: "m1"}}, func(undoScenario) {}, "SECRET", members + " RECIPE"},
		"refused deletion":     {nil, func(s undoScenario) { s.do("", &DestroyConversation{ID: "old"}) }, "", members + " SECRET RECIPE"},
		"retention": {nil, func(s undoScenario) {
			s.done("", &Retain{Conversation: "old", Millis: dayMillis})
			s.wait(dayMillis)
		}, "SECRET RECIPE xxx", members},
		"a clock in doubt": {nil, func(s undoScenario) {
			s.stamp += 20 * dayMillis
			due, _ := s.shards[0].DueTimers(s.stamp, 100)
			s.done("", &kernel.Sweep{Timers: due, Trusted: s.stamp - 19*dayMillis})
		}, "", members + " SECRET RECIPE"},
		"backup": {nil, func(s undoScenario) {
			rows := s.rows()
			s.world = newWorld(s.t, 1)
			s.level = kernel.MaxLevel
			for pass := range RestorePasses {
				s.done("", &Restore{Rows: slices.DeleteFunc(slices.Clone(rows), func(r Row) bool {
					o, ok := OwnerOf(r.Key)
					return !ok || o.Pass() != pass+1
				})})
			}
		}, "", members + " SECRET RECIPE"},
	} {
		t.Run(name, func(t *testing.T) {
			s := newUndoScenario(t)
			for _, command := range c.before {
				s.done("", command)
			}
			s.retract()
			end, _ := s.shards[0].Ended(worldApp, "old")
			c.during(s)
			if now, _ := s.shards[0].Ended(worldApp, "old"); s.shown() != "refused" || now.Offset != end.Offset && name != "backup" {
				t.Errorf("while deleted it shows %q, and its log ends at %d instead of %d", s.shown(), now.Offset, end.Offset)
			}
			for text := range strings.FieldsSeq(c.absent) {
				if strings.Contains(fmt.Sprint(s.dump()), text) {
					t.Errorf("a row still has %q", text)
				}
			}
			if s.undo(1); s.shown() != c.want {
				t.Errorf("after the undo it shows %q, want %q", s.shown(), c.want)
			}
		})
	}
}

func TestUndoKeepsWhatAMemberHadHiddenAndRead(t *testing.T) {
	s := newUndoScenario(t)
	for range 2 {
		s.done("bob", &SendMessage{Conversation: "old", Body: []byte("hi")})
	}
	s.done("ann", &Hide{Conversation: "old", IDs: []wire.MessageID{"m1"}})
	s.done("ann", &MoveCursors{Moves: []CursorMove{{Conversation: "old", User: "ann", Read: 3, ReadAt: s.stamp}}})
	before := s.shown()
	s.done("", &MergeUsers{Conversation: "old", As: ImportedMember, Op: MergeRemove, Users: []wire.UserID{"ann"}, Import: 2})
	s.undo(2)
	if unread, err := s.shards[0].Unread(worldApp, "old", "ann"); s.shown() != before || unread.Count != 1 {
		t.Errorf("it shows %q with %+v, %v; want %q with one unread", s.shown(), unread, err, before)
	}
}

func TestRetractionOfALargeGroup(t *testing.T) {
	s, users := newUndoScenario(t), numberedUsers(2*removeBatchSize+1)
	for some := range slices.Chunk(users, wire.MaxMembersAdded) {
		s.done("", &MergeUsers{Conversation: "old", As: ImportedMember, Users: some})
	}
	s.wait(0)
	for i, step := range []struct {
		run     func()
		members int
	}{
		{s.retract, 0},
		{func() { s.undo(1) }, len(users)},
		{func() { s.retract(); s.undo(1) }, len(users)}, // before all members are notified
		{func() { s.retract(); s.undo(1); s.done("", &DestroyConversation{ID: "old"}); s.undo(1) }, 0},
	} {
		if step.run(); len(s.outbox()) > removeBatchSize {
			t.Errorf("step %d notifies %d users at once", i, len(s.outbox()))
		}
		if s.wait(0); s.checkMemberships(users) != step.members {
			t.Errorf("step %d does not leave %d members", i, step.members)
		}
	}
}

// TestGeneratedUndos mixes imports, undos and local changes. Users' slots and the log must stay
// consistent, nothing may outlast its time, and a replica with other caches must write the same.
func TestGeneratedUndos(t *testing.T) {
	for seed := range uint64(20) {
		s, rng, all := newUndoScenario(t), rand.New(rand.NewPCG(seed, 21)), []wire.UserID{"ann", "bob", "eve", forgotten}
		for range 150 {
			id, users := 1+rng.Int64N(2), []wire.UserID{pick(rng, all...)}
			merge := &MergeUsers{Conversation: "old", As: pick[ImportedAs](rng, 1, 1, 2, 3, 4, 6), Op: pick(rng, MergeAdd, MergeRemove), Users: users, Import: id}
			s.do("", pick[kernel.Command](rng, merge, merge, merge, merge, merge, &RetractConversation{ID: "old", Import: id},
				&AddMembers{Conversation: "old", Users: users}, &RemoveMembers{Conversation: "old", Users: users}, &SendMessage{Conversation: "old", Body: []byte("hi")},
				&ImportMessages{Conversation: "old", Import: id, Messages: []ImportedMessage{{ID: "m1", Timestamp: 1, Body: []byte(users[0])}}}))
			s.do(users[0], &Enlist{Conversations: []wire.ConversationID{"old"}})
			if rng.IntN(3) == 0 {
				s.undo(1 + rng.Int64N(2))
			}
			if rng.IntN(60) == 0 {
				s.eraseUser()
			}
			s.wait(rng.Int64N(dayMillis / 2))
			if c, _ := s.shards[0].Conversation(worldApp, "old"); int(c.MemberCount) != s.checkMemberships(all) {
				t.Fatalf("seed %d: it counts %d members", seed, c.MemberCount)
			}
		}
		page, _ := s.shards[0].ReadLog(LogQuery{Log: LogKey{App: worldApp, Conversation: "old"}, Limit: 1000})
		if page.Upto != page.Last || slices.ContainsFunc(page.Entries, func(e *Entry) bool { return e.Kind == EntryDestroyed }) {
			t.Errorf("seed %d: a reader of the log stops before its end", seed)
		}
		if s.wait(undoMillis); s.count(func(Row) bool { return true })[tableUndo] > 0 {
			t.Errorf("seed %d: undo rows outlast their time", seed)
		}
		s.replay(rng)
	}
}
