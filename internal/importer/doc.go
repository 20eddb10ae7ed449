// Package importer is the client side of data import. It sends the files that "leancloud fetch"
// has written, or that LeanCloud's console has exported, to an app of a Quorate cluster. Package
// source reads the files, and package internal/importer/loader stores their contents on a node.
//
// inventory.go lists the files, bring.go goes through the parts, sender.go and schemas.go send
// them to a node in batches, and report.go records the results. ledger.go compares the sources with
// what earlier imports have stored, and deletions.go removes the difference if guard.go allows it.
//
// What always holds:
//
//   - The report accounts for all input: imported, skipped with a reason, or not yet imported.
//   - The lines of one conversation are sent in order, each batch after the previous one has
//     been answered.
//   - Only the latest fetch of a class or list deletes from it, and only if its file is complete and intact.
//   - Memory use grows by about 50 bytes for each object, conversation and member, and not with messages.
package importer
