package cluster

import (
	"cmp"
	"slices"

	"github.com/quorate/quorate/mutant"
	"github.com/quorate/quorate/wire"
)

// maxLogBytes is about how large a replica's Raft log grows before it is truncated.
const maxLogBytes = 128 << 20

// footprint estimates the disk space of one replica: its rows, its Raft log and its uploaded files.
func (a *arrangement) footprint(s *Shard) uint64 {
	view := a.Shards[s.ID]
	return view.Bytes + min(view.Bytes, maxLogBytes) + view.FileBytes
}

// fits reports whether a node can take a replica, beside those on their way to it, without becoming full.
func (a *arrangement) fits(s *Shard, id wire.NodeID) bool {
	return a.takes(id) && a.Nodes[id].Disk.fits(a.incoming[id]+a.footprint(s))
}

// fitsEasily is like fits, but the node's disk must not come close to filling.
func (a *arrangement) fitsEasily(s *Shard, id wire.NodeID) bool {
	if mutant.On(mutant.MoveWithoutRoom) {
		return a.fits(s, id)
	}
	return a.takes(id) && a.Nodes[id].Disk.fitsEasily(a.incoming[id]+a.footprint(s))
}

// fitsTightly is like fitsEasily with half the margin. The disk may then be filling, which is better than a full one.
func (a *arrangement) fitsTightly(s *Shard, id wire.NodeID) bool {
	disk := a.Nodes[id].Disk
	return a.takes(id) && disk.fits(a.incoming[id]+a.footprint(s)+disk.Margin())
}

func (a *arrangement) full(id wire.NodeID) bool { return a.Nodes[id].Full }

func (a *arrangement) filling(id wire.NodeID) bool { return a.full(id) || a.Nodes[id].Disk.Filling() }

// copiesFiles reports whether a node lacks uploaded files, and has the room to get them.
func (a *arrangement) copiesFiles(id wire.NodeID) bool {
	return a.Nodes[id].LacksFiles && !a.filling(id)
}

// onlyFileHolder returns the one of several voters that has all uploaded files while the others lack some, or "".
// It must keep its replica: a node deletes the files of a shard that has left, whoever else has them.
func (a *arrangement) onlyFileHolder(voters []wire.NodeID) wire.NodeID {
	holders := those(voters, func(id wire.NodeID) bool { return !a.Nodes[id].LacksFiles })
	if len(holders) != 1 || len(voters) == 1 {
		return ""
	}
	return holders[0]
}

// evacuate begins moves off disks that are full or filling, the largest shards first.
func (a *arrangement) evacuate() (commands []Command) {
	largestFirst := func(x, y *Shard) int { return cmp.Compare(a.footprint(y), a.footprint(x)) }
	for _, s := range slices.SortedStableFunc(a.shards(), largestFirst) {
		if target := a.roomier(s); target != nil && a.mayMove(s, target) {
			commands = append(commands, a.move(s, target))
		}
	}
	return commands
}

// roomier returns the shard's voters with one that is short of space replaced, or nil.
func (a *arrangement) roomier(s *Shard) []wire.NodeID {
	p, view := &s.Placement, a.Shards[s.ID]
	if view.Leader == "" || p.moves() || Reshaping(a.Table).Ends(s.ID) || slices.ContainsFunc(p.Voters, a.copiesFiles) {
		return nil
	}
	// A full disk costs the shard a replica, so neither zones nor an operator's choice hold it there.
	if full := a.fullestFirst(those(p.Voters, a.full)); len(full) > 0 {
		behindFirst := slices.Concat(without(full, view.Ready...), full)
		for _, keepZones := range []bool{true, false} {
			if target := a.replaceOne(s, behindFirst, keepZones, a.fitsEasily); target != nil {
				return target
			}
		}
		return a.replaceOne(s, behindFirst, false, a.fitsTightly)
	}
	if p.Pinned || !a.policy.Balance || !a.steady(s) || mutant.On(mutant.NoEvacuation) {
		return nil
	}
	// A filling disk gives up one replica at a time, since that may be enough.
	sheds := func(id wire.NodeID) bool { return a.filling(id) && !a.shedding[id] && !a.Nodes[id].Freeing }
	return a.replaceOne(s, a.fullestFirst(those(p.Voters, sheds)), true, a.fitsEasily)
}

// replaceOne returns the shard's voters with the first candidate replaced for which a node has room, or nil.
func (a *arrangement) replaceOne(s *Shard, candidates []wire.NodeID, keepZones bool, hasRoom func(*Shard, wire.NodeID) bool) []wire.NodeID {
	voters := s.Placement.Voters
	if holder := a.onlyFileHolder(voters); slices.Contains(candidates, holder) {
		candidates = without(voters, holder) // they have no room for the files, so they go first
	}
	for _, from := range candidates {
		rest := without(voters, from)
		to, ok := a.choose(s, rest, hasRoom)
		if target := with(rest, to); ok && (!keepZones || a.crowding(target) <= a.crowding(voters)) {
			return target
		}
	}
	return nil
}
