package adminapi

// JoinToken is the request for a join token, and the response.
type JoinToken struct {
	Seconds int64  `json:"seconds"` // how long it is valid
	Token   string `json:"token,omitempty"`
	Role    string `json:"role,omitempty"` // of the node that it admits; default: storage
}
