package state

import (
	"fmt"
	"strings"

	"github.com/quorate/quorate/shard/document"
	"github.com/quorate/quorate/shard/kernel"
	"github.com/quorate/quorate/wire"
	"github.com/quorate/quorate/wire/bin"
)

// Row is a row as it lies in the store.
type Row struct{ Key, Value []byte }

// RowOwner is whose a row is.
type RowOwner struct {
	kernel.Owner
	Conversation wire.ConversationID // if it is in one of a conversation's tables, or a timer of such a row
	User         wire.UserID         // the same for a user's

	table byte
	rest  []byte // of the key, behind the root
}

// OwnerOf reads the key of a row. It is false for one that is of no app.
func OwnerOf(key []byte) (o RowOwner, ok bool) {
	if o.Owner, ok = kernel.OwnerOf(key); !ok {
		return o, false
	}
	if o.Row == nil {
		o.table = kernel.KeyTable(key)
		return o, true
	}
	o.table = kernel.KeyTable(o.Row)
	scope, rest, err := kernel.SplitKey(o.Row)
	switch day := len(dayPrefix(0, o.App, 0)); {
	case o.table == tableDay && len(o.Row) > day:
		o.Conversation = wire.ConversationID(o.Row[day:])
	case o.kind().owner == ownerConversation:
		o.Conversation, o.rest, ok = wire.ConversationID(scope.Root), rest, err == nil
	case o.kind().owner == ownerUser:
		o.User, o.rest, ok = wire.UserID(scope.Root), rest, err == nil
	}
	return o, ok
}

// kind returns the declaration of the row's table. For a timer it is that of the row that the timer names.
func (o *RowOwner) kind() *rowKind { return rowKindOf(o.table) }

// RestorePasses is how often a restore goes through the rows.
const RestorePasses = 2

// Pass says in which pass the row is restored, from 1 on. What makes a conversation visible, or something
// happen, comes when all else is there. 0: never, since it is of sessions or outlets of the old cluster.
func (o *RowOwner) Pass() int {
	switch pass := o.kind().restore; {
	case pass == restoreNever:
		return 0
	case pass == restoreLast, o.Timer:
		return 2
	default:
		return 1
	}
}

// Restore writes rows of a backup, all of the header's app. One that is there stays, and so does a
// conversation that has a head: a command that comes twice, or late, changes nothing.
//
// Clients may have read what came after the backup, so logs skip offsets as after an accepted loss.
type Restore struct{ Rows []Row }

func (*Restore) Kind() kernel.Kind { return kindRestore }

func (c *Restore) Subject() kernel.Subject { return ofRows(c.Rows) }

func (c *Restore) Append(b []byte) []byte { return appendRows(b, c.Rows) }

func (c *Restore) Decode(in *bin.Reader) { c.Rows = readRows(in) }

func ofRows(rows []Row) kernel.Subject {
	if len(rows) == 0 {
		return kernel.Subject{Slots: true}
	}
	return kernel.Subject{Slots: true, Slot: kernel.KeySlot(rows[0].Key)}
}

func appendRows(b []byte, rows []Row) []byte {
	b = bin.AppendUvarint(b, uint64(len(rows)))
	for _, r := range rows {
		b = bin.AppendString(bin.AppendString(b, r.Key), r.Value)
	}
	return b
}

func readRows(in *bin.Reader) []Row {
	return kernel.ReadMany(in, func(in *bin.Reader) Row {
		r := Row{in.Bytes(), in.Bytes()}
		if len(r.Key) < 3 {
			in.Fail(fmt.Errorf("%w: a key of %d bytes", bin.ErrRange, len(r.Key)))
		}
		return r
	})
}

// checkRows refuses rows that are not this shard's, or not the app's.
func checkRows(t *txn, h *kernel.Header, rows []Row) kernel.Result {
	for _, r := range rows {
		o, ok := OwnerOf(r.Key)
		slot, root := kernel.KeySlot(r.Key), string(o.Conversation)+string(o.User)
		if strings.HasPrefix(root, string(Erased)) { // in the slot of the id that is gone
			root = ""
		}
		switch {
		case !t.Owns(slot):
			return kernel.Refuse(kernel.Moved, "a row's slot is another shard's")
		case !ok || o.App != h.App || h.Actor != "", root != "" && wire.SlotOf(o.App, root) != slot, o.Outbox && o.Ref.Source() != slot:
			return kernel.Refuse(kernel.Invalid, "a row is not of this app")
		}
	}
	return kernel.Result{}
}

func (c *Restore) apply(t *txn, h *kernel.Header) kernel.Result {
	result := checkRows(t, h, c.Rows)
	if result.Refusal != kernel.None {
		return result
	}
	var last wire.ConversationID
	var lives bool // that one
	for _, r := range c.Rows {
		o, _ := OwnerOf(r.Key)
		content := o.Conversation != "" && !o.Timer
		if content && o.Conversation != last {
			last, lives = o.Conversation, t.conversation(conversationScope(o.App, o.Conversation)) != nil
		}
		if o.Pass() == 0 || content && lives || !content && t.Get(r.Key) != nil {
			continue
		}
		if t.adopt(&o, r) == nil {
			result.Count++
		}
	}
	return result
}

// adopt writes one row. The head of a log has skipped offsets then.
func (t *txn) adopt(o *RowOwner, r Row) error {
	switch kernel.KeyTable(r.Key) {
	case tableHead:
		if t.isUnlistedTopic(o.conversationScope()) {
			return errUnlistedTopic
		}
		h, err := decodeHead(r.Value)
		if err != nil {
			return err
		}
		if h.flags&headGone == 0 || t.Get(undoKey(o.conversationScope(), UndoDeletion)) != nil {
			h.skip(lostOffsets)
		}
		r.Value, t.pastGrew = appendHead(nil, &h), true
		(&conversation{scope: conversationScope(o.App, o.Conversation)}).tellChanged(t)
		t.reportMark(o.conversationScope())
		t.backfillRestored(o.conversationScope())
	case tableLists:
		if len(o.rest) == 1 && o.rest[0] == listHead && t.AtLevel(fanOutLevel) {
			var d chatList
			if err := decodeRow(r.Value, &d); err != nil {
				return err
			}
			d.Epoch = max(d.Epoch+1, t.Monotonic())
			r.Value = encodeRow(&d)
		}
	case tableUser:
		h, err := decodeUserHead(r.Value)
		if err != nil {
			return err
		}
		h.skip(lostOffsets)
		r.Value = h.encode(nil)
	}
	t.Adopt(r.Key, r.Value)
	if key, ok := document.KeyOfRow(r.Key); ok && t.told != nil {
		t.told.Documents = append(t.told.Documents, key)
	}
	return nil
}
