// Package histogram counts durations in buckets, so that percentiles of many millions of them can be computed.
//
// Any number of goroutines may record into a [Histogram] at once, at the cost of one atomic addition. [Counts] is a
// snapshot of it. Snapshots can be added, subtracted and encoded as JSON. So a benchmark can fetch each node's counts
// before and after a run, and combine them.
//
// The buckets cover durations from a nanosecond to 18 minutes. A bucket's width is at most 1/64 of the durations in it.
// So a reported percentile is at most 1.6 % above the true value, and never below it.
package histogram
