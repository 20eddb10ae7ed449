package shard

import "time"

const (
	// backgroundDelay is how long a background command waits for an entry before it starts a round.
	backgroundDelay = 100 * time.Millisecond

	// Queue keys with this prefix mark background commands. Forwarded commands carry their key, so
	// the prefix must not change. A node that does not know it proposes them at once.
	backgroundPrefix = 0xb6c0_17d3_5e9a_0000
	backgroundJobs   = 0xffff
)

// BackgroundKey returns the key for [Replica.Submit] of a job's commands that no user waits for.
// Such a command joins the shard's next entry. It starts a Raft round only after 100 ms, or when
// the waiting commands fill an entry. It keeps its position among the other commands.
//
// Background commands include outbox acknowledgements, cleanups, lazy read and delivery cursors, and the cursor of a
// webhook that has caught up. They do not count toward overload or the latency metric. In exchange, a failover may
// repeat another 100 ms of events, and on an idle shard the next event or timer may be 100 ms late.
func BackgroundKey(job string) uint64 { return backgroundPrefix | KeyOf("", job)&backgroundJobs }

// IsBackground reports whether a key is from [BackgroundKey].
func IsBackground(key uint64) bool { return key&^backgroundJobs == backgroundPrefix }
