// Package clients runs one suite of scenarios against the Go, TypeScript and Kotlin clients, in
// one cluster of real processes whose nodes are killed in turn. The simulator's checkers judge
// what the clients saw.
//
// Each language has a driver, which turns a command into calls of its client's public API. The
// TypeScript and Kotlin drivers are processes that read and write lines of JSON. Drivers neither
// retry nor assert: the first is the clients' job, and the second the scenarios'.
//
// The tests have the build tag e2e. "make clients" builds what they need and runs them.
package clients
