// Package acme obtains public certificates from an ACME CA (RFC 8555), and serves them.
//
// The account, the certificates, the open challenges and the backoff are all in the meta group's
// table. So every node can answer a challenge, and a new leader continues where the last one stopped.
// An attempt is recorded before the CA is contacted, so crashes cannot exhaust the CA's rate limits.
// A failed order never takes a certificate away.
package acme
