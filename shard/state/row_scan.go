package state

import (
	"bytes"

	"github.com/quorate/quorate/shard/kernel"
)

// scanAfter scans the rows whose keys have a prefix. For each row, it calls f with the part of the key after the
// prefix, and with the value. The scan starts after the key that consists of prefix and afterName, or at the first row
// if afterName is empty.
func scanAfter[S ~string](r kernel.Reader, prefix []byte, afterName S, f func(rest S, value []byte) bool) {
	lo := prefix
	if afterName != "" {
		lo = append(append(bytes.Clone(prefix), afterName...), 0)
	}
	r.Scan(lo, kernel.PrefixEnd(prefix), func(key, value []byte) bool { return f(S(key[len(prefix):]), value) })
}

// countRows counts the rows with a prefix, up to a limit.
func countRows(r kernel.Reader, prefix []byte, limit int) (n int) {
	r.Scan(prefix, kernel.PrefixEnd(prefix), func(_, _ []byte) bool {
		n++
		return n < limit
	})
	return n
}

// deleteAll removes the rows whose keys have a prefix. If there are no such rows, it writes nothing. That matters
// because replicas compare their writes, and a replica on an older release might not have this kind of row. By writing
// nothing, this replica stays equal to that one.
func deleteAll(t *txn, prefix []byte) { deleteBetween(t, prefix, kernel.PrefixEnd(prefix)) }

// marker is the value of a row whose key holds all of its data.
func marker() []byte { return []byte{1} }
