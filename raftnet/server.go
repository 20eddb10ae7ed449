package raftnet

import (
	"fmt"
	"strconv"
	"strings"

	"github.com/hashicorp/raft"

	"github.com/quorate/quorate/wire"
)

// Server is a raft server: a node with one of its stores. A node that lost its
// disk comes back as another server, so that nothing which the lost one had voted
// or acknowledged is expected of it.
type Server struct {
	Node       wire.NodeID
	Generation uint32 // of the store; 1 is the node's first
}

// generationMark stands between a node's id and a generation above 1. No id has
// a control character.
const generationMark = "\x1f"

// name is the server's id and its address: the node's id alone for its first
// store, as it was before there were others.
func (s Server) name() string {
	if s.Generation <= 1 {
		return string(s.Node)
	}
	return string(s.Node) + generationMark + strconv.FormatUint(uint64(s.Generation), 10)
}

// Raft returns the server as it stands in a configuration.
func (s Server) Raft(suffrage raft.ServerSuffrage) raft.Server {
	return raft.Server{Suffrage: suffrage, ID: raft.ServerID(s.name()), Address: raft.ServerAddress(s.name())}
}

// ID returns the server's id.
func (s Server) ID() raft.ServerID { return raft.ServerID(s.name()) }

// ServerOf reads the id or the address of a server.
func ServerOf[T ~string](name T) Server {
	node, number, marked := strings.Cut(string(name), generationMark)
	if !marked {
		return Server{Node: wire.NodeID(node), Generation: 1}
	}
	generation, err := strconv.ParseUint(number, 10, 32)
	if err != nil {
		generation = 0 // no server has it
	}
	return Server{Node: wire.NodeID(node), Generation: uint32(generation)}
}

// Member is a server with its part in a group.
type Member struct {
	Server

	Voter bool
}

// Members returns a group's members as a replica has them now, which may not be
// committed yet.
func Members(r *raft.Raft) ([]Member, error) {
	future := r.GetConfiguration()
	if err := future.Error(); err != nil {
		return nil, fmt.Errorf("get the group's configuration: %w", err)
	}
	return MembersOf(future.Configuration()), nil
}

// MembersOf returns the members in a configuration.
func MembersOf(c raft.Configuration) (all []Member) {
	for _, s := range c.Servers {
		all = append(all, Member{ServerOf(s.ID), s.Suffrage == raft.Voter})
	}
	return all
}

// Founding returns the configuration of a group that begins with these voters, as raft writes it.
func Founding(voters []Server) []byte {
	var c raft.Configuration
	for _, s := range voters {
		c.Servers = append(c.Servers, s.Raft(raft.Voter))
	}
	return raft.EncodeConfiguration(c)
}
