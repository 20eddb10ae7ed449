// Package join lets new nodes join the cluster with a join token or a join secret.
//
// A token admits one node, and expires. The meta group stores only the hash of
// its secret. A request without a valid token or secret writes nothing to the Raft log.
package join
