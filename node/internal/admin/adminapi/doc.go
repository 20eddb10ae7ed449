// Package adminapi defines the JSON request and response bodies of the admin
// API, which package admin serves.
//
// The JSON keys are released, and nodes of different versions exchange the
// status types with each other: add keys, but never rename or remove one.
// Package node exports these types as aliases.
package adminapi

// HeaderDone is "no" in the response of a node that has not started the request.
// The client can retry, also at another node, without running it twice.
const HeaderDone = "X-Quorate-Done"
