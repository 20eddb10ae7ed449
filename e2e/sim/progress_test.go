package sim

import (
	"fmt"
	"sync"
	"time"

	"github.com/quorate/quorate/client"
	"github.com/quorate/quorate/wire"
)

// progressBound is how soon after a network fault sends and deliveries must work again.
const progressBound = 5 * time.Second

// cutLink: the link between two nodes fails, in one direction or both.
func cutLink(s *stage) {
	for round := range 3 {
		a, b := round, (round+1)%len(s.nodes)
		s.progressDespite(both([]int{a}, []int{b}))
		s.progressDespite([]way{{a, b}})
	}
}

// isolatedNode: a node reaches no other, but its clients reach all.
func isolatedNode(s *stage) {
	for _, m := range s.nodes {
		cut := ways(s.except(m), m)
		s.progressDespite(cut)
		for _, o := range s.except(m) {
			cut = append(cut, way{m.index, o.index})
		}
		s.progressDespite(cut)
	}
}

// progressDespite puts a sender and a silent listener on every node, and cuts some links. Each
// sender then writes to every shard, and each listener must hear all of it in time.
func (s *stage) progressDespite(cut []way) {
	time.Sleep(10 * time.Second) // leaderships spread over the nodes again
	var senders, listeners []*client.Client
	for _, m := range s.machines {
		senders, listeners = append(senders, s.client(m, "ann")), append(listeners, s.client(m, "ben"))
	}
	var began time.Time
	var steps []func()
	timed := func(what string, step func()) {
		steps = append(steps, func() {
			step()
			took := time.Since(began)
			if took > progressBound {
				s.problem("A24: with %v cut, %s takes %v", cut, what, took)
			}
		})
	}
	for _, id := range s.conversationPerShard(senders[0], "ben") {
		last := s.say(senders[0], id, 1, 10) + wire.Offset(len(senders))
		for i, m := range s.machines {
			heard, what := s.follow(listeners[i], id, 0, last), fmt.Sprint("a delivery to a client of ", m.id)
			timed(what, func() { s.arrives(what, heard, last) })
			timed(fmt.Sprint("a send by a client of ", m.id), func() { s.say(senders[i], id, 1, 10) })
		}
	}
	time.Sleep(s.dice.duration(time.Second, 2*time.Second))
	s.links.cut(cut, true)
	began = time.Now()
	heal := time.AfterFunc(2*progressBound, func() { s.links.cut(cut, false) })
	var all sync.WaitGroup
	for _, step := range steps {
		all.Go(step)
	}
	all.Wait()
	heal.Reset(0)
	for _, c := range append(senders, listeners...) {
		_ = c.Close()
	}
}

func (s *stage) conversationPerShard(c *client.Client, member wire.UserID) (ids []wire.ConversationID) {
	covered := map[int]bool{}
	for len(ids) < s.plan.shards {
		id := s.conversation(c, member)
		// The first shards divide the slots evenly.
		if shard := int(wire.SlotOf(theApp, string(id))) * s.plan.shards >> 16; !covered[shard] {
			covered[shard], ids = true, append(ids, id)
		}
	}
	return ids
}
