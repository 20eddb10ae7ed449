// Package leancloud takes everything out of an app that LeanCloud's documented
// REST API gives, and puts it into a directory of plain files. It does the same
// with an app of a Quorate cluster, as far as that serves the same calls.
//
// A directory has parts, and most are one file of JSON lines. survey.go finds out at the start
// what the server gives. classes.go fills a part from a class, messages.go from the history, and
// lists.go with the answers to questions about the objects that are there already. exports.go
// gets LeanCloud's own exports. folder.go keeps all on the disk, and quota.go counts the requests.
// refresh.go decides what a continued run reads again, and follow.go does that for a live app.
// checkpoint.go records each fetch in the history, and assessment.go judges what it has lost.
//
// What always holds:
//
//   - The manifest counts lines only after they are synced, and what stands behind the
//     counted ones is cut off when a part is opened. So the process may end anywhere,
//     and nothing is there twice or missing when it is started again.
//   - A part is complete only if nothing is known to be missing, and the app does not look emptied.
//   - No line of an earlier fetch ever disappears from the directory. AsOf restores each fetch.
//   - A moment or a snapshot never claims a later time than the first read that it rests on.
//   - Objects stay as the server gave them, to the last digit; only white space
//     between their parts goes, so that each is one line. A file without a URL gets one.
//   - Files are readable by their owner alone, and the master key goes to the API
//     server alone: never into a file, a log, or along with a redirection.
//
// docs/leancloud/export.md describes the directory.
package leancloud
