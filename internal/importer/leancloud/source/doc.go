// Package source reads an app's data in the forms in which people have it: the directory that
// leancloud fetch writes, LeanCloud's data and schema exports, its BSON backups, saved REST
// responses, CSV, Waline's export (waline.go), and uploads that were saved by key (keys.go).
//
// [OpenAll] lists the files of all sources (walk.go, archive.go, scan.go), merges their schemas
// (schema.go), and only then decides what each file holds (resolve.go, names.go, survey.go). So
// the order of files and sources does not matter. [File.Lines] reads a file (lines.go,
// objects.go, csv.go, bson.go) and returns its rows in the form of LeanCloud's REST API (row.go).
//
// What always holds:
//
//   - Sources are only read. Nothing is written to disk but a temporary copy of a zip archive
//     that is inside another archive.
//   - Memory does not grow with the size of a file, only with the number of files and rows of _File.
//   - Every file is read, or listed with the reason why it is not.
//   - A value is read as it was meant, or its row has an error or a warning.
//   - What cannot be read keeps nothing else from being read.
package source
