package state

import (
	"encoding/binary"
	"slices"

	"github.com/quorate/quorate/shard/kernel"
	"github.com/quorate/quorate/wire"
	"github.com/quorate/quorate/wire/bin"
)

// What a user keeps in tableLists.
const (
	listHead    byte = 1 // -                                          totals of the settled chats
	listChat    byte = 2 // | conversation |                           a [ChatRow]
	listOrder   byte = 3 // | class, 1 | active, 8 | conversation |    settled chats, the first one last
	listWarm    byte = 4 // | conversation |                           chats that are not settled, and not in the head
	listLabels  byte = 5 // -                                          folders and lists of friends
	listApplied byte = 6 // | conversation |                           requests to join wait for the user's decision
	listRead    byte = 7 // -                                          until when they have seen requests
	listContact byte = 8 // | user |                                   a [Contact]
	listInbox   byte = 9 // | number, 8 |                              a [LogRange] with new entries: user_inbox.go
)

func listKey[S ~string](s kernel.Scope, what byte, rest S) []byte {
	const fixedBytes = 6
	return appendListKey(make([]byte, 0, fixedBytes+len(s.App)+len(s.Root)+len(rest)), s, what, rest)
}

func appendListKey[S ~string](b []byte, s kernel.Scope, what byte, rest S) []byte {
	return append(append(s.Key(b, tableLists), what), rest...)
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

	// From format level 17.
	Revision uint64      `json:",omitempty"` // of the last note, see [ChatPreview.Revision]
	Offset   wire.Offset `json:",omitempty"` // of the conversation's log: the inbox covers it up to here
	Noted    uint64      `json:"-"`          // the list's change that stored the last note
	Edited   uint64      `json:"-"`          // and its last other change of this chat
}

func (c *ChatRow) isExtended() bool { return c.Revision|uint64(c.Offset)|c.Noted|c.Edited != 0 }

func (c *ChatRow) hasNested() bool { return c.Nested != NestedUnread{} }

func (c *ChatRow) fields(f *form) {
	f.of(&c.Joined, &c.Version, &c.Cold, &c.Standing)
	f.flags(&c.Pinned, &c.Drafting)
	f.of(&c.Marks, &c.Draft, &c.Drafted)
	if several(f, &c.Labels); f.extended {
		f.of(&c.Revision, &c.Offset, &c.Noted, &c.Edited)
	}
}

// Settled tells whether the standing holds; else the conversation has to be asked.
func (c *ChatRow) Settled() bool { return c.Joined != 0 && c.Cold == c.Joined }

func (c *ChatRow) warm() bool { return c.Joined != 0 && !c.Settled() }

// IsAbsent reports whether the list leaves the chat out: it has neither a message nor a draft to show.
func (c *ChatRow) IsAbsent() bool { return c.Absent && !c.Drafting }

// Place returns the chat's place in the list: the higher text comes first.
func (c *ChatRow) Place() string {
	return string(c.appendPlace(make([]byte, 0, placeHead+wire.MaxIDBytes)))
}

func (c *ChatRow) appendPlace(b []byte) []byte {
	class := byte(1)
	if c.IsAbsent() {
		class = 0
	} else if c.Pinned {
		class = 2
	}
	return append(binary.BigEndian.AppendUint64(append(b, class), uint64(max(c.Active, c.Drafted))), c.Conversation...)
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

	Threads uint64 `json:",omitempty"` // as in [NestedUnread]
	Topics  uint64 `json:",omitempty"`
}

func (t *Totals) hasNested() bool { return t.Threads|t.Topics != 0 }

// Add counts one more chat, unless it is archived.
func (t *Totals) Add(s Standing) {
	if s.Archived {
		return
	}
	t.Threads, t.Topics = t.Threads+s.Nested.Threads, t.Topics+s.Nested.Topics
	if t.Unread += s.Unread; !s.Quiet {
		t.Loud += s.Unread
	}
}

