package adminapi

import (
	"fmt"
)

// The roles of a node.
const (
	RoleStorage = "storage"
	RoleEdge    = "edge"
)

// CheckRole returns an error for an unknown role. The empty one is RoleStorage.
func CheckRole(role string) error {
	if role != "" && role != RoleStorage && role != RoleEdge {
		return fmt.Errorf("role is %q, expected %s or %s", role, RoleStorage, RoleEdge)
	}
	return nil
}
