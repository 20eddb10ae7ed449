// Package membership tracks which nodes belong to the cluster: the peer list and
// peers' addresses, the admission of new nodes ([Joins]), this node's own announcement
// and removal, and the gossip.
//
// The peer list is also kept on disk, so it is available before the meta group
// is open. A removed node learns that it was removed and nothing else, although
// its certificate is still valid.
package membership
