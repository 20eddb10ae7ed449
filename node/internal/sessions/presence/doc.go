// Package presence knows which users are online, and cleans up after sessions
// that were lost.
//
// Presence is soft state. Each node follows the user log of each of its sessions,
// so the leader of a user's shard knows which nodes the user is connected to.
// What outlives a connection (a login tag, a will, a visit to a chat room) is in
// the shard's state. It ends when the session is reported lost: by its node, or
// by the leader once that node's lease has expired.
//
// A [Client] queries and reports, on any node. A [Tracker] does the leader's part.
package presence
