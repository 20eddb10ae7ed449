package peer

// The kinds of queries to a shard. The kind is the first byte of a route.Query's request, and
// node/shard_queries.go has the handler of each. Nodes of other releases rely on these numbers.
const (
	QueryNative        byte = 1 // a request of the native protocol; see package operations
	QueryUser          byte = 2 // a user's ban, sign-out, tag and profile; see package sessions
	QueryJSON          byte = 3 // see package ask
	QueryPresence      byte = 4 // see package presence
	QueryLoginAttempts byte = 5 // failed logins, which a shard's leader counts in memory; see package people
	QueryChat          byte = 6 // see package chat
	QueryUserDevices   byte = 7 // as QueryUser, and the user's devices
	QuerySearch        byte = 8 // see package search
	QueryFiles         byte = 9 // see package attachments

	QueryViewers byte = 13 // the viewers of a room; see package operations
	QueryAudit   byte = 16 // a page of the audit log; see package audit
)
