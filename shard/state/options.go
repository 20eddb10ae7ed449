package state

import (
	"log/slog"

	"github.com/quorate/quorate/shard/kernel"
)

// Options tune a State. The zero value is ready to use.
type Options struct {
	// Applied is told, after it can be read and on the goroutine of Apply, what
	// each entry changed that edges or sweepers want to know. It must not
	// block, nor keep the messages: see [Applied]. Default: nobody is told.
	Applied func(Applied)

	// Invalidate is told when stored messages change, before any query can see the change. It is
	// not told of new or trimmed messages. It runs inside Apply, and must neither block nor query.
	// Default: nobody is told.
	Invalidate func(Invalidation)

	// ScrubAt is handed the rows of a slot as they are right after a Scrub
	// command, on the goroutine of Apply. It must not block, and must close the
	// Scrub in time: it pins the store's files. Default: scrubs do nothing.
	ScrubAt func(*kernel.Scrub)

	// Conversations, Members and Tokens bound how many decoded rows apply keeps
	// in memory; up to twice as many are held between two rotations. Others are
	// decoded again. Default 2048, 4096 and 4096, which is some 2 MB a shard when all are in use.
	Conversations, Members, Tokens int

	// Packed and Keys answer reads without the store. The shards of a node share them. Default: none.
	Packed *kernel.PackedCache
	Keys   *kernel.KeyFilter

	// Parent is the sealed shard that this one was split from: see [kernel.Options]. Default: none.
	Parent *kernel.Core

	// BatchBytes is how much is gathered before it goes to the store, at the
	// next border of entries. Default 64 KiB.
	BatchBytes int

	// Waiting is how many rows of the outbox may wait for 256 slots. Default 100,000.
	Waiting int

	// Logger takes the state's log. Default: nothing is logged.
	Logger *slog.Logger
}

func (o Options) withDefaults() Options {
	o.Conversations = orDefault(o.Conversations, 2048)
	o.Members = orDefault(o.Members, 4096)
	if o.Logger == nil {
		o.Logger = slog.New(slog.DiscardHandler)
	}
	return o
}

func orDefault(v, usual int) int {
	if v <= 0 {
		return usual
	}
	return v
}
