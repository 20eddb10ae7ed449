package state

import "github.com/quorate/quorate/wire"

// rowKind declares what happens to the rows of one table. Tests fail if a field is missing or does not match the
// behavior.
//
// There is no column for a split or merge of shards: every row follows its slot, except those of
// package outlet (see outlet.Inherit) and the shard's record.
type rowKind struct {
	name         string // the table's constant, without "table"
	owner        owner
	restore      restorePass
	user         userRule   // when a user is erased
	export       exportRule // when a user is exported
	conversation rule       // when a conversation is destroyed, expires or is erased
	retention    rule       // when messages are trimmed, or time passes

	// scrub, if set, removes copies of erased data from a value. It returns the new value, or nil if there was nothing
	// to remove. It applies from format level 11.
	scrub func(s *scrubber, o *RowOwner, value []byte) []byte
}

// owner is the kind of subject that a row belongs to. It determines what follows the app in the row's key.
type owner uint8

const (
	ownerConversation owner = iota + 1 // the conversation's id
	ownerUser                          // the user's id
	ownerApp                           // anything else
	ownerShard                         // the key has no app
)

// restorePass says when a row of a backup is restored.
type restorePass uint8

const (
	restoreNever restorePass = iota + 1 // it belongs to the sessions or the event delivery of the old cluster
	restoreFirst
	restoreLast  // it makes a conversation visible or starts work, so all other rows must exist first
	restoreNoApp // [OwnerOf] rejects its key, so it never reaches a restore
)

// userRule says what the erasure of a user does to a row. A row that the user owns is deleted. In
// any other row, the user's id is replaced by [Erased].
type userRule struct {
	// owns reports whether the row belongs to the user. It is nil if no row of this kind does.
	owns func(o *RowOwner, value []byte, user wire.UserID) bool
	// remove deletes such a row from a conversation that counts these rows. nil: a plain delete.
	remove func(c roster, user wire.UserID)
	// afterRemove, if set, corrects other rows of the conversation.
	afterRemove func(c roster, o *RowOwner, value []byte)

	// names decodes a value and returns the user ids in it. nil: there are none to replace.
	names func(o *RowOwner, value []byte) userFields
	// afterAnonymize, if set, updates the conversation once the row is rewritten.
	afterAnonymize func(c roster, user wire.UserID, key []byte)

	mayRemain bool   // [Erase] can leave the user's id in such rows
	note      string // the reason; required if mayRemain is set, or if owns and names are both nil
}

func namesNoUser(why string) userRule { return userRule{note: why} }

// rule describes how a row is affected by the deletion of a conversation, or by retention.
type rule struct {
	action action
	note   string // how it is done, or why the row is kept
}

type action uint8

const (
	keep action = iota + 1 // valid in both columns

	// Deletion of a conversation. The four ways to delete write different operations, which replicas compare. A new
	// table must use deleteIfPresent: without rows it writes nothing, just like an older release without the table.
	deleteAsRange       // one range deletion, even if there are no rows
	deleteIfImported    // the same, but only in an imported conversation
	deleteIfPresent     // deletes the rows that exist
	deleteByOwnCode     // from level 11, a step in [conversation.deleteTables]; below that, like keepUntilErased
	deleteLast          // the table's only row is deleted after all other rows
	deleteThroughOutbox // the row is in another slot, which deletes it later
	keepUntilErased     // destroying leaves the row, and erasing deletes it
	keepTombstone       // the row is marked as gone

	// Retention.
	trimBySequence // the key has a message's sequence number, and the row is deleted with that message
	trimByOwnCode  // [conversation.trim] has a step for this table
	expireByTimer
)

func kept(why string) rule { return rule{keep, why} }

func notOfConversation() rule { return kept("it does not refer to a conversation") }

// undeclaredRows has defaults for the table bytes that [rowTable] lacks. Nothing writes such rows, but [Restore]
// accepts them, and earlier releases classify them by range. Replicas must agree on that too.
//
//nolint:gochecknoglobals // a lookup table
var undeclaredRows = [...]struct {
	first, last byte
	kind        rowKind
}{
	{0x10, 0x2f, rowKind{owner: ownerConversation, restore: restoreFirst, conversation: rule{action: keepUntilErased}}},
	{0x40, 0x4f, rowKind{owner: ownerUser, restore: restoreFirst, user: userRule{owns: rootIsUser}}},
	{0x50, 0x5f, rowKind{owner: ownerApp, restore: restoreNever}},
}

// rowKindOf returns the declaration of a table. It is never nil.
func rowKindOf(table byte) *rowKind {
	if rowTable[table].name == "" {
		for i := range undeclaredRows {
			if r := &undeclaredRows[i]; r.first <= table && table <= r.last {
				return &r.kind
			}
		}
	}
	return &rowTable[table]
}
