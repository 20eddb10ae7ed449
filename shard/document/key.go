package document

import (
	"bytes"
	"cmp"
	"crypto/sha256"
	"slices"

	"github.com/quorate/quorate/shard/kernel"
	"github.com/quorate/quorate/wire"
	"github.com/quorate/quorate/wire/bin"
)

// The tables of documents; package kernel draws the keys. The root is the class in the
// first, and what [Key.Root] and [Value.Root] return in the others.
const (
	tableDocument    byte = 0x30 // | id |                        the document
	tableValue       byte = 0x31 // -                             whose a unique value is
	tableVoid        byte = 0x32 // | number, 8 |                 a claim that the document must not list any more
	tableToken       byte = 0x33 // | instance, 16 | n mod 256, 1 |  native token's answer
	tableRandomToken byte = 0x34 // | half of a day, 4 | token |  random token's answer
)

// timerVoid is due when a void claim can be forgotten. The key is its row's.
const timerVoid kernel.TimerKind = 9

// OutboxFreed tells a value's entry that a claim is void: the document's root stands in
// the place of a conversation, the value's in that of a user, and the number is the version.
const OutboxFreed kernel.OutboxKind = 6

// Answers are the tables with the answers to commands.
func Answers() kernel.Answers {
	return kernel.Answers{Native: tableToken, Random: tableRandomToken}
}

// SetTableHints sets the hints of this package's tables.
func SetTableHints(hints *kernel.TableHints) {
	for _, table := range []byte{tableDocument, tableQueue, tableLetter} {
		hints[table] = kernel.TableHint{Listed: true}
	}
}

// Key names a document.
type Key struct {
	App       wire.AppID
	Class, ID string
}

// Root returns what the document's slot follows from: it is as long for each.
func (k Key) Root() string { return digest('d', k.Class, k.ID) }

func (k Key) slot() wire.Slot { return wire.SlotOf(k.App, k.Root()) }

func (k Key) row() []byte {
	return kernel.Scope{Slot: k.slot(), App: k.App, Root: k.Class}.Name(nil, tableDocument, k.ID)
}

func (k Key) void(number uint64) []byte {
	return kernel.ScopeOf(k.App, k.Root()).Number(nil, tableVoid, number)
}

// Value names a text that no two documents of a class have at one path.
type Value struct {
	App               wire.AppID
	Class, Path, Text string
}

// Root returns what the slot of the value's entry follows from.
func (v Value) Root() string { return digest('v', v.Class, v.Path, v.Text) }

func valueRow(app wire.AppID, root string) []byte {
	return kernel.ScopeOf(app, root).Key(nil, tableValue)
}

// digest is the SHA-256 of some texts, each with its length.
func digest(kind byte, texts ...string) string {
	b := []byte{kind}
	for _, s := range texts {
		b = bin.AppendString(b, s)
	}
	sum := sha256.Sum256(b)
	return string(sum[:])
}

// classPrefix begins the keys of a class in a slot.
func classPrefix(slot wire.Slot, app wire.AppID, class string) []byte {
	return kernel.Scope{Slot: slot, App: app, Root: class}.Key(nil, tableDocument)
}

// idOf reads the id in the key of a document.
func idOf(key, prefix []byte) string { return string(bytes.TrimPrefix(key, prefix)) }

// KeyOfRow returns the key of the document that a row of the store has; false: it has none.
func KeyOfRow(row []byte) (Key, bool) {
	if len(row) < 3 || kernel.KeyTable(row) != tableDocument {
		return Key{}, false
	}
	scope, id, err := kernel.SplitKey(row)
	return Key{App: scope.App, Class: scope.Root, ID: string(id)}, err == nil
}

// InStoreOrder returns ids in the order of their rows. [Queries.EachOf] then opens each of the store's
// files once, rather than once for nearly every document.
func InStoreOrder(app wire.AppID, class string, ids []string) []string {
	type located struct {
		slot wire.Slot
		id   string
	}
	all := make([]located, len(ids))
	for i, id := range ids {
		all[i] = located{Key{app, class, id}.slot(), id}
	}
	slices.SortFunc(all, func(a, b located) int { return cmp.Or(cmp.Compare(a.slot, b.slot), cmp.Compare(a.id, b.id)) })
	sorted := make([]string, len(ids))
	for i := range all {
		sorted[i] = all[i].id
	}
	return sorted
}
