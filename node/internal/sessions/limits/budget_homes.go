package limits

import (
	"hash/fnv"
	"slices"
	"time"

	"github.com/quorate/quorate/node/ratelimit"
	"github.com/quorate/quorate/wire"
)

// Telling every node of every use would make a request's cost grow with the cluster. So in a large
// cluster each budget has a home node. Nodes report their uses there, and the home passes them on
// only to the other nodes on which that budget is in use. Nodes of earlier releases still get all uses.
//
// The home is chosen by the budget's hash among the nodes that can be reached. If it dies, each node
// keeps the count that it has. A node that is new to a budget accepts one request before the home tells
// it the level, and counts the retry of another node's request again.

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
					l.collect(c, home, part)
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

// isScarce reports whether all nodes must know a budget. A node that does not know it accepts one use of
// any size, so a user could otherwise spend an hour's budget again at each node.
func isScarce(use ratelimit.Use, level int64) bool {
	return use.Class.Period() >= time.Hour && 2*level >= use.Limit
}

// collect counts uses at their home. It passes them on, and tells nodes the level of each budget that is new to them.
func (l *Limiter) collect(c *config, from wire.NodeID, uses []ratelimit.Use) {
	passed, levels := map[string][]ratelimit.Use{}, map[string][]ratelimit.Use{}
	for _, use := range uses {
		if from != l.opts.Self {
			l.users.Charge(use)
		}
		before, added, level := l.users.Join(use, string(from))
		if level <= max(use.Amount, 0) {
			added = nil // its node knows that much
		}
		if isScarce(use, level) {
			_, rest, _ := l.users.Join(use, l.homeClients(c)...)
			added = append(added, rest...)
		}
		for _, id := range before {
			if id != string(from) {
				passed[id] = append(passed[id], use)
			}
		}
		for _, id := range added {
			levels[id] = append(levels[id], ratelimit.Use{Budget: use.Budget, Limit: use.Limit, Amount: level})
		}
	}
	for _, id := range c.others {
		if r := (report{Uses: passed[string(id)], Levels: levels[string(id)]}); len(r.Uses)+len(r.Levels) > 0 {
			l.send([]wire.NodeID{id}, r)
		}
	}
}

// homeClients returns the other nodes that learn of uses from homes.
func (l *Limiter) homeClients(c *config) (nodes []string) {
	for _, id := range c.others {
		if l.opts.Link(id).CanIdle() {
			nodes = append(nodes, string(id))
		}
	}
	return nodes
}
