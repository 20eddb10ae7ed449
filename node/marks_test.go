package node

import (
	"testing"

	"github.com/quorate/quorate/wire"
)

const marksPath = "data/meta/marks.json"

// flipMarks damages a node's marks, or undoes that.
func (c *testCluster) flipMarks(n *testNode) {
	c.t.Helper()
	data, err := n.fs.UnsafeGetFileDataBuffer(marksPath)
	if err != nil {
		c.t.Fatal(err)
	}
	data[0] ^= 1
}

// TestDamagedMarksOfTheLastNode: all who have heard them are given up, and they are written anew.
func TestDamagedMarksOfTheLastNode(t *testing.T) {
	bubble(t, func(t *testing.T, c *testCluster) {
		n1 := c.nodes[0]
		c.crashAll()
		c.flipMarks(n1)
		for _, lost := range [][]wire.NodeID{{"n2", "n3"}, nil} {
			n1.start = Start{AcceptLoss: lost}
			c.start(n1)
			c.awaitServing(n1)
			c.stop(n1) // a crash would undo the flip, which is not synced
		}
	})
}

// TestDamagedMarksBesideASurvivor: one who has heard them is left, so they are damage as any other.
func TestDamagedMarksBesideASurvivor(t *testing.T) {
	bubble(t, func(_ *testing.T, c *testCluster) {
		n1 := c.nodes[0]
		c.crash(n1)
		c.flipMarks(n1)
		n1.start = Start{AcceptLoss: []wire.NodeID{"n3"}}
		c.start(n1)
		c.awaitServing(n1)
		c.awaitVotes(n1, 2)
	})
}
