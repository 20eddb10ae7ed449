package state

import (
	"github.com/quorate/quorate/internal/record"
	"github.com/quorate/quorate/shard/kernel"
	"github.com/quorate/quorate/wire"
)

// exportFromService returns the record of a message that a service has written in the user's thread, or nil for any
// other row. Such a row does not name the user.
func (e *Erasure) exportFromService(r kernel.Reader, key, value []byte) record.Record {
	if kernel.KeyTable(key) != tableMessage {
		return nil
	}
	thread := e.OfThread(key)
	if thread == nil {
		return nil
	}
	m, err := decodeMessage(thread.Conversation, wire.Seq(kernel.LastNumber(key)), value)
	if r.Fail(err); err != nil || m.From == e.User || m.Deleted {
		return nil
	}
	(&conversation{scope: conversationScope(e.App, thread.Conversation)}).loadStreamText(r, m)
	service, _ := ServiceOf(thread.Conversation)
	var custom []byte
	if m.More != nil {
		custom = m.More.Custom
	}
	return record.Of("message_from_account", "conversation", thread.Conversation, "account", service, "id", m.ID, "seq", m.Seq, "time", record.Time(m.Sent())).
		With(contentFields(m.ContentType, m.Body)...).With("edited", record.Time(m.Edited), "recalled", m.Recalled, "custom", record.Bytes(custom))
}
