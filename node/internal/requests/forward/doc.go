// Package forward copies messages and their files into a conversation. It copies a single message, or bundles several
// into a "merged file", which one message then carries.
//
// It only prepares content, as an upload does. The client then sends an ordinary message, so ordering, deduplication,
// hooks and word lists need no special handling.
//
// Invariants:
//
//   - The node reads the originals as the caller, so nobody forges a copy or gains access through one.
//   - All originals are read and checked before anything is written.
//   - The ids of the copies are derived from the request, so any node can resume an interrupted request.
//   - Merged files can be nested. The outermost one is finished last, so an incomplete one cannot be sent.
package forward
