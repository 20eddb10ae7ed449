package limits

import (
	"hash/fnv"
	"slices"

	"github.com/quorate/quorate/node/ratelimit"
	"github.com/quorate/quorate/wire"
)

// Telling every node of every use would make a request's cost grow with the cluster. So in a large
// cluster each budget has a home node. Nodes report their uses there, and the home passes them on
// only to the other nodes on which that budget is in use. Nodes of earlier releases still get all uses.

// largeCluster is the number of nodes from which budgets have homes, and unchanged quota reports are rare.
const largeCluster = 20

func (c *config) isLarge() bool { return len(c.hosts) >= largeCluster }

// homeOf returns the first node from a budget's hash on that can be its home now.
func (l *Limiter) homeOf(c *config, b ratelimit.Budget) wire.NodeID {
	hash := fnv.New32a()
	_, _ = hash.Write([]byte(b.App + "/" + b.User)) // never fails
	first := int(hash.Sum32() % uint32(len(c.hosts)))
	for i := range c.hosts {
		if id := c.hosts[(first+i)%len(c.hosts)]; id == l.opts.Self || l.opts.Link(id).CanIdle() {
			return id
		}
	}
	return l.opts.Self
}

// share reports this node's uses.
func (l *Limiter) share(c *config, uses []ratelimit.Use) {
	if len(uses) == 0 {
		return
	}
	direct := c.others
	if c.isLarge() {
		direct = slices.DeleteFunc(slices.Clone(direct), func(id wire.NodeID) bool {
			link := l.opts.Link(id)
			return link.CanIdle() || !link.Connected
		})
		byHome := map[wire.NodeID][]ratelimit.Use{}
		for _, use := range uses {
			home := l.homeOf(c, use.Budget)
			byHome[home] = append(byHome[home], use)
		}
		for home, uses := range byHome {
			for part := range slices.Chunk(uses, usesPerReport) {
				if home == l.opts.Self {
					l.collect(home, part)
				} else {
					l.send([]wire.NodeID{home}, report{ForHome: part})
				}
			}
		}
	}
	for part := range slices.Chunk(uses, usesPerReport) {
		l.send(direct, report{Uses: part})
	}
}

// collect counts uses at their home. It passes them on, and tells their node the level of each budget that is new to it.
func (l *Limiter) collect(from wire.NodeID, uses []ratelimit.Use) {
	reports := map[wire.NodeID]report{}
	for _, use := range uses {
		if from != l.opts.Self {
			l.users.Charge(use)
		}
		others, level := l.users.Join(use, string(from))
		for _, id := range others {
			r := reports[wire.NodeID(id)]
			r.Uses = append(r.Uses, use)
			reports[wire.NodeID(id)] = r
		}
		if level > max(use.Amount, 0) {
			r := reports[from]
			r.Levels = append(r.Levels, ratelimit.Use{Budget: use.Budget, Limit: use.Limit, Amount: level})
			reports[from] = r
		}
	}
	delete(reports, l.opts.Self)
	for id, r := range reports {
		l.send([]wire.NodeID{id}, r)
	}
}
