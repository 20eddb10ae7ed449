package raftnet

import (
	"slices"

	"github.com/hashicorp/raft"
)

// substituteVoterID makes raft judge a candidate only by its term and its log, as section 4.1 of the Raft thesis
// requires.
//
// raft 1.8.0 rejects a candidate that is not a voter in this replica's configuration, even if that configuration is
// outdated. A replica that was offline while a voter was replaced would never vote for the new voter, and could not win
// an election itself. If a group of three then lost its leader, the other two could never elect one.
//
// raft uses the request's ID only for that check, and records the vote by address. So the ID is replaced with that of a
// known voter. A server that really was removed gains nothing: either its log lacks the removal and is too short to
// win, or it has the removal and starts no election.
func (s *server) substituteVoterID(h *raft.RPCHeader) {
	members := s.opts.Members()
	if i := slices.IndexFunc(members, func(m Member) bool { return m.Voter }); i >= 0 {
		h.ID = []byte(members[i].ID())
	}
}
