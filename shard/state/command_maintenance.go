package state

import (
	"bytes"

	"github.com/quorate/quorate/shard/document"
	"github.com/quorate/quorate/shard/kernel"
	"github.com/quorate/quorate/shard/outlet"
	"github.com/quorate/quorate/wire/bin"
)

// IsMaintenance reports whether an encoded command is one that no client request causes: it comes from
// the admin API or from a job of the storage nodes. Edge nodes may not propose these.
func IsMaintenance(encoded []byte) bool {
	in := *bin.NewReader(encoded)
	switch kernel.OpenCommand(&in) {
	case kindTrim, kindEndIdle, kindRetain, kindSessionsLost, kindSkipOffsets, kindRestore, kindErase, kindDeleteApp,
		kindImportConversation, kindImportMessages, kindImportUsers,
		kernel.KindScrub, kernel.KindDeliverOutbox, kernel.KindAckOutbox, kernel.KindSweep, kernel.KindSeal,
		document.KindSettle, outlet.KindMove, outlet.KindDecide:
		h, c, err := DecodeCommand(encoded)
		// A pass changes nothing, and reads use it to advance a shard's clock.
		return err != nil || !bytes.Equal(encoded, kernel.EncodeCommand(nil, h, kernel.Pass(kernel.CommandSlot(h, c))))
	default:
		return false
	}
}
