// Package clients runs one suite of scenarios against the clients of all languages, over TLS, in
// one cluster of real processes whose nodes are killed in turn. The simulator's checkers judge
// what the clients saw. README.md describes the drivers' protocol.
//
// The tests have the build tag e2e. "make clients" builds what they need and runs them.
package clients
