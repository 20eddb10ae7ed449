// Package outlet keeps how far a shard has told those outside of the cluster what was
// appended to its conversations: the servers of apps, the services that wake phones.
//
// Each app may have some outlets. Of each, a shard has a [Place]: everything up to it was
// told, but for what the conversations that are [Late] have had since. So one of them that
// nobody takes holds up no other, and nothing is written when a message is sent: the place
// moves on for many at a time, after they were told. What nobody took for too long becomes
// a [Letter], which waits for an operator, and its conversation goes on behind it.
//
// What always holds: a place never goes back; and who moves it says how often it was moved
// before, so that one who does not lead any more moves nothing.
//
// The rows lie under the first slot of the shard. [Inherit] makes those of its heirs.
package outlet
