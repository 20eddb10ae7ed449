package adminapi

import "github.com/quorate/quorate/cluster"

// JoinToken is the request for a join token, and the response.
type JoinToken struct {
	Seconds int64  `json:"seconds"` // how long it is valid
	Token   string `json:"token,omitempty"`
	Role    string `json:"role,omitempty"` // the role of the joining node; default: storage

	// Scope limits an edge to some apps and domains. Such an edge never gets keys.
	Scope *cluster.EdgeScope `json:"scope,omitempty"`
}