// chatList is the head of a user's chat list. Only those have one who have looked at it, or whom a listed
// conversation has told something.
type chatList struct {
	scope kernel.Scope

	Changes uint64      // the number of the last change in [FeedChats]
	Totals  Totals      // of the settled chats
	Before  wire.Offset // memberships that the user log told before this entry have no chats yet; 0: all have
	Strays  uint32

	// The chats that are not settled. The first few stand here, in order: a scan for their rows
	// would pass those of all that were warm lately, which are deleted and not compacted yet.
	Warm    []wire.ConversationID
	Spilled uint32 // so many more have rows

	// From format level 17.
	Epoch   uint64 // differs after an erasure or a restore, which invalidates clients' cursors
	Tracked uint64 // the rows show all changes after this one; 0: none
	Inbox   uint64 // the number of the inbox's next entry; 0: the user has no inbox
}

func (d *chatList) isExtended() bool { return d.Epoch|d.Tracked|d.Inbox != 0 }

func (d *chatList) hasNested() bool { return d.Totals.hasNested() }

const maxWarmInHead = 32

func (d *chatList) fields(f *form) {
	f.of(&d.Changes, &d.Totals.Unread, &d.Totals.Loud, &d.Before, &d.Strays, &d.Spilled)
	if several(f, &d.Warm); f.extended {
		f.of(&d.Epoch, &d.Tracked, &d.Inbox)
	}
	if f.nested {
		f.of(&d.Totals.Threads, &d.Totals.Topics)
	}
}

func loadChatList(r kernel.Reader, s kernel.Scope) (*chatList, bool) {
	d := &chatList{scope: s}
	return d, d.load(r)
}

func (d *chatList) load(r kernel.Reader) bool {
	var k keyBuffer
	return chatListPool.load(r, appendListKey(k[:0], d.scope, listHead, ""), d)
}

// openChatList returns a user's list, which is made if there is none. The caller closes it.
func openChatList(t *txn, s kernel.Scope) *chatList {
	d, ok := loadChatList(t, s)
	if !ok {
		d.Before = loadUserHead(t, s).Last + 1
		if d.fill(t); t.AtLevel(fanOutLevel) {
			d.Epoch, d.Changes = t.Monotonic(), t.Monotonic()
		}
	}
	return d
}

// track reports whether rows record their changes, which begins at format level 17.
func (d *chatList) track(t *txn) bool {
	if d.Tracked == 0 && t.AtLevel(fanOutLevel) {
		d.Tracked = nextChange(t, d.Changes) - 1
	}
	return d.Tracked != 0
}

// close writes the head, and notifies watchers of the chats that have changed. An empty id stands for all.
func (d *chatList) close(t *txn, changed ...wire.ConversationID) {
	for _, id := range changed {
		tracked := d.track(t)
		notifyFeed(t, d.scope, FeedChats, &d.Changes, &Entry{Conversation: id})
		if tracked && id == "" {
			d.Tracked = d.Changes
		} else if tracked {
			d.change(t, id, func(c *ChatRow) { c.Edited = d.Changes })
		}
	}
	var k keyBuffer
	chatListPool.store(t, appendListKey(k[:0], d.scope, listHead, ""), d)
}

// filledAtOnce is how many memberships get their chats in one command.
const filledAtOnce = 1000

// fill gives memberships from before the list their chats.
func (d *chatList) fill(t *txn) {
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
	var k keyBuffer
	c := ChatRow{Conversation: id}
	chatPool.load(r, appendListKey(k[:0], s, listChat, id), &c)
	return c
}

// change changes a chat, and with it its place and the totals.
func (d *chatList) change(t *txn, id wire.ConversationID, how func(*ChatRow)) {
	c := loadChat(t, d.scope, id)
	d.changeLoaded(t, &c, how)
}

func (d *chatList) changeLoaded(t *txn, c *ChatRow, how func(*ChatRow)) {
	old := *c
	how(c)
	d.replace(t, &old, c)
}

