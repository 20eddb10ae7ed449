// Package storecheck makes sure that a node runs only with the data that its peers
// count on. Raft loses acknowledged writes if a node votes after it has forgotten
// what it promised.
//
// Package identity makes the decisions and defines the files. This package queries
// the peers, waits and writes:
//
//   - [Checker] verifies the store's identity at start, replaces the store after a
//     lost disk, and stops the node if the cluster counts on another store.
//   - [MarkExchange] detects an old copy of the disk, such as a restored snapshot.
//   - [AcceptLoss] continues without a quorum when the operator gives up lost nodes.
//
// Until [Checker.Admit] returns, nothing that looks like data is written to the
// node's directory. Raft exchanges no frame with a peer before the handshake of
// marks with that peer.
package storecheck
