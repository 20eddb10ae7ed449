// Package lean is a LeanMessage client for benchmarks. It sends the same commands as the official JavaScript SDK. Like
// that SDK, it acknowledges messages once a second for each conversation, with the timestamps of the first and the last
// message.
//
// It never retries or reconnects. A failed connection counts as an error in the measurement.
package lean
