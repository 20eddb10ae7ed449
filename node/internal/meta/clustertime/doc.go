// Package clustertime gives a node the time that the majority of its cluster agrees on, so that one
// wrong system clock changes nothing.
//
// The time advances with the monotonic clock. It follows a jump of the system clock only after the system clocks of a
// majority of the storage nodes agree on the new time. So a jump on one node has no effect, not even briefly, and not
// even if that node is partitioned.
//
// A majority can be wrong too, and a single node is its own majority. The node then serves with the
// new time, but [Clock.Trusted] is false until an implausible jump is confirmed or undone.
package clustertime
