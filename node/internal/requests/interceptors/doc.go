// Package interceptors builds each app's interceptors from its settings. An interceptor inspects a message or another
// action before it is stored: the word filter, the LeanEngine hooks and the before-webhook. This package also holds
// each app's hook engine and class hooks. Package gate runs a chain of interceptors.
//
// What always holds:
//
//   - A lookup reflects the node's current table, or a newer one.
//   - An app's chain is rebuilt only when its settings or keys change.
//   - While the table is unchanged, a lookup takes no lock and does not allocate. Every send does one.
package interceptors
