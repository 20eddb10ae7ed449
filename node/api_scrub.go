package node

import "github.com/quorate/quorate/node/internal/shards/scrub"

type (
	// ScrubReport is the result of a scrub of all slots.
	ScrubReport = scrub.Report
	// ScrubRange is a range of slots of one shard, with each node's result.
	ScrubRange = scrub.Range
)
