// Package merge combines imported rows with the objects that are stored. It is a three-way merge:
// each object keeps digests of the values that were last imported, its base, which show for each
// column whether the source has changed it, the app has changed it here, or both.
//
// Several sources may describe one object, each from its own time and with its own gaps.
//
// What always holds:
//
//   - The result does not depend on the order of the rows, and importing a row twice changes nothing.
//   - Ordinary columns come from the rows with the latest updatedAt. Such rows complete each other.
//     Where they disagree, the one that was fetched later wins, or else a fixed rule chooses.
//   - An optional column is one that some sources never carry, such as the ACL. It comes from the
//     latest row that has it, and a row without it never removes it.
//   - A value that was changed here stays. If the source has changed it too, that is a conflict, which
//     is reported until the value is changed again. Of an ACL, only what both sides grant stays.
//   - An object that was deleted here is not created again.
//   - What an undo has restored is not deleted again, nor overwritten by the value that was undone.
package merge
