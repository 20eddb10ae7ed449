package state

import (
	"encoding/binary"
	"slices"

	"github.com/quorate/quorate/shard/kernel"
	"github.com/quorate/quorate/wire"
	"github.com/quorate/quorate/wire/bin"
)

// What a user keeps in tableDesk.
const (
	deskHead    byte = 1 // -                                          totals of the settled chats
	deskChat    byte = 2 // | conversation |                           a [ChatRow]
	deskOrder   byte = 3 // | class, 1 | active, 8 | conversation |    settled chats, the first one last
	deskWarm    byte = 4 // | conversation |                           chats that are not settled, and not in the head
	deskLabels  byte = 5 // -                                          folders and lists of friends
	deskApplied byte = 6 // | conversation |                           requests to join wait for the user's decision
	deskRead    byte = 7 // -                                          until when they have seen requests
	deskContact byte = 8 // | user |                                   a [Contact]
)

func deskKey[S ~string](s kernel.Scope, what byte, rest S) []byte {
	return append(append(s.Key(nil, tableDesk), what), rest...)
}

func appendSeq(b []byte, seq wire.Seq) []byte {
	return binary.BigEndian.AppendUint64(slices.Clip(b), uint64(seq))
}

// ChatRow is what a user's slot knows of one of their conversations, and what they keep about it.
type ChatRow struct {
	Conversation wire.ConversationID // in the key
	Joined       wire.Offset         `json:",omitempty"` // of the membership; 0: they are no member
	Version      uint64              `json:"-"`          // of the last note
	Cold         wire.Offset         `json:",omitempty"` // of which membership that note has told the standing; 0: it has not
	Standing
	ChatSettings
}

func (c *ChatRow) fields(f *form) {
	f.of(&c.Joined, &c.Version, &c.Cold, &c.Standing, &c.Pinned, &c.Marks, &c.Draft, &c.Drafted)
	several(f, &c.Labels)
}

// Settled tells whether the standing holds; else the conversation has to be asked.
func (c *ChatRow) Settled() bool { return c.Joined != 0 && c.Cold == c.Joined }

func (c *ChatRow) warm() bool { return c.Joined != 0 && !c.Settled() }

// Place returns the chat's place in the list: the higher text comes first.
func (c *ChatRow) Place() string {
	class := byte(1)
	if c.Absent {
		class = 0
	} else if c.Pinned {
		class = 2
	}
	return string(append(appendSeq([]byte{class}, wire.Seq(max(c.Active, c.Drafted))), c.Conversation...))
}

// placeHead is how much of a place stands before the conversation.
const placeHead = 9

// stray tells whether the user keeps something about a conversation that they are not in, as
// far as their slot knows. That is allowed: the news of a joining may be on its way.
func (c *ChatRow) stray() bool {
	return c.Joined == 0 && (c.Pinned || c.Marks != 0 || c.Drafted != 0 || len(c.Labels) > 0)
}

// Totals count the unread messages of chats.
type Totals struct {
	Unread uint64
	Loud   uint64 // without those of quiet chats
}

// Add counts one more chat.
func (t *Totals) Add(s Standing) {
	if t.Unread += s.Unread; !s.Quiet {
		t.Loud += s.Unread
	}
}

// desk is a user's list of chats. Only those have one who have looked at it, or whom a listed
// conversation has told something.
type desk struct {
	scope kernel.Scope

	Pulse  uint64
	Totals Totals      // of the settled chats
	Before wire.Offset // memberships that the user log told before this entry have no chats yet; 0: all have
	Strays uint32

	// The chats that are not settled. The first few stand here, in order: a scan for their rows
	// would pass those of all that were warm lately, which are deleted and not compacted yet.
	Warm    []wire.ConversationID
	Spilled uint32 // so many more have rows
}

const maxWarmInHead = 32

func (d *desk) fields(f *form) {
	f.of(&d.Pulse, &d.Totals.Unread, &d.Totals.Loud, &d.Before, &d.Strays, &d.Spilled)
	several(f, &d.Warm)
}

func loadDesk(r kernel.Reader, s kernel.Scope) (*desk, bool) {
	d := &desk{scope: s}
	return d, loadRow(r, deskKey(s, deskHead, ""), d)
}

// openDesk returns a user's desk, which is made if there is none. The caller closes it.
func openDesk(t *txn, s kernel.Scope) *desk {
	d, ok := loadDesk(t, s)
	if !ok {
		d.Before = loadUserHead(t, s).Last + 1
		d.fill(t)
	}
	return d
}

// close writes the desk, and tells those who watch it of the chats that have changed; an empty
// one: of all.
func (d *desk) close(t *txn, changed ...wire.ConversationID) {
	for _, id := range changed {
		pulse(t, d.scope, PulseChats, &d.Pulse, id)
	}
	t.Put(deskKey(d.scope, deskHead, ""), encodeRow(d))
}

// filledAtOnce is how many memberships get their chats in one command.
const filledAtOnce = 1000

