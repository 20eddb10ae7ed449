package state

import (
	"github.com/quorate/quorate/shard/kernel"
	"github.com/quorate/quorate/wire"
)

// The following names moved to package kernel after release 88eceed.

// Deprecated: Use the types of the same names in package [kernel].
type (
	LogEntry      = kernel.LogEntry
	Command       = kernel.Command
	Subject       = kernel.Subject
	Header        = kernel.Header
	Origin        = kernel.Origin
	Token         = kernel.Token
	Kind          = kernel.Kind
	AckOutbox     = kernel.AckOutbox
	OutboxBatch   = kernel.OutboxBatch
	DeliverOutbox = kernel.DeliverOutbox
	OutboxKind    = kernel.OutboxKind
	OutboxRef     = kernel.OutboxRef
	OutboxNote    = kernel.OutboxNote
	OutboxRow     = kernel.OutboxRow
	Record        = kernel.Record
	Refusal       = kernel.Refusal
	RefusedError  = kernel.RefusedError
	Result        = kernel.Result
	UserResult    = kernel.UserResult
	Scrub         = kernel.Scrub
	TimerKind     = kernel.TimerKind
	Timer         = kernel.Timer
	Sweep         = kernel.Sweep
)

// Deprecated: Use the constants of the same names in package [kernel].
const (
	MaxCommands   = kernel.MaxCommands
	None          = kernel.None
	NotFound      = kernel.NotFound
	NotMember     = kernel.NotMember
	Forbidden     = kernel.Forbidden
	Exists        = kernel.Exists
	Gone          = kernel.Gone
	Limit         = kernel.Limit
	TooOld        = kernel.TooOld
	Conflict      = kernel.Conflict
	Muted         = kernel.Muted
	Invalid       = kernel.Invalid
	StartOver     = kernel.StartOver
	Moved         = kernel.Moved
	Blocked       = kernel.Blocked
	Backlogged    = kernel.Backlogged
	SignedOut     = kernel.SignedOut
	NeedOwner     = kernel.NeedOwner
	Banned        = kernel.Banned
	BlockListFull = kernel.BlockListFull
	MuteListFull  = kernel.MuteListFull
	MutedForNow   = kernel.MutedForNow
	BannedUser    = kernel.BannedUser
)

// Deprecated: Use [kernel.EncodeCommand].
func EncodeCommand(b []byte, h Header, c Command) []byte { return kernel.EncodeCommand(b, h, c) }

// Deprecated: Use [kernel.CommandSlot].
func CommandSlot(h Header, c Command) wire.Slot { return kernel.CommandSlot(h, c) }

// Deprecated: Use [kernel.AppendEntry].
func AppendEntry(b []byte, stampMillis int64, commands [][]byte) []byte {
	return kernel.AppendEntry(b, stampMillis, commands)
}

// Deprecated: Use [kernel.DecodeEntry].
func DecodeEntry(b []byte) (stampMillis int64, commands [][]byte, err error) {
	return kernel.DecodeEntry(b)
}

// Deprecated: Use [kernel.RecordKey].
func RecordKey(rng wire.SlotRange) []byte { return kernel.RecordKey(rng) }

// Deprecated: Use [kernel.Bounds].
func Bounds(rng wire.SlotRange) (start, end []byte) { return kernel.Bounds(rng) }

// Deprecated: Use [kernel.AppendRecord].
func AppendRecord(b []byte, r Record) []byte { return kernel.AppendRecord(b, r) }

// Deprecated: Use [kernel.DecodeRecord].
func DecodeRecord(b []byte) (Record, error) { return kernel.DecodeRecord(b) }

// Deprecated: Use [kernel.EncodeResult].
func EncodeResult(b []byte, r Result) []byte { return kernel.EncodeResult(b, r) }

// Deprecated: Use [kernel.DecodeResult].
func DecodeResult(b []byte) (Result, error) { return kernel.DecodeResult(b) }

// Deprecated: Use c.Subject.
func SubjectOf(c Command) Subject { return c.Subject() }

// Deprecated: Use [ChatRows], [ChatListQuery], [ChatPreview] and [ChangeFeed].
type (
	Desk      = ChatRows
	DeskQuery = ChatListQuery
	Glance    = ChatPreview
	Pulse     = ChangeFeed
)

// The released names of the change feeds.
const (
	PulseCard  = FeedProfile
	PulseChats = FeedChats
	PulseEnd   = FeedEnd
)

// Desk reads a user's stored chats.
//
// Deprecated: use [Chats.List].
func (s Chats) Desk(app wire.AppID, user wire.UserID, q *DeskQuery) (Desk, error) {
	return s.List(app, user, q, nil)
}

// Glances returns previews of conversations.
//
// Deprecated: use [Chats.Previews].
func (s Chats) Glances(app wire.AppID, user wire.UserID, ids []wire.ConversationID, full bool) ([]Glance, error) {
	return s.Previews(app, user, ids, full)
}
