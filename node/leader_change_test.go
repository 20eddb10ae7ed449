package node

import (
	"fmt"
	"net/http"
	"strings"
	"testing"

	"github.com/quorate/quorate/shard/state"
	"github.com/quorate/quorate/wire"
)

// crashShardLeader crashes a node that leads a shard, but not the meta group, and is not the one that gets requests.
func (c *testCluster) crashShardLeader() {
	c.t.Helper()
	for _, n := range c.nodes[1:] {
		if !n.node.meta.IsLeader() {
			c.crash(n)
			return
		}
	}
}

func TestBackupOutlastsAFailover(t *testing.T) {
	bubble(t, func(t *testing.T, c *testCluster) {
		c.teaAndCake()
		c.say("tom", "a", "tea", "cake")
		c.crashShardLeader()
		if _, err := memoryArchive(t).Create(t.Context(), c.remote(testApp)); err != nil {
			t.Error(err)
		}
	})
}

// The node that is down cannot purge its disk, but the data must become unreadable.
func TestErasureOutlastsAFailover(t *testing.T) {
	bubble(t, func(t *testing.T, c *testCluster) {
		id := wire.ConversationID("tea")
		for c.leader(string(id)) != c.nodes[0] {
			id += "a"
		}
		c.conversation(&state.CreateConversation{ID: id}, "tom", "jerry")
		c.say("tom", "a", id)
		c.crashShardLeader()
		got := c.web(c.nodes[0], http.MethodPost, "/v1/app/erase", fmt.Sprintf(`{"conversation":%q}`, id), testMaster)
		if !strings.Contains(got.Body.String(), "nobody can read it any more") {
			t.Errorf("%d %s", got.Code, got.Body)
		}
	})
}
