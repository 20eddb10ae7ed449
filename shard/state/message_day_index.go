package state

import (
	"encoding/binary"
	"fmt"

	"github.com/quorate/quorate/shard/kernel"
	"github.com/quorate/quorate/wire"
	"github.com/quorate/quorate/wire/bin"
)

// DayRow says that a conversation has messages of a day, and from which on. It
// is written with the day's first message, for app-wide history and export.
type DayRow struct {
	Conversation wire.ConversationID
	First        wire.Seq
}

const dayVersion = 1

func dayPrefix(slot wire.Slot, app wire.AppID, day uint32) []byte {
	const usualRest = 48 // with a conversation's id
	b := kernel.AppendShort(kernel.AppendTable(make([]byte, 0, len(app)+usualRest), slot, tableDay), app)
	return binary.BigEndian.AppendUint32(b, day)
}

func (c *conversation) dayKey(timestamp int64) []byte {
	return append(dayPrefix(c.scope.Slot, c.scope.App, uint32(timestamp/dayMillis)), c.scope.Root...)
}

// deleteDays deletes the rows of all days on which the conversation has messages.
func (c *conversation) deleteDays(t *txn) {
	first := loadMessage(t, c.scope, c.head.floorSeq+1)
	if first == nil {
		return
	}
	for day := first.Timestamp / dayMillis; day <= c.head.timestamp/dayMillis; day++ {
		if key := c.dayKey(day * dayMillis); t.Get(key) != nil {
			t.Delete(key)
		}
	}
}

func appendDay(b []byte, first wire.Seq) []byte {
	return bin.AppendUvarint(append(b, dayVersion), uint64(first))
}

func decodeDay(b []byte) (wire.Seq, error) {
	in := bin.NewReader(b)
	kernel.CheckVersion(in, dayVersion)
	first := wire.Seq(in.Uvarint())
	if err := in.Close(); err != nil {
		return 0, fmt.Errorf("decode a day's row: %w", err)
	}
	return first, nil
}
