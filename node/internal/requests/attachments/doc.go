// Package attachments uploads and serves the files of messages.
//
// A file is a row of its conversation (state.File) and some blobs in the file store: its parts,
// and the thumbnails of an image. Parts are never joined, so a node keeps nothing between two
// requests, and any node can continue an upload.
//
// Invariants:
//
//   - A blob is stored before a row names it, and is never overwritten.
//   - Every request reads the row from the shard, as the user for whom its link was made.
//   - A row is deleted only after its blobs are deleted from the bucket. On the nodes' disks, garbage collection
//     removes the blobs that no row names.
//   - The memory of a transfer does not depend on the size of the file.
package attachments
