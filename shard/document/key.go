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

// The tables of documents. Package kernel describes the key layout. The root is the class in tableDocument, and
// [Key.Root] or [Value.Root] in the other tables.
const (
	tableDocument    byte = 0x30 // | id |                        the document
	tableValue       byte = 0x31 // the holder of a unique value
	tableVoid        byte = 0x32 // | number (8 bytes) | a void claim, which the document must never list
	tableToken       byte = 0x33 // | instance (16 bytes) | n mod 256 (1 byte) | result for a native idempotency key
	tableRandomToken byte = 0x34 // | half day (4 bytes) | token | result for a random idempotency key
)

// timerVoid deletes the row of a void claim once it is no longer needed.
const timerVoid kernel.TimerKind = 9

// OutboxFreed notifies a value's entry that a claim is void. In the outbox row, Conversation holds the document's root,
// User holds the value's root, and Version holds the claim number.
const OutboxFreed kernel.OutboxKind = 6

// Answers returns the tables that store command results for retries.
func Answers() kernel.Answers {
	return kernel.Answers{Native: tableToken, Random: tableRandomToken}
}

// SetTableHints sets the hints of this package's tables.
func SetTableHints(hints *kernel.TableHints) {
	for _, table := range []byte{tableDocument, tableQueue, tableDeadLetter} {
		hints[table] = kernel.TableHint{Listed: true}
	}
}

// Key names a document.
type Key struct {
	App       wire.AppID
	Class, ID string
}

// Root returns the fixed-length hash that determines the document's slot.
func (k Key) Root() string { return digest('d', k.Class, k.ID) }

func (k Key) slot() wire.Slot { return wire.SlotOf(k.App, k.Root()) }

func (k Key) row() []byte {
	return kernel.Scope{Slot: k.slot(), App: k.App, Root: k.Class}.Name(nil, tableDocument, k.ID)
}

func (k Key) voidRow(number uint64) []byte {
	return kernel.ScopeOf(k.App, k.Root()).Number(nil, tableVoid, number)
}

// Value identifies a unique value: a string that at most one document of a class has at a path.
type Value struct {
	App               wire.AppID
	Class, Path, Text string
}

// Root returns the hash that determines the slot of the value's entry.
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

// classPrefix returns the key prefix of a class in a slot.
func classPrefix(slot wire.Slot, app wire.AppID, class string) []byte {
	return kernel.Scope{Slot: slot, App: app, Root: class}.Key(nil, tableDocument)
}

// idOf reads the id in the key of a document.
func idOf(key, prefix []byte) string { return string(bytes.TrimPrefix(key, prefix)) }

// KeyOfRow returns the Key of the document stored under a row key. It returns false if the row is not a document.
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
