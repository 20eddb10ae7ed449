// Package forward copies messages and their files into a conversation, alone or merged into one.
//
// It only prepares content, as an upload does. The client then sends an ordinary message, so ordering, deduplication,
// hooks and word lists need no special handling.
//
// Invariants:
//
//   - The node reads the originals as the caller, so nobody forges a copy or gains access through one.
//   - All originals are read and checked before anything is written.
//   - The ids of the copies follow from the request, so any node can resume it.
//   - The outermost merged file is finished last, so an incomplete one cannot be sent.
package forward
