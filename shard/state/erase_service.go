package state

import (
	"bytes"
	"cmp"

	"github.com/quorate/quorate/shard/kernel"
	"github.com/quorate/quorate/wire"
)

// CoversThread reports whether id is a service thread that goes with the erased user or service.
func (e *Erasure) CoversThread(id wire.ConversationID) bool {
	service, ok := ServiceOf(id)
	return ok && (service == e.Conversation || e.User != "" && isThreadOf(id, e.User))
}

// OfThread returns the erasure of the service thread that a row refers to, if [Erasure.CoversThread] accepts that
// thread. Otherwise it returns nil. Each such thread is erased as a conversation of its own, so that [Erase] needs no
// rule for threads.
func (e *Erasure) OfThread(key []byte) *Erasure {
	if !bytes.Contains(key, []byte(reservedMark)) {
		return nil
	}
	o, ok := OwnerOf(key)
	id := cmp.Or(o.Conversation, o.Ref.Conversation)
	if chat, isChat := bytes.CutPrefix(o.rest, []byte{listChat}); isChat && o.table == tableLists {
		id = wire.ConversationID(chat)
	}
	if !ok || o.App != e.App || !e.CoversThread(id) {
		return nil
	}
	return &Erasure{App: e.App, Conversation: id}
}

// BroadcastIn returns the id of the message in a row, if that message is a broadcast of the erased service. Otherwise
// it returns "".
func (e *Erasure) BroadcastIn(key, value []byte) wire.MessageID {
	if e.Conversation == "" || kernel.KeyTable(key) != tableMessage || !bytes.HasPrefix(key, conversationScope(e.App, BroadcastLog).Key(nil, tableMessage)) {
		return ""
	}
	m, err := decodeMessage(BroadcastLog, wire.Seq(kernel.LastNumber(key)), value)
	if err != nil {
		return ""
	}
	if b, _, err := UnwrapBroadcast(m); err != nil || b.Service != e.Conversation {
		return ""
	}
	return m.ID
}
