// Package retention applies the settings with which an app limits how long data is kept: the
// retention of messages, and the expiry of idle conversations.
//
// A shorter limit takes effect after a grace period, and nothing is deleted while the time is in doubt.
//
// Each node works on the shards that it leads. The jobs store no progress: what is left when a node
// stops is found by the next scan, on this node or another. Expired messages are deleted by the
// shard's timers, not here.
package retention
