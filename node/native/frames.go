package native

import (
	"github.com/quorate/quorate/internal/protocol"
	"github.com/quorate/quorate/node/tail"
	"github.com/quorate/quorate/shard/state"
	"github.com/quorate/quorate/wire/pb"
)

// EncodeBatch encodes the frame that delivers a batch of a log's entries.
func EncodeBatch(b *tail.Batch) ([]byte, error) { return protocol.EncodeBatch(b) }

// EncodeCursor encodes the frame that reports a member's cursors.
func EncodeCursor(c tail.Cursor) ([]byte, error) { return protocol.EncodeCursor(c) }

// EncodeEvents encodes a frame of events.
func EncodeEvents(e *pb.Events) ([]byte, error) { return protocol.EncodeEvents(e) }

// EncodeTally encodes the frame that reports to a sender how many members have read a message.
func EncodeTally(t state.Tally) ([]byte, error) { return protocol.EncodeReceipt(t) }

// EncodeTransient encodes the frame of a transient message.
func EncodeTransient(t *tail.Transient) ([]byte, error) { return protocol.EncodeTransient(t) }

// Entry converts an entry of a conversation's or a user's log.
func Entry(e *state.Entry) *pb.LogEntry { return protocol.Entry(e) }

// LogRef names a log for a client.
func LogRef(log state.LogKey) *pb.LogRef { return protocol.LogRef(log) }

// Message converts a message for a client.
func Message(m *state.Message) *pb.Message { return protocol.Message(m) }

// Properties converts properties for a client.
func Properties(all []state.Property) map[string][]byte { return protocol.Properties(all) }
