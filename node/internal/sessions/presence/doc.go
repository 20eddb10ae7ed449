// Package presence tracks which users are online, and cleans up after lost sessions.
//
// Presence is soft state. Each node follows the user log of each of its sessions, so the leader of a user's shard knows
// which nodes the user is connected to. State that outlives a connection (a login tag, a will, a visit to a chat room)
// is stored in the shard. It is removed when the session is reported lost, either by its node or by the leader once
// that node's lease has expired.
//
// A [Client] sends queries and reports from any node. A [Tracker] runs on the leader.
package presence
