package state

import "github.com/quorate/quorate/wire"

// rowKind declares what happens to the rows of one table. Tests fail if an answer is missing or untrue.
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

	// scrub, if set, returns the value without its copy of something that an erasure removes, or nil
	// if it has none. It applies from format level 11.
	scrub func(s *scrubber, o *RowOwner, value []byte) []byte
}

// owner says whose a row is, and so what its key has after the app.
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
	restoreLast  // it makes a conversation visible or starts work, so all else must be there
	restoreNoApp // [OwnerOf] refuses its key, so it is never offered
)

// userRule says what the erasure of a user does to a row. A row that the user owns is deleted. In
// any other row, the user's id is replaced by [Erased].
type userRule struct {
	// owns reports whether the row is the user's. nil: no row of this kind is.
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
	note      string // required with mayRemain, and without owns and names: why
}

func namesNoUser(why string) userRule { return userRule{note: why} }

// rule is what deletion of a conversation, or retention, does to a row.
type rule struct {
	action action
	note   string // how it is done, or why the row is kept
}

type action uint8

const (
	keep action = iota + 1 // valid in both columns

	// Deletion of a conversation. The four ways to delete write different operations, which
	// replicas compare. A new table uses deleteIfPresent: without rows it writes nothing, like a
	// release that does not know the table.
	deleteAsRange       // one range deletion, even if there are no rows
	deleteIfImported    // the same, but only in an imported conversation
	deleteIfPresent     // deletes the rows that exist
	deleteByOwnCode     // from level 11 [conversation.deleteTables] has a step for it; before, as keepUntilErased
	deleteLast          // the table's one row, after all others
	deleteThroughOutbox // the row is in another slot, which deletes it later
	keepUntilErased     // destroying leaves the row, and erasing deletes it
	keepTombstone       // the row is marked as gone

	// Retention.
	trimBySequence // the key continues with a message's sequence, and the row goes with that message
	trimByOwnCode  // [conversation.trim] has a step for this table
	expireByTimer
)

func kept(why string) rule { return rule{keep, why} }

func notOfConversation() rule { return kept("it does not refer to a conversation") }

// undeclaredRows stand in for table bytes that [rowTable] lacks. Nothing writes those, but [Restore]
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
