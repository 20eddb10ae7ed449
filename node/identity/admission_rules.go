package identity

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/quorate/quorate/cluster"
	"github.com/quorate/quorate/mutant"
	"github.com/quorate/quorate/node/internal/meta/startup"
	"github.com/quorate/quorate/wire"
)

// View is all that a starting node knows.
type View struct {
	Dir       string
	Cluster   string
	Self      wire.NodeID
	First     []wire.NodeID // the cluster's first nodes, this one too
	Directory Directory
	Answers   map[wire.NodeID]Answer // of one round; who is silent has none
	Told      map[wire.NodeID]uint64 // the marks of the directory, as of after the answers; see [Marks]

	DiskLost bool // the operator says that what this node had is lost
	Found    bool // the operator says that a majority may found the cluster
	GivenUp  int  // how many of the first nodes the operator has given up
}

// Action is what a starting node does next.
type Action uint8

// The actions.
const (
	Wait   Action = iota // ask again: nothing can be said yet
	Refuse               // end the process
	Name                 // write an identity, and ask again
	Run                  // go on: the node has what it should have, as far as anybody says
	Found                // write the founders' stores down, and found the cluster with them
	Claim                // tell the cluster of this new store, and then go on without a past
)

// Verdict is a [View.Decide]'s answer.
type Verdict struct {
	Do    Action
	Why   string                 // of Refuse and Wait, for people
	First map[wire.NodeID]string // of Found and Run: the founders' stores, as far as somebody knows them
	Sure  bool                   // of Run: nobody needs to be asked again

	Generation uint32 // of Claim: the new store's
	Lost       uint32 // of Claim: the generation that is to be said lost before; 0: none
}

// WasRemoved begins the reason why a removed node is refused.
const WasRemoved = "this node was removed"

// Decide says what a starting node does next.
func (v *View) Decide() Verdict {
	own := v.Directory.Identity
	at := v.record()
	switch {
	case slices.ContainsFunc(slices.Collect(maps.Values(v.Answers)), func(a Answer) bool { return a.Removed }):
		return v.refuse(WasRemoved+" from cluster %s: delete %s. The machine can join as a new node, with a join token", v.Cluster, v.Dir)
	case at != nil && at.NoNode:
		return v.refuse("cluster %s has no node %s: a new one joins with \"quorate serve --join\"", v.Cluster, v.Self)
	case own.Store != "" && (own.Cluster != v.Cluster || own.Node != v.Self):
		return v.refuse("%s belongs to node %s of cluster %s: mount the disk of node %s there, or name another dir",
			v.Dir, own.Node, own.Cluster, v.Self)
	case v.other() != "":
		return v.refuseBeside()
	case v.Directory.Second.Store != "" && !v.DiskLost:
		return v.refuseMixed()
	case v.Directory.Whole() && v.Directory.Second.Store == "":
		if v.Outlived() {
			return v.replace(at)
		}
		return v.goOn()
	case v.torn() && !v.DiskLost:
		return v.refuse("in %s is no %s any more: mount the disk; %s", v.Dir, strings.Join(v.Directory.Missing, " and no "), orLost)
	default:
		return v.begin()
	}
}

// other returns where another process is this node, or "".
func (v *View) other() string {
	for _, id := range slices.Sorted(maps.Keys(v.Answers)) {
		if at := v.Answers[id].Other; at != "" {
			return at
		}
	}
	return ""
}

// refuseBeside is for a process that starts while another one is the node: its configuration
// was copied, perhaps with the data. What the operator says of the disk is not about that one's.
func (v *View) refuseBeside() Verdict {
	return v.refuse("another process is node %s of cluster %s already, at %s: %s", v.Self, v.Cluster, v.other(), startup.CopyAdvice(v.Dir, false))
}

// refuseMixed is for data of one store under the name of another.
func (v *View) refuseMixed() Verdict {
	own, second := v.Directory.Identity, v.Directory.Second
	return v.refuse("%s/meta is of node %s of cluster %s (store %s), and %s/store.json of node %s of cluster %s (store %s): put back what belongs together; %s",
		v.Dir, second.Node, second.Cluster, second.Store, v.Dir, own.Node, own.Cluster, own.Store, orLost)
}

// orLost is what an operator does about missing data, if they are not elsewhere.
const orLost = "or, if it is lost, start this node once with --disk-lost: it gets everything from the others"

