package state

import (
	"github.com/quorate/quorate/shard/document"
	"github.com/quorate/quorate/shard/kernel"
	"github.com/quorate/quorate/shard/outlet"
	"github.com/quorate/quorate/wire/bin"
)

// reserveKinds are the commands that a shard still accepts when its disks are full.
//
//nolint:gochecknoglobals // a lookup table
var reserveKinds = map[kernel.Kind]bool{
	// Deletions, which are a way out of a full disk.
	kindDestroyConversation: true, kindDeleteMessage: true, kindRecallMessage: true, kindHide: true, kindClear: true, kindDropFile: true,
	kindTrim: true, kindRetain: true, kindEndIdle: true, kindErase: true, kindDeleteApp: true, document.KindDelete: true, document.KindRenounce: true,

	// What it takes to sign in and read. A sign-out revokes the token that the device's sign-in has recorded.
	kindSignInDevice: true, kindLogin: true, kindLogout: true, kindSetWill: true, kindSessionsLost: true,
	kindEnterRoom: true, kindLeaveRoom: true, kindOpenChats: true, kindEnlist: true,

	// While users can read, it must be possible to stop them.
	kindRemoveMembers: true, kindKick: true, kindBanUser: true, kindSignOutDevice: true,

	// These finish work that has been accepted.
	kernel.KindSweep: true, kernel.KindDeliverOutbox: true, kernel.KindAckOutbox: true, kernel.KindSeal: true,
	document.KindSettle: true, outlet.KindMove: true, outlet.KindDecide: true,
}

// MayUseReserve reports whether an encoded command is accepted on a full disk.
func MayUseReserve(command []byte) bool {
	return reserveKinds[kernel.OpenCommand(bin.NewReader(command))]
}
