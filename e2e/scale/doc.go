// Package scale runs large clusters in virtual time, with production timers and real gossip,
// and counts what their nodes send and sync. It has only tests.
package scale
