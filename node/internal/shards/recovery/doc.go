// Package recovery detects corruption of a node's files, and lets the node rebuild
// its data from its peers.
//
// A node that finds corruption records it in a file and stops. At its next start it quarantines its data, which means
// that it moves the data aside. It then rejoins as if it had lost its disk. One file can hold rows of all shards, so
// the whole store is given up.
//
// Data are quarantined only after a peer has confirmed that every Raft group has a quorum without this node. They are
// never deleted.
package recovery
