// Package search finds messages, friends, groups and members by parts of their text.
//
// A [Client] runs on the caller's node. It sends a [ShardQuery] to the shards' leaders, and merges their results.
//
// Each block of 32 messages has a Bloom filter, and a search reads only the blocks that may match. All
// replicas store the filters, so they outlast a restart, a failover, a move and a restore. A stored
// filter is deleted when one of its messages changes or expires. The cached filter of expired messages
// stays until it is evicted, but finds nothing.
//
// Some blocks are read for every query:
//
//   - The block in which the user's history begins.
//   - Blocks with a targeted message that the user may read.
//   - Blocks without a stored filter, such as the last one of each conversation. These are read once after each restart
//     or change of leader.
//
// What always holds:
//
//   - The stored rows are authoritative. Each result is read from the state, passes the access rules of history, and
//     matches in its current form. The [Index] only says which blocks of messages need not be read.
//   - Leaders build the filters of full blocks, and store them through the Raft log. So apply never folds text, which
//     matters because Unicode tables differ between builds. A search builds missing filters in memory.
//   - All searches compare the same folded form of a text. A stored filter names its format, so a release may change
//     that form.
//   - The [WorkingSet] only warms the caches of followers, and of a replica that starts.
//   - A request does bounded work. If it stops early, its cursor says where, and nothing is skipped.
package search