// torn tells whether a part of the node's memory is missing. What lies there
// before raft has run for the first time is none.
func (v *View) torn() bool {
	own := v.Directory.Identity
	return own.InUse || own.Store == "" && len(v.Directory.Data) > 0
}

// goOn is for a node that has its memory: it goes on, unless the cluster knows
// another store, of this generation or a later one, or is another cluster.
func (v *View) goOn() Verdict {
	own := v.Directory.Identity
	at := v.record()
	anew := v.foundedAnew(at)
	switch {
	case anew && v.DiskLost:
		return v.begin()
	case anew:
		return v.refuse("cluster %s was founded anew without what is in %s: if that was right, move it away, and this node gets everything from the others; if not, stop the others, move away what they have, and start this node with --accept-loss",
			v.Cluster, v.Dir)
	case own.Store == "" && !v.hasCompany():
		return Verdict{Why: fmt.Sprintf("what is in %s is from before disks had names, and goes on once a majority of the cluster's first nodes answers", v.Dir)}
	case at == nil || at.You == nil || at.You.ID == own.Store || at.You.Generation < own.Generation:
		return Verdict{Do: Run, Sure: at != nil && at.Sure}
	case at.You.ID == "" && at.You.Generation == own.Generation:
		return Verdict{Do: Run} // who says so has not applied the claim yet, or there is none yet
	case v.DiskLost:
		return v.claim(at)
	case at.You.ID == "":
		return v.refuse("what is in %s was said to be lost, and cluster %s has gone on without it: move it away, and this node gets everything from the others",
			v.Dir, v.Cluster)
	default:
		return v.refuse("%s is not the disk of node %s that cluster %s knows, but an old one (store %s, generation %d, is the right one): mount that; %s",
			v.Dir, v.Self, v.Cluster, at.You.ID, at.You.Generation, orLost)
	}
}

// Outlived tells whether the directory is an old copy: somebody has heard a later mark
// of its store than it knows of.
func (v *View) Outlived() bool {
	return v.heir() != "" && !mutant.On(mutant.OldCopyVotes) // a planted bug, see package mutant
}

// heir returns who has, or "".
func (v *View) heir() wire.NodeID {
	for _, id := range slices.Sorted(maps.Keys(v.Answers)) {
		if m := v.Answers[id].Mark; m != nil && m.Store != "" && m.Store == v.Directory.Identity.Store && m.Number > v.Told[id] {
			return id
		}
	}
	return ""
}

// replace is for an old copy of the right disk, which has forgotten votes and acknowledgements.
func (v *View) replace(at *Answer) Verdict {
	switch {
	case !v.DiskLost:
		return v.refuse("%s is an old copy of the disk of node %s, which node %s has heard of later: put the newest one back; %s",
			v.Dir, v.Self, v.heir(), orLost)
	case at == nil:
		return Verdict{Why: fmt.Sprintf("what is in %s is an old copy, and no node that answers reaches a majority of the cluster yet", v.Dir)}
	default:
		return v.claim(at)
	}
}

// foundedAnew tells whether those who answer are of another cluster, which was
// founded without this node's store. Founders have written down which stores they
// have, and who came later has copied that. Those of one cluster share some, and never differ in one: where a majority may
// found it, one can have begun before it saw this one.
func (v *View) foundedAnew(at *Answer) bool {
	own := v.Directory.Identity
	same := own.Generation > 1 // a store that was claimed shows another founding only by founders that differ
	for _, a := range v.Answers {
		for node, store := range a.First {
			switch {
			case own.First[node] == store:
				same = true
			case own.First[node] != "":
				return true
			}
		}
		// Who has written founders down says so before it knows the record.
		if own.Store == "" && !a.Record && len(a.First) > 0 {
			return true
		}
	}
	return !same && at != nil && at.You != nil && at.You.ID == "" && at.You.Generation == 1
}

// hasCompany tells whether a majority of the first nodes is there with data. Data from
// before stores had names do not show to others of which founding they are, so raft does
// not run on them before their node has heard of which the others are.
func (v *View) hasCompany() bool {
	there := 1 + v.GivenUp
	for _, a := range v.Answers {
		if a.Sure {
			return true
		}
		if a.Data {
			there++
		}
	}
	return there > len(v.First)/2
}

