package state

import (
	"slices"

	"github.com/quorate/quorate/shard/kernel"
)

const (
	auditScanRows  = 5000      // the most rows that one page scans in each class (a category of entries, with its own key range)
	auditPageBytes = 128 << 10 // the most bytes that the Target fields of one page may have
)

// AuditRange selects a page of the audit log.
type AuditRange struct {
	Since  int64   // Unix milliseconds, included
	Before AuditID // not included
	Limit  int
}

// AuditPage has entries of the audit log, newest first. More pages can follow even if this page is short or empty.
type AuditPage struct {
	Entries []AuditEntry
	Next    AuditID // the next page's Before; zero at the end
}

// ReadAudit returns a page of the entries in a range for which match returns true.
func ReadAudit(r kernel.Reader, rng AuditRange, match func(*AuditEntry) bool) (page AuditPage) {
	for class := range auditClasses {
		from := AuditID{Time: max(rng.Since, readAuditHead(r, class).oldest)}
		if from.Compare(rng.Before) >= 0 {
			continue
		}
		rows, found := 0, 0
		r.ScanBack(auditKey(class, from), auditKey(class, rng.Before), func(_, value []byte) bool {
			e := decodeAuditEntry(r, value)
			if match(&e) {
				page.Entries = append(page.Entries, e)
				found++
			}
			rows++
			more := rows < auditScanRows && found <= rng.Limit
			if !more && e.ID.Compare(page.Next) > 0 {
				page.Next = e.ID
			}
			return more
		})
	}
	// Drop the entries older than Next: at least one class was not scanned that far.
	page.Entries = slices.DeleteFunc(page.Entries, func(e AuditEntry) bool { return e.ID.Compare(page.Next) < 0 })
	slices.SortFunc(page.Entries, func(a, b AuditEntry) int { return b.ID.Compare(a.ID) })
	size := 0
	for i := range page.Entries {
		if size += len(page.Entries[i].Target); i > 0 && (i >= rng.Limit || size > auditPageBytes) {
			return AuditPage{Entries: page.Entries[:i], Next: page.Entries[i-1].ID}
		}
	}
	return page
}
