// Package export collects all that is stored about a user, for their right of access.
//
// It finds the rows that the user's erasure would change, and describes them as shard/state/row_table.go says.
// What always holds:
//
//   - A record has only the fields that its function names. So a new field, which may be a secret or another
//     user's data, stays out until somebody adds it. Only the columns of the user's own objects pass by default.
//   - An export changes nothing, and nodes keep nothing between its pages. Any node serves any page, and a page
//     that has failed can be requested again, also after a failover or a split.
//   - The work and memory of a page are bounded.
package export
