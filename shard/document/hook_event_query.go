package document

import (
	"bytes"

	"github.com/quorate/quorate/shard/kernel"
	"github.com/quorate/quorate/wire"
)

// Events returns the oldest events that wait for an object: at most [MaxSettled], and no further one
// once they have so many bytes.
func (q Queries) Events(key Key, mostBytes int) ([]*Event, error) {
	v, err := q.source.View()
	if err != nil {
		return nil, err
	}
	var all []*Event
	prefix := key.scope().Key(nil, tableEvent)
	v.Scan(prefix, kernel.PrefixEnd(prefix), func(row, value []byte) bool {
		e, err := decodeEvent(row, value, true)
		if err != nil {
			v.Fail(err)
			return false
		}
		all, mostBytes = append(all, e), mostBytes-len(value)
		return len(all) < MaxSettled && mostBytes > 0
	})
	return all, v.Close()
}

// Queues calls f with each object of an app for which events wait, until it returns false.
func (q Queries) Queues(app wire.AppID, f func(Key) bool) error {
	return q.eachRow(app, tableQueue, nil, func(_, value []byte) (bool, error) {
		head, err := decodeQueue(app, value)
		return err == nil && f(head.key), err
	})
}

// Letters calls f with the dead letters of an app, without their objects' columns, until it returns
// false. It begins behind a cursor that it has given f before; nil: with the first. The cursor is
// valid until f returns.
func (q Queries) Letters(app wire.AppID, after []byte, f func(cursor []byte, e *Event) bool) error {
	return q.eachRow(app, tableLetter, after, func(row, value []byte) (bool, error) {
		e, err := decodeEvent(row, value, false)
		return err == nil && f(row, e), err
	})
}

// eachRow goes through an app's rows of a table in all slots of the shard. It begins after a key of that
// table, if one is given.
func (q Queries) eachRow(app wire.AppID, table byte, after []byte, f func(key, value []byte) (bool, error)) error {
	if len(after) > 0 && (len(after) < len(kernel.AppendTable(nil, 0, table)) || kernel.KeyTable(after) != table) {
		return wire.Errorf(wire.CodeInvalid, "", "the cursor %x is not from this list", after)
	}
	v, err := q.source.View()
	if err != nil {
		return err
	}
	prefix := func(slot wire.Slot) []byte { return kernel.AppendShort(kernel.AppendTable(nil, slot, table), app) }
	from := prefix(q.source.Slots().First)
	if bytes.Compare(after, from) > 0 {
		from = append(bytes.Clone(after), 0)
	}
	for more := true; more; {
		key, value := v.NextInTable(from)
		if key == nil {
			break
		}
		switch slot := kernel.KeySlot(key); {
		case bytes.HasPrefix(key, prefix(slot)):
			from = append(bytes.Clone(key), 0)
			if more, err = f(key, value); err != nil {
				v.Fail(err)
			}
		case bytes.Compare(key, prefix(slot)) < 0:
			from = prefix(slot)
		default:
			from, more = prefix(slot+1), slot < q.source.Slots().Last
		}
	}
	return v.Close()
}
