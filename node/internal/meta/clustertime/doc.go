// Package clustertime gives a node the time that the majority of its cluster agrees on, so that one
// wrong system clock changes nothing.
//
// The time advances with the monotonic clock. If the system clock jumps, the node adopts the new time only after the
// system clocks of a majority of the storage nodes agree on it. So a jump on one node has no effect, not even briefly,
// and not even if that node is partitioned.
//
// A majority can be wrong too, and a single node is its own majority. After an implausible jump, the node therefore
// serves with the new time, but [Clock.Trusted] reports it as unreliable until the jump is confirmed or undone.
package clustertime
