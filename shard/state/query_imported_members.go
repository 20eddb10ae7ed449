package state

import (
	"bytes"
	"slices"

	"github.com/quorate/quorate/shard/kernel"
	"github.com/quorate/quorate/wire"
)

// ImportedMembers is a page of the memberships that [ImportRecords] has written in one conversation.
type ImportedMembers struct {
	Conversation wire.ConversationID `json:"conversation"`
	Members      []wire.UserID       `json:"members,omitempty"` // those who are members now
	Removed      []wire.UserID       `json:"removed,omitempty"` // those whom an import has removed
	// Newest is the latest time in the source that is known: of the last imported message, of the conversation's last
	// change, or when one of Members joined.
	Newest int64 `json:"newest,omitempty"`
	// Next is the cursor of the next page. It is empty after the last one.
	Next []byte `json:"next,omitempty"`
}

// maxMarkersRead bounds the rows that one [Imports.Members] scans.
const maxMarkersRead = 4096

// Members returns a page for each conversation, from its cursor on. An empty cursor is the start. It leaves out the
// conversations that no record has created, and those whose members cannot change.
func (s Imports) Members(cursors map[wire.ConversationID][]byte) (pages []ImportedMembers, err error) {
	err = s.view(func(v *kernel.View) {
		for id, cursor := range cursors {
			x := (&ImportRecords{Conversation: id}).newImport(v, conversationScope(s.app, id))
			if c := x.conv; c != nil && c.info.Policy.Members && !c.hasFixedReaders() && !c.isTopic() {
				pages = append(pages, x.importedMembers(cursor, max(maxMarkersRead/len(cursors), 1)))
			}
		}
	})
	return pages, err
}

func (x *recordImport) importedMembers(cursor []byte, limit int) ImportedMembers {
	page := ImportedMembers{Conversation: x.conv.id(), Newest: x.conv.head.imported.Updated}
	if last := loadMessage(x.r, x.scope, x.conv.head.imported.Last); last != nil {
		page.Newest = max(page.Newest, last.ShownTime())
	}
	var keys []recordKey
	root, prefix := len(x.scope.Key(nil, x.table)), x.scope.Number(nil, x.table, noMessage)
	x.r.Scan(slices.Concat(prefix, cursor), kernel.PrefixEnd(prefix), func(row, _ []byte) bool {
		if limit--; limit < 0 {
			page.Next = bytes.Clone(row[len(prefix):])
			return false
		}
		if key, importID := splitRecordKey(row[root:]); key.number == recordMember && importID == 0 {
			keys = append(keys, key)
		}
		return true
	})
	for _, key := range keys {
		if marker := x.loadMarker(&key); x.member(key.user).User != "" {
			page.Members = append(page.Members, key.user)
			if marker.Source != deletedDigest {
				page.Newest = max(page.Newest, marker.Version)
			}
		} else if marker.Source == deletedDigest {
			page.Removed = append(page.Removed, key.user)
		}
	}
	return page
}