// replace writes a chat in place of its old row.
func (d *chatList) replace(t *txn, old, c *ChatRow) {
	var oldKey, k keyBuffer
	id, was := old.Conversation, d.count(oldKey[:0], old, false)
	if c.warm() != old.warm() {
		d.setWarm(t, id, c.warm())
	}
	if now := d.count(k[:0], c, true); !slices.Equal(was, now) {
		if was != nil {
			t.Delete(was)
		}
		if now != nil {
			t.Put(now, marker())
		}
	}
	if key := appendListKey(k[:0], d.scope, listChat, id); c.Joined == 0 && c.Version == 0 && c.Revision == 0 && !c.stray() {
		t.Delete(key) // else ids that a client makes up would fill the disk
	} else {
		chatPool.store(t, key, c)
	}
}

func (d *chatList) setWarm(t *txn, id wire.ConversationID, warm bool) {
	switch i, inHead := slices.BinarySearch(d.Warm, id); {
	case inHead:
		d.Warm = slices.Delete(d.Warm, i, i+1)
	case !warm:
		d.Spilled--
		t.Delete(listKey(d.scope, listWarm, id))
	case len(d.Warm) < maxWarmInHead:
		d.Warm = slices.Insert(d.Warm, i, id)
	default:
		d.Spilled++
		t.Put(listKey(d.scope, listWarm, id), marker())
	}
}

// warm returns the chats that are not settled.
func (d *chatList) warm(r kernel.Reader) []wire.ConversationID {
	ids := slices.Clone(d.Warm)
	if d.Spilled > 0 {
		scanAfter(r, listKey(d.scope, listWarm, ""), "", func(id wire.ConversationID, _ []byte) bool {
			ids = append(ids, id)
			return len(ids) < len(d.Warm)+int(d.Spilled)
		})
	}
	return ids
}

// count counts a chat in or out, and appends its key in the order to b; nil: it has none.
func (d *chatList) count(b []byte, c *ChatRow, in bool) []byte {
	step := uint64(1)
	if !in {
		step = -step
	}
	switch {
	case c.Settled():
		d.Totals.Add(Standing{Unread: step * c.Unread, Quiet: c.Quiet, Archived: c.Archived, Nested: NestedUnread{Threads: step * c.Nested.Threads, Topics: step * c.Nested.Topics}})
		return c.appendPlace(appendListKey(b, d.scope, listOrder, ""))
	case c.stray():
		d.Strays += uint32(step)
	}
	return nil
}

// joinedAt tells the user's list, if they have one, of a membership; 0: it has ended.
func joinedAt(t *txn, s kernel.Scope, id wire.ConversationID, joined wire.Offset) {
	d, ok := loadChatList(t, s)
	if !ok {
		return
	}
	d.change(t, id, func(c *ChatRow) {
		if joined == 0 && c.Joined != 0 && d.track(t) {
			c.Version = max(c.Version, 1) // keeps the row, for clients that resume
			d.appendToInbox(t, LogRange{Conversation: id})
		}
		if c.Joined = joined; joined == 0 {
			c.ChatSettings = ChatSettings{}
		}
	})
	d.close(t, id)
}

// OpenChats makes a user's list of chats. Result.More says that it is not whole yet: ask again.
type OpenChats struct{ User wire.UserID }

func (*OpenChats) Kind() kernel.Kind         { return kindOpenChats }
func (c *OpenChats) Subject() kernel.Subject { return ofUser(c.User) }
func (c *OpenChats) Append(b []byte) []byte  { return appendForm(b, c) }
func (c *OpenChats) Decode(in *bin.Reader)   { readForm(in, c) }
func (c *OpenChats) fields(f *form)          { f.of(&c.User) }

func (c *OpenChats) apply(t *txn, _ *kernel.Header) kernel.Result {
	d := openChatList(t, t.Scope)
	if d.Before != 0 {
		d.fill(t)
	}
	d.close(t)
	return kernel.Result{More: d.Before != 0, Timestamp: t.Stamp}
}
