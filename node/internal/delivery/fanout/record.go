package fanout

import (
	"github.com/quorate/quorate/shard/kernel"
	"github.com/quorate/quorate/shard/state"
	"github.com/quorate/quorate/wire"
	"github.com/quorate/quorate/wire/bin"
)

// frameVersion is the first byte of a frame, which carries records between nodes:
//
//	| version (1 byte) | record ... |
const frameVersion = 1

// record is an update of one member's chat list, on its way to the leader of that member's slot. It is encoded as:
//
//	| app | user | conversation | peer | revision | forwarded (1 byte) | update |
type record struct {
	state.ChatRef
	revision  uint64
	forwarded bool   // a node that did not lead the slot has forwarded it
	update    []byte // an encoded [state.ChatUpdate]; empty in the response of [Service.ServeRecovery]
}

func (r *record) slot() wire.Slot { return wire.SlotOf(r.App, string(r.User)) }

// appendTo adds the record to a frame, which may be empty.
func (r *record) appendTo(b []byte) []byte {
	if len(b) == 0 {
		b = append(b, frameVersion)
	}
	b = bin.AppendString(bin.AppendString(b, r.App), r.User)
	b = bin.AppendString(bin.AppendString(b, r.Conversation), r.Peer)
	return bin.AppendString(bin.AppendBool(bin.AppendUvarint(b, r.revision), r.forwarded), r.update)
}

// decodeFrame returns records whose updates point into the frame.
func decodeFrame(frame []byte) (records []record, _ error) {
	if len(frame) == 0 {
		return nil, nil
	}
	in := bin.NewReader(frame)
	for kernel.CheckVersion(in, frameVersion); in.Len() > 0 && in.Err() == nil; {
		ref := state.ChatRef{
			App: kernel.ReadID[wire.AppID](in), User: kernel.ReadID[wire.UserID](in),
			Conversation: kernel.ReadID[wire.ConversationID](in), Peer: kernel.ReadID[wire.UserID](in),
		}
		records = append(records, record{ChatRef: ref, revision: in.Uvarint(), forwarded: in.Bool(), update: in.Bytes()})
	}
	if err := in.Close(); err != nil {
		return nil, wire.Errorf(wire.CodeInvalid, "", "decode chat updates: %v", err)
	}
	return records, nil
}
