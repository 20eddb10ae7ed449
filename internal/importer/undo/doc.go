// Package undo stores what imports have deleted or overwritten in objects, and the list of those imports.
//
// All of it is objects of classes that no client can reach. So replication, splits, backups and the
// deletion of an app need no code for it.
//
// What always holds:
//
//   - A [Record] is stored before its change. A crash can leave one whose change never happened, so
//     whoever undoes it compares it with the object first.
//   - A record has the columns that say whose data it is, so that an erasure finds it.
//   - Everything is deleted a [Period] after it was last written.
package undo
