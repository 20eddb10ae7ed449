// Package export collects all data that is stored about a user, to fulfill their right of access.
//
// It finds the rows that the user's erasure would change, and converts them to records as shard/state/row_table.go
// specifies. Invariants:
//
//   - A record has only explicitly listed fields. A new field, which may be a secret or another user's data, is
//     therefore not exported until somebody adds it. Only the columns of the user's own objects are included by
//     default.
//   - An export changes nothing, and nodes keep no state between its pages. Any node can serve any page, and a failed
//     page can be requested again, even after a failover or a split.
//   - The work and memory of a page are bounded.
package export
