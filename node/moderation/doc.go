// Package moderation is about what users should not write: the word lists of apps, and messages
// that somebody has reported.
//
//   - lists.go: where word lists live, and which one is in force;
//   - filter.go: the lists on a node, as a gate that messages pass before they are stored;
//   - auto_report.go: words that are only reported, found once a message is stored;
//   - reports.go: reports, and what was decided about them;
//   - evidence.go: the files of reported messages, which are kept until the decision.
//
// What always holds:
//
//   - A message that was sent after a list was changed is filtered by the new list, at every node that
//     knows of the change.
//   - A message is reported by one user once, and by the word list once for each of its versions,
//     however often that is done.
//   - A report is decided about once, and keeps who has done it.
package moderation
