// Package load generates the simulator's client workloads. Users have one or more devices. Each device is a goroutine
// that drives the real client library with seeded random operations, and records them in a history. Further workloads
// cover objects, files, groups, chat lists, friends, presence, kicked devices and other features.
//
// The package reaches nodes only through [World]. Its guarantees are:
//
//   - Clients keep running whatever fails. Every call has a timeout, in virtual time under the simulator, and is
//     recorded as OK, Refused or Unknown.
//   - A send with an unknown outcome may be retried with the same idempotency key, possibly on another node, until it
//     gets a response or reaches the retry limit. The chat workload leaves retries to the client library, or resends
//     with the same client ID.
//   - The number of operations is bounded, and every goroutine ends with the context or with Crew.Close.
//   - Choices depend only on the seed and on the responses.
package load
