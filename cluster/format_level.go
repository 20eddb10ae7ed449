package cluster

import (
	"errors"
	"math"
	"slices"

	"github.com/quorate/quorate/internal/release"
	"github.com/quorate/quorate/wire"
)

// safeguardsLevel is the format level that allows setting a shard's time back, and undoing a shortened retention.
const safeguardsLevel = 16

// KnowsSafeguards reports whether every node has reached format level 16.
func KnowsSafeguards(t *Table) bool { return Knows(t, safeguardsLevel) }

// fanOutLevel is the format level with the fan-out of chat updates, and with compact sends.
const fanOutLevel = 17

// KnowsFanOut reports whether every node has reached format level 17.
func KnowsFanOut(t *Table) bool { return Knows(t, fanOutLevel) }

// notificationsLevel is the format level with unified notification rules, and with evidence attached to reports.
const notificationsLevel = 18

// KnowsNotifications reports whether every node has reached format level 18.
func KnowsNotifications(t *Table) bool { return Knows(t, notificationsLevel) }

// keylessLevel is the format level with edges that have no keys.
const keylessLevel = 19

// KnowsKeyless reports whether every node has reached format level 19.
func KnowsKeyless(t *Table) bool { return Knows(t, keylessLevel) }

// largeShardsLevel is the format level with stored search filters, and with a budget for sweeps.
const largeShardsLevel = 20

// KnowsLargeShards reports whether every node has reached format level 20.
func KnowsLargeShards(t *Table) bool { return Knows(t, largeShardsLevel) }

// mergeLevel is the format level with three-way imports, unique indexes and auto-increment columns.
const mergeLevel = 15

// KnowsMerge reports whether every node has reached format level 15.
func KnowsMerge(t *Table) bool { return Knows(t, mergeLevel) }

// operationsLevel is the format level with edge nodes, the deletion of apps and a configurable number of replicas.
const operationsLevel = 12

// KnowsOperations reports whether every node has reached format level 12.
func KnowsOperations(t *Table) bool { return Knows(t, operationsLevel) }

// rulesLevel is the format level at which log entries carry their level. It also has the stricter
// chat rules, complete erasure, devices and limits.
const rulesLevel = 11

// KnowsRules reports whether every node has reached format level 11.
func KnowsRules(t *Table) bool { return Knows(t, rulesLevel) }

// ReachedLevel returns the newest format level that every node reads, this build included. It is 0
// until the cluster is set up.
func ReachedLevel(t *Table) uint32 { return min(t.Level(), FormatLevel) }

// Level returns the cluster's format level: the lowest that a node or an edge has announced. It is
// above [FormatLevel] if this build is too old for the cluster, and 0 until the cluster is set up.
func (t *Table) Level() uint32 {
	if !t.Ready() {
		return 0
	}
	level := uint32(math.MaxUint32)
	for i := range t.rec.Nodes {
		if n := &t.rec.Nodes[i]; n.State != NodeRemoved {
			level = min(level, n.FormatMax)
		}
	}
	for i := range t.rec.Edges {
		level = min(level, t.rec.Edges[i].FormatMax)
	}
	return level
}

// objectsLevel is the format level with objects of up to 1 MiB and with durable object events.
const objectsLevel = 10

// KnowsLargeObjects reports whether every node accepts objects of up to 1 MiB. A node that
// does not would stop at the command that saves one.
func KnowsLargeObjects(t *Table) bool { return Knows(t, objectsLevel) }

// KnowsObjectEvents reports whether every node can store the events for the after-hooks of objects.
func KnowsObjectEvents(t *Table) bool { return Knows(t, objectsLevel) }

// FormatLevel is the newest format level that this build reads and writes. The cluster's level is the newest that all
// its nodes can read.
const FormatLevel = 22

// The format levels that introduced these features:
//
//   - storesLevel: store identities.
//   - importsLevel: imported conversations and messages.
//   - documentsLevel: objects of app-defined classes.
//   - outletsLevel: event sinks and imported unread counts.
//   - lifecycleLevel: adding and removing nodes and shards.
//   - bundlesLevel: sends that share rows.
//   - chatsLevel: chat lists and people.
const (
	storesLevel    = 2
	importsLevel   = 3
	documentsLevel = 4
	outletsLevel   = 5
	lifecycleLevel = 6
	bundlesLevel   = 7
	chatsLevel     = 8
)

// KnowsImports reports whether every node supports imported data. An older node would stop on it.
func KnowsImports(t *Table) bool { return allSupport(t, importsLevel, "") }

// KnowsDocuments reports whether every node supports commands for objects of app-defined classes. An older node would
// stop on them.
func KnowsDocuments(t *Table) bool { return allSupport(t, documentsLevel, "") }

// KnowsOutlets reports whether every node supports the commands that track event delivery to sinks. An older node would
// stop on them.
func KnowsOutlets(t *Table) bool { return allSupport(t, outletsLevel, "") }

// KnowsUnread reports whether every node supports imported unread counts. An older node would refuse a command that the
// others accept.
func KnowsUnread(t *Table) bool { return allSupport(t, outletsLevel, "") }

// KnowsLife reports whether every node supports joins, moves, splits, restores and erasures.
func KnowsLife(t *Table) bool { return allSupport(t, lifecycleLevel, "") }

// KnowsBundles reports whether every node supports log entries whose sends share rows. An older node would stop on
// them.
func KnowsBundles(t *Table) bool { return Knows(t, bundlesLevel) }

// KnowsChats reports whether every node supports conversation policies, structured message content, chat lists, people
// and presence. An older node would stop on them.
func KnowsChats(t *Table) bool { return Knows(t, chatsLevel) }

// Knows reports whether every node supports a format level.
func Knows(t *Table, level uint32) bool { return allSupport(t, level, "") }

// ErrOldNodes means that a feature needs a format level that the cluster has not reached.
var ErrOldNodes = errors.New("this needs a newer format level: " + release.UpgradeAdvice)

func allSupport(t *Table, level uint32, except wire.NodeID) bool {
	return t.Ready() && !slices.ContainsFunc(t.rec.Nodes, func(n Node) bool {
		return n.ID != except && n.State != NodeRemoved && n.FormatMax < level
	}) && !slices.ContainsFunc(t.rec.Edges, func(e Edge) bool { return e.FormatMax < level })
}
