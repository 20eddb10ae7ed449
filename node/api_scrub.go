package node

import "github.com/quorate/quorate/node/internal/shards/scrub"

type (
	// ScrubReport is the result of a scrub, which reads all data back from the disks and compares the replicas.
	ScrubReport = scrub.Report
	// ScrubRange is one part of a [ScrubReport]: a range of a shard's slots (hash buckets), with each node's result.
	ScrubRange = scrub.Range
)
