package state

import "bytes"

// IsAuditEntry reports whether a row holds an entry of the audit log, which [ReadAuditEntry] decodes.
func IsAuditEntry(key []byte) bool {
	if len(key) != len(firstAuditKey) {
		return false
	}
	return bytes.Compare(key, firstAuditKey) >= 0 && bytes.Compare(key, auditHeadKey(auditClasses)) < 0
}

var firstAuditKey = auditKey(0, AuditID{}) //nolint:gochecknoglobals // a constant, compared with every row of a backup
