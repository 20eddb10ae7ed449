package node

import (
	"github.com/quorate/quorate/node/internal/admin/adminapi"
)

// The JSON of the admin API's operator keys and audit log.
type (
	// OperatorKey describes a named operator key.
	OperatorKey = adminapi.OperatorKey
	// OperatorKeys lists operator keys.
	OperatorKeys = adminapi.OperatorKeys
	// NewOperatorKey requests an operator key.
	NewOperatorKey = adminapi.NewOperatorKey
	// AuditEntry is an entry of the audit log.
	AuditEntry = adminapi.AuditEntry
	// AuditPage is a page of the audit log.
	AuditPage = adminapi.AuditPage
)
