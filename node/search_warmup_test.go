package node

import (
	"fmt"
	"net/http"
	"testing"
	"time"

	"github.com/quorate/quorate/client"
	"github.com/quorate/quorate/cluster"
	"github.com/quorate/quorate/shard/state"
	"github.com/quorate/quorate/wire"
)

// besideChat returns an id with a prefix, in the shard of the conversation "chat".
func (c *testCluster) besideChat(prefix string) string {
	table := c.nodes[0].node.table()
	want, _ := table.Route(wire.SlotOf(testApp, "chat"))
	for i := 0; ; i++ {
		if r, _ := table.Route(wire.SlotOf(testApp, fmt.Sprint(prefix, i))); r.Shard == want.Shard {
			return fmt.Sprint(prefix, i)
		}
	}
}

// What a slow search has read is in the memory of every replica: also of one that was down meanwhile,
// after all have lost power, and of one that gets the shard by a move. An erasure clears the list of it.
func TestSearchCacheOutlastsItsNode(t *testing.T) {
	bubble(t, func(t *testing.T, c *testCluster) {
		const chats, blocks, filterBytes = 10, 13, 200 // a block takes more than that in memory
		c.settle()
		leader := c.leader("chat")
		ann := c.dial("ann", leader, nil)
		for i := range chats {
			id := wire.ConversationID(c.besideChat(fmt.Sprint("chat", i, "-")))
			sure(ann.Create(t.Context(), client.NewConversation{ID: id}))
			for range blocks * state.SearchBlockMessages {
				mustSend(t, ann.Conversation(id), "green tea")
			}
		}
		time.Sleep(5 * time.Second)
		away := c.other(leader)
		follower := c.other(leader, away)
		c.stop(away)
		time.Sleep(5 * time.Second)
		warm := func(n *testNode) bool { return n.node.shards.SearchBytes() > chats*blocks*filterBytes }
		if warm(follower) {
			t.Fatal("filters are in memory before any search")
		}
		sure(ann.Search().Messages(t.Context(), client.MessageSearch{Query: "milk"}))
		c.shut(ann)
		c.eventually("a follower has the filters", func() bool { return warm(follower) })

		c.start(away)
		c.awaitServing(away)
		c.eventually("a node that was away has them", func() bool { return warm(away) })

		time.Sleep(10 * time.Second)
		for _, n := range c.nodes {
			sure(0, n.node.stores.Flush()) // rows that come back from the Raft log are in memory anyway
		}
		c.crashAll()
		c.startAll()
		for _, n := range c.nodes {
			c.eventually(string(n.id)+" has them after a restart", func() bool { return warm(n) })
		}

		newcomer := c.newcomer(c.token())
		home, _ := newcomer.node.table().Route(wire.SlotOf(testApp, "chat"))
		c.wish(cluster.Wish{Do: cluster.Move, Node: away.id, To: newcomer.id}, home.Shard)
		c.eventually("a new replica has them", func() bool { return warm(newcomer) })

		c.operate(http.MethodPost, "/v1/app/erase", state.Erasure{User: "nobody"}, nil)
		for _, n := range []*testNode{leader, follower, newcomer} {
			c.crash(n)
			c.start(n)
			if c.awaitServing(n); n.node.shards.Get(home.Shard).Search.WorkingSet.Len() != 0 {
				t.Errorf("%s has its working set after an erasure", n.id)
			}
		}
	})
}
