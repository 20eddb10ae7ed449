package state

import (
	"log/slog"

	"github.com/quorate/quorate/shard/kernel"
)

// Options tune a State. The zero value is ready to use.
type Options struct {
	// Applied is called for each Raft entry. Its argument lists the changes that must be pushed to clients or that
	// background jobs act on. The callback runs on the goroutine of Apply, after the changes have become readable. It
	// must not block, and it must not retain the messages: see [Applied]. Default: none.
	Applied func(Applied)

	// Invalidate is called when stored messages change, before any query can see the change. It is not called for new
	// or trimmed messages. It runs inside Apply, and must neither block nor query. Default: none.
	Invalidate func(Invalidation)

	// ScrubAt is called with a snapshot of a slot's rows right after a Scrub command, which starts a comparison of the
	// replicas. The callback runs on the goroutine of Apply, and must not block. It must close the snapshot soon,
	// because an open snapshot keeps the store from deleting old files. Default: scrubs do nothing.
	ScrubAt func(*kernel.Scrub)

	// Conversations, Members and Tokens limit how many decoded rows Apply caches. Tokens is for the stored responses of
	// idempotency keys. Each cache has two generations, so it can hold twice its limit. Evicted rows are decoded again.
	// The defaults are 2048, 4096 and 4096, which take about 2 MB per shard when full.
	Conversations, Members, Tokens int

	// Packed caches encoded rows, and Keys detects keys that do not exist. Both serve reads without accessing the
	// store. All shards of a node share the same Packed and Keys. Default: none.
	Packed *kernel.PackedCache
	Keys   *kernel.KeyFilter

	// Parent is the shard, now read-only, that this one was split from: see [kernel.Options]. Default: none.
	Parent *kernel.Core

	// BatchBytes is the batch size at which buffered writes are committed to the store, at the next boundary between
	// Raft entries. Default 64 KiB.
	BatchBytes int

	// Waiting limits the outbox, which holds changes until they are delivered to other slots. Waiting is the maximum
	// number of undelivered rows for each block of 256 target slots. Default 100,000.
	Waiting int

	// Logger receives the state's log messages. Default: nothing is logged.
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

func orDefault(v, fallback int) int {
	if v <= 0 {
		return fallback
	}
	return v
}