// begin is for a node without a memory.
func (v *View) begin() Verdict {
	own := v.Directory.Identity
	if at := v.record(); at != nil {
		switch {
		case at.You != nil && at.You.ID != "" && at.You.ID == own.Store && !own.InUse:
			return Verdict{Do: Run, First: at.First, Sure: at.Sure}
		case at.You != nil && at.You.ID == "", v.DiskLost:
			return v.claim(at)
		default:
			return v.refuse("%s is empty, but node %s is a member of cluster %s: mount the disk; %s", v.Dir, v.Self, v.Cluster, orLost)
		}
	}
	for _, id := range slices.Sorted(maps.Keys(v.Answers)) {
		a := v.Answers[id]
		mine, founder := a.First[v.Self]
		switch {
		case founder && mine == own.Store && !own.InUse:
			return Verdict{Do: Run, First: a.First}
		case founder && !v.DiskLost:
			return v.refuse("%s is empty, but node %s is a member of cluster %s: mount the disk; %s", v.Dir, v.Self, v.Cluster, orLost)
		case a.Member:
			return Verdict{Why: fmt.Sprintf("node %s has taken part in the cluster, but does not reach a majority of it yet", id)}
		}
	}
	return v.found()
}

// found is for a node without a memory that has not heard of a cluster.
func (v *View) found() Verdict {
	own := v.Directory.Identity
	if own.InUse || own.Generation > 1 || v.DiskLost {
		return Verdict{Why: "no node that answers has data, and this one lost its own: a member of the cluster is needed"}
	}
	if own.Store == "" {
		return Verdict{Do: Name}
	}
	if len(own.First) > 0 { // it has begun to
		return Verdict{Do: Found, First: own.First}
	}
	stores := map[wire.NodeID]string{v.Self: own.Store}
	var missing []string
	for _, id := range v.First {
		if a := v.Answers[id]; a.Store != "" {
			stores[id] = a.Store
		} else if id != v.Self {
			missing = append(missing, string(id))
		}
	}
	if len(missing) == 0 || v.Found && len(stores) > len(v.First)/2 {
		return Verdict{Do: Found, First: stores}
	}
	return Verdict{Why: fmt.Sprintf("no node that answers has data; a new cluster begins when all of its first nodes are there, and these are not: %s. If the cluster is not new, mount the disks; if those never had data, --found on the others begins without them",
		strings.Join(missing, ", "))}
}

// claim is for a node that the cluster knows, and that comes back without a
// memory.
func (v *View) claim(at *Answer) Verdict {
	if v.other() != "" {
		return v.refuseBeside()
	}
	if !at.Claims {
		return Verdict{Why: "another node runs an earlier version, which does not know of lost disks: upgrade it first"}
	}
	known := cluster.Store{Generation: 1, ID: "?"} // it had one before stores had identities
	if at.You != nil {
		known = *at.You
	}
	if known.ID == "" && known.Generation > 1 {
		return Verdict{Do: Claim, Generation: known.Generation}
	}
	// Generation 1 is for those who found the cluster. If the cluster does not know
	// that this node was one, its store may have voted all the same.
	return Verdict{Do: Claim, Generation: known.Generation + 1, Lost: known.Generation}
}

// HasLeader tells whether somebody who answers is in touch with the meta group's leader.
func (v *View) HasLeader() bool {
	at := v.record()
	return at != nil && at.Sure
}

// record returns the answer of who knows best what the meta group knows, or nil.
func (v *View) record() *Answer {
	var best *Answer
	for _, id := range slices.Sorted(maps.Keys(v.Answers)) {
		a := v.Answers[id]
		if a.NoNode && v.Directory.Identity.Generation > 1 {
			continue // it has not heard yet that this node has joined
		}
		if a.Record && (best == nil || a.newer(best)) {
			best = &a
		}
	}
	return best
}

// newer tells whether an answer is to be believed more than another one.
func (a *Answer) newer(b *Answer) bool {
	if a.Sure != b.Sure {
		return a.Sure
	}
	return a.You != nil && (b.You == nil || a.You.Generation > b.You.Generation)
}

func (v *View) refuse(format string, args ...any) Verdict {
	return Verdict{Do: Refuse, Why: fmt.Sprintf(format, args...)}
}
