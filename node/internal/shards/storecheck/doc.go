// Package storecheck ensures that a node runs only with the store that its peers expect. Raft loses acknowledged writes
// if a node votes after losing its earlier votes or log entries.
//
// Package identity makes the decisions and defines the files. This package queries
// the peers, waits and writes:
//
//   - [Checker] verifies the store's identity at start, replaces the store after a lost disk, and stops the node if the
//     cluster expects another store.
//   - [MarkExchange] detects an old copy of the disk, such as a restored snapshot. It uses disk marks, which are
//     counters that each node sends to its peers.
//   - [AcceptLoss] continues without a quorum when the operator declares nodes lost.
//
// Until [Checker.Admit] returns, nothing that looks like data is written to the
// node's directory. Raft exchanges no frame with a peer before the handshake of
// marks with that peer.
package storecheck
