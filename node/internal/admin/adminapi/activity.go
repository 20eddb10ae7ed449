package adminapi

import (
	"github.com/quorate/quorate/wire"
)

// Activity is the recent rates and latencies of a cluster, or of one node.
type Activity struct {
	StepSeconds int64    `json:"step_seconds"`
	Samples     []Sample `json:"samples"` // oldest first
	// Missing are the nodes that did not answer. The samples lack their share.
	Missing []wire.NodeID `json:"missing,omitempty"`
}

// Sample describes one step of time. For several nodes it has the sums, and the highest latencies.
type Sample struct {
	Time      int64   `json:"time"` // the step's end, in Unix seconds
	Commands  Timing  `json:"commands"`
	Queries   Timing  `json:"queries"`
	Syncs     Timing  `json:"syncs"` // of the Raft logs
	Sessions  int     `json:"sessions"`
	Cores     float64 `json:"cpu_cores"`
	RSS       uint64  `json:"rss_bytes"`
	PeerBytes float64 `json:"peer_bytes_per_second"`
}

// Timing says how often something happened, and how long it took.
type Timing struct {
	PerSecond float64 `json:"per_second"`
	P50       float64 `json:"p50_ms"`
	P99       float64 `json:"p99_ms"`
}

// AppUsage is what an app uses of its quotas.
type AppUsage struct {
	Sessions int `json:"sessions"`
	// StorageBytes is measured only while the app has a storage quota.
	StorageBytes *int64 `json:"storage_bytes,omitempty"`
	// Missing are the nodes whose sessions were not counted.
	Missing []wire.NodeID `json:"missing,omitempty"`
}
