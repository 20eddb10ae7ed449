// Package certs manages a node's TLS certificates. It loads them, reloads them
// when their files change, warns before they expire, and renews them if the
// node has the key of the cluster's CA.
//
// Files that cannot be used never replace certificates that are in use. A reload
// affects only connections that are made after it.
package certs
