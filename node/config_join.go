package node

import (
	"errors"
	"fmt"
	"time"
)

// Join configures shared secrets with which nodes can join the cluster, instead of using a single-use join token. That
// suits containers, which are started without an operator.
type Join struct {
	Secret           string        `toml:"secret,omitempty" default:"none" help:"The secret with which storage nodes join through --seeds: at least 32 random characters, the same on all storage nodes. Its holder can read all data."`
	EdgeSecret       string        `toml:"edge_secret,omitempty" default:"none" help:"A different secret, which admits only edges. Storage nodes and edges need it. A cluster that is founded with it hides its operator app from the edges."`
	RemoveEdgesAfter time.Duration `toml:"remove_edges_after,omitzero" default:"never" help:"Remove any edge that has been down this long, at least 5s. Set it on all storage nodes if edges are replaced rather than restarted."`
}

const (
	minJoinSecret       = 32
	minRemoveEdgesAfter = 5 * time.Second // each edge node reports its load every second
)

// SecretOf returns the secret for a role, or "".
func (j Join) SecretOf(role string) string {
	if role == RoleEdge {
		return j.EdgeSecret
	}
	return j.Secret
}

// Validate returns all errors in this section of the configuration, for a node of the given role.
func (j Join) Validate(role string) error {
	var errs []error
	for _, s := range []struct{ key, value string }{{"join.secret", j.Secret}, {"join.edge_secret", j.EdgeSecret}} {
		if s.value != "" && len(s.value) < minJoinSecret {
			errs = append(errs, fmt.Errorf(`%s needs at least %d random characters: make them with "openssl rand -hex 24"`, s.key, minJoinSecret))
		}
	}
	if j.Secret != "" && j.Secret == j.EdgeSecret {
		errs = append(errs, errors.New("join.edge_secret must differ from join.secret, or an edge could join as a storage node"))
	}
	if j.Secret != "" && role == RoleEdge {
		errs = append(errs, errors.New("join.secret is only for storage nodes: remove it from this edge"))
	}
	if j.RemoveEdgesAfter != 0 && j.RemoveEdgesAfter < minRemoveEdgesAfter {
		errs = append(errs, fmt.Errorf("join.remove_edges_after is %v, expected %v or more", j.RemoveEdgesAfter, minRemoveEdgesAfter))
	}
	return errors.Join(errs...)
}
