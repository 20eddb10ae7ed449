package node

import (
	"fmt"
	"io"
	"net/http"
	"reflect"
	"strings"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/quorate/quorate/clock"
	"github.com/quorate/quorate/node/files"
	"github.com/quorate/quorate/wire/leanpb"
)

// addEdge lets an edge join and starts it. It is not among c.nodes, which are the storage nodes.
func (c *testCluster) addEdge() *testNode {
	c.t.Helper()
	first := c.nodes[0].node
	told, err := first.redeemToken(c.t.Context(), joinRequest(sure(first.joins.CreateEdgeToken(c.t.Context(), time.Minute)), fmt.Sprint("e", len(c.edges)+1)))
	if err != nil {
		c.t.Fatal(err)
	}
	e := &testNode{id: told.Node, fs: vfs.NewCrashableMem(), wall: clock.System, edit: func(cfg *Config) { cfg.Role, cfg.Bootstrap = told.Role, told.Bootstrap }}
	c.edges = append(c.edges, e)
	c.start(e)
	c.awaitServing(e)
	time.Sleep(2 * time.Second) // for its first reports
	return e
}

func TestEdgeServesClients(t *testing.T) {
	bubble(t, func(t *testing.T, c *testCluster) {
		shards := c.nodes[0].node.table().Shards()
		e1, e2 := c.addEdge(), c.addEdge()
		tom, jerry := c.dial("tom", e1, nil), c.dial("jerry", e2, nil)
		defer c.shut(tom)
		defer c.shut(jerry)
		mary := c.session("mary", e2)
		v := mustCreate(t, tom, "jerry", "mary")
		sub := follow(t, jerry.Conversation(v.ID()), 0)
		time.Sleep(time.Second)
		mustSend(t, v, "hello")
		if m := next(t, sub, time.Second); string(m.Body) != "hello" {
			t.Errorf("got %q", m.Body)
		}
		if got := mary.quiet(time.Second, leanpb.CommandType_direct); len(got) != 1 {
			t.Errorf("the LeanMessage client got %v", got)
		}
		if rw := c.web(e1, http.MethodPost, "/v1/history", fmt.Sprintf(`{"conversation":%q}`, v.ID()), testMaster); rw.Code != http.StatusOK {
			t.Errorf("the server API: %d %s", rw.Code, rw.Body)
		}
		at := files.Place{App: testApp, ID: "photo"}
		content := sure(e1.node.files.Put(t.Context(), at, strings.NewReader("pixels")))
		file := sure(e2.node.files.Open(t.Context(), at, content))
		if got := sure(io.ReadAll(file)); string(got) != "pixels" || file.Close() != nil {
			t.Errorf("the file has %q", got)
		}
		c.wantProbe(e1, "/readyz", http.StatusOK, "ok")
		c.wantProbe(e1, "/healthz", http.StatusOK, "ok")
		c.wantMetrics(e1, "ready 1", `peer_reachable{peer="n2"} 1`)
		c.wantMetrics(c.nodes[0], `edge_up{edge="e2"} 1`)

		time.Sleep(time.Minute)
		if now := c.nodes[0].node.table().Shards(); !reflect.DeepEqual(now, shards) || len(sure(c.nodes[0].node.meta.Members())) != 3 {
			t.Errorf("the edges have changed the Raft groups: %+v", now)
		}
		if names := sure(e1.fs.List("data")); len(names) != 1 {
			t.Errorf("want only the peer list on the edge's disk, have %v", names)
		}
	})
}