// fill gives memberships from before the desk their chats.
func (d *desk) fill(t *txn) {
	var ids []wire.ConversationID
	prefix, upto := d.scope.Key(nil, tableMembershipOrder), d.Before
	t.ScanBack(prefix, d.scope.Number(nil, tableMembershipOrder, uint64(upto)), func(key, _ []byte) bool {
		d.Before = wire.Offset(binary.BigEndian.Uint64(key[len(prefix):]))
		ids = append(ids, wire.ConversationID(key[len(prefix)+8:]))
		return len(ids) < filledAtOnce
	})
	if len(ids) < filledAtOnce {
		d.Before = 0
	}
	for _, id := range ids {
		row, err := decodeMembershipRow(t.Get(d.scope.Name(nil, tableMembership, string(id))))
		if err != nil {
			t.Fail(err)
			return
		}
		d.change(t, id, func(c *ChatRow) { c.Joined = row.Joined })
	}
}

func loadChat(r kernel.Reader, s kernel.Scope, id wire.ConversationID) ChatRow {
	c := ChatRow{Conversation: id}
	loadRow(r, deskKey(s, deskChat, id), &c)
	return c
}

// change changes a chat, and with it its place and the totals.
func (d *desk) change(t *txn, id wire.ConversationID, how func(*ChatRow)) {
	c := loadChat(t, d.scope, id)
	was, wasWarm := d.count(&c, false), c.warm()
	if how(&c); c.warm() != wasWarm {
		d.setWarm(t, id, c.warm())
	}
	if now := d.count(&c, true); !slices.Equal(was, now) {
		if was != nil {
			t.Delete(was)
		}
		if now != nil {
			t.Put(now, marker())
		}
	}
	if key := deskKey(d.scope, deskChat, id); c.Joined == 0 && c.Version == 0 && !c.stray() {
		t.Delete(key) // else ids that a client makes up would fill the disk
	} else {
		t.Put(key, encodeRow(&c))
	}
}

func (d *desk) setWarm(t *txn, id wire.ConversationID, warm bool) {
	switch i, inHead := slices.BinarySearch(d.Warm, id); {
	case inHead:
		d.Warm = slices.Delete(d.Warm, i, i+1)
	case !warm:
		d.Spilled--
		t.Delete(deskKey(d.scope, deskWarm, id))
	case len(d.Warm) < maxWarmInHead:
		d.Warm = slices.Insert(d.Warm, i, id)
	default:
		d.Spilled++
		t.Put(deskKey(d.scope, deskWarm, id), marker())
	}
}

// warm returns the chats that are not settled.
func (d *desk) warm(r kernel.Reader) []wire.ConversationID {
	ids := slices.Clone(d.Warm)
	if d.Spilled > 0 {
		scanAfter(r, deskKey(d.scope, deskWarm, ""), "", func(id wire.ConversationID, _ []byte) bool {
			ids = append(ids, id)
			return len(ids) < len(d.Warm)+int(d.Spilled)
		})
	}
	return ids
}

// count counts a chat in or out, and returns its key in the order; nil: none.
func (d *desk) count(c *ChatRow, in bool) []byte {
	step := uint64(1)
	if !in {
		step = -step
	}
	switch {
	case c.Settled():
		d.Totals.Add(Standing{Unread: step * c.Unread, Quiet: c.Quiet})
		return deskKey(d.scope, deskOrder, c.Place())
	case c.stray():
		d.Strays += uint32(step)
	}
	return nil
}

// joinedAt tells the user's desk, if they have one, of a membership; 0: it has ended.
func joinedAt(t *txn, s kernel.Scope, id wire.ConversationID, joined wire.Offset) {
	d, ok := loadDesk(t, s)
	if !ok {
		return
	}
	d.change(t, id, func(c *ChatRow) {
		if c.Joined = joined; joined == 0 {
			c.ChatSettings = ChatSettings{}
		}
	})
	d.close(t, id)
}

// takeChat takes what a conversation says of its standing for a member.
func takeChat(t *txn, o *kernel.OutboxRow) bool {
	var n chatNote
	s := userScope(o.App, o.User)
	if decodeRow(o.Body, &n) != nil || o.Version <= loadChat(t, s, o.Conversation).Version {
		return false
	}
	d := openDesk(t, s)
	d.change(t, o.Conversation, func(c *ChatRow) {
		if c.Active > t.Stamp && t.AtLevel(kernel.RewindLevel) {
			c.Active = 0 // a chat moves down only from a position that a wrong clock gave it
		}
		if c.Version, c.Cold = o.Version, 0; o.On {
			n.Active = max(n.Active, c.Active)
			c.Cold, c.Standing = n.Joined, n.Standing
		}
	})
	d.close(t, o.Conversation)
	return true
}

// OpenChats makes a user's list of chats. Result.More says that it is not whole yet: ask again.
type OpenChats struct{ User wire.UserID }

func (*OpenChats) Kind() kernel.Kind         { return kindOpenChats }
func (c *OpenChats) Subject() kernel.Subject { return ofUser(c.User) }
func (c *OpenChats) Append(b []byte) []byte  { return appendForm(b, c) }
func (c *OpenChats) Decode(in *bin.Reader)   { readForm(in, c) }
func (c *OpenChats) fields(f *form)          { f.of(&c.User) }

func (c *OpenChats) apply(t *txn, _ *kernel.Header) kernel.Result {
	d := openDesk(t, t.Scope)
	if d.Before != 0 {
		d.fill(t)
	}
	d.close(t)
	return kernel.Result{More: d.Before != 0, Timestamp: t.Stamp}
}
