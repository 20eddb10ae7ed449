package shard

import "time"

const (
	// backgroundDelay is how long a background command waits to share a Raft entry with other commands. After that, it
	// is proposed on its own.
	backgroundDelay = 100 * time.Millisecond

	// Queue keys with this prefix mark background commands. A command that is forwarded to another node carries its
	// queue key, so all releases must use the same prefix. A node whose release predates the prefix proposes the
	// command at once.
	backgroundPrefix  = 0xb6c0_17d3_5e9a_0000
	backgroundJobMask = 0xffff // masks the bits of a key that hold the hash of the job's name
)

// BackgroundKey returns the queue key that a job passes to [Replica.Submit] for commands that no user waits for. Such a
// background command is added to the shard's next Raft entry, and keeps its position among the other commands. If only
// background commands are waiting, they are proposed after 100 ms, or as soon as they fill an entry.
//
// Examples of background commands are:
//
//   - cleanups;
//   - acknowledgements of changes that were sent between shards (the outbox);
//   - non-urgent updates of read and delivery cursors;
//   - updates of the cursor of a webhook that has caught up.
//
// Background commands do not count toward the node's congestion detection or the latency metric, but they do count
// toward the queue's limits. Delaying them has two costs. First, a webhook's stored cursor lags by up to 100 ms more,
// so a failover might repeat the delivery of that many more events. Second, on an idle shard, the next event or timer
// might be 100 ms late.
func BackgroundKey(job string) uint64 { return backgroundPrefix | KeyOf("", job)&backgroundJobMask }

// IsBackground reports whether a key is from [BackgroundKey].
func IsBackground(key uint64) bool { return key&^backgroundJobMask == backgroundPrefix }
