package leanmessage

import (
	"github.com/quorate/quorate/node/tail"
	"github.com/quorate/quorate/shard/state"
	"github.com/quorate/quorate/wire/leanpb"
)

// receipts returns the receipt frames for this session, after another member's delivery or read cursor has moved. They
// cover the messages for which the session's user requested a receipt. There is one receipt for each such message that
// was delivered, and one for the last that was read.
func (c *client) receipts(m tail.Cursor) []outgoing {
	var out []outgoing
	var read *state.Asked
	for i := range m.Asked {
		one := &m.Asked[i]
		switch {
		case one.From != c.user:
		case !one.Read:
			out = append(out, c.receipt(m, one))
		case read == nil || one.Seq > read.Seq:
			read = one
		}
	}
	if read != nil {
		out = append(out, c.receipt(m, read))
	}
	return out
}

// receipt builds the push for one receipt. A delivery receipt omits the "read" field, because clients test for its
// presence and not its value.
func (c *client) receipt(m tail.Cursor, one *state.Asked) outgoing {
	push := c.pushOf(leanpb.CommandType_rcp, 0)
	push.RcpMessage = &leanpb.RcpCommand{
		Id: new(string(one.ID)), Cid: new(shownID(m.Log.Conversation, c.presetOf(m.Log.Conversation))),
		From: new(string(m.User)), T: new(c.feed.receiptTime(m.Log.Conversation, m.Delivered, m.DeliveredStamp, one)),
	}
	if one.Read {
		push.RcpMessage.T, push.RcpMessage.Read = new(c.feed.receiptTime(m.Log.Conversation, m.Read, m.ReadStamp, one)), new(true)
	}
	return encodePush(push)
}
