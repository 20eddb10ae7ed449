// Package limits enforces an app's limits against abuse for all protocols: rate limits for each
// user, and quotas of storage and sessions for the app.
//
// Invariants:
//
//   - A node decides from its in-memory counts. No request waits for another node or for a disk.
//   - Nodes report their counts to each other. A lost report makes a limit looser, never stricter.
//   - An app without these settings costs one map lookup for each request, and no background work.
package limits
