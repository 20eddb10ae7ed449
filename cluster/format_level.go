package cluster

import (
	"errors"
	"math"
	"slices"

	"github.com/quorate/quorate/internal/release"
	"github.com/quorate/quorate/wire"
)

// safeguardsLevel is the format level that allows setting a shard's time back, and undoing a shortened retention.
//
// A format level is a version of the cluster's durable formats and commands. A feature is used only once every node
// supports the feature's level, because a node exits when it has to apply a command that it does not support. Each
// function in this file whose name starts with Knows checks that every node supports a level. docs/design/formats.md
// lists what each level added.
const safeguardsLevel = 16

// KnowsSafeguards reports whether every node has reached format level 16.
func KnowsSafeguards(t *Table) bool { return Knows(t, safeguardsLevel) }

// fanOutLevel is the format level from which a conversation's changes are pushed to its members' chat lists. From this
// level on, sending a message also writes fewer rows than at earlier levels.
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

// largeShardsLevel is the format level that added stored filters for search, and a limit on the work that one command
// spends on expired timers.
const largeShardsLevel = 20

// KnowsLargeShards reports whether every node has reached format level 20.
func KnowsLargeShards(t *Table) bool { return Knows(t, largeShardsLevel) }

// mergeLevel is the format level from which an import can be merged with data that has changed. It also added unique
// indexes and auto-increment columns for objects.
const mergeLevel = 15

// KnowsMerge reports whether every node has reached format level 15.
func KnowsMerge(t *Table) bool { return Knows(t, mergeLevel) }

// operationsLevel is the format level with edge nodes, the deletion of apps and a configurable number of replicas.
const operationsLevel = 12

// KnowsOperations reports whether every node has reached format level 12.
func KnowsOperations(t *Table) bool { return Knows(t, operationsLevel) }

// rulesLevel is the format level from which a shard's Raft entries are marked with their level. It also added stricter
// chat rules, the complete erasure of a user's data, and users' devices and limits.
const rulesLevel = 11

// KnowsRules reports whether every node has reached format level 11.
func KnowsRules(t *Table) bool { return Knows(t, rulesLevel) }

// ReachedLevel returns the newest format level that every node reads, this build included. It is 0
// until the cluster is set up.
func ReachedLevel(t *Table) uint32 { return min(t.Level(), FormatLevel) }

// Level returns the cluster's format level. Each storage node and edge announces the newest level that it reads, and
// the cluster's level is the lowest of these. The result is above [FormatLevel] if this build is too old for the
// cluster. It is 0 until the cluster is set up.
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

// KnowsLargeObjects reports whether every node accepts objects of up to 1 MiB. A node that does not accept them would
// stop when it had to apply a command that saves such an object.
func KnowsLargeObjects(t *Table) bool { return Knows(t, objectsLevel) }

// KnowsObjectEvents reports whether every node can store the events for hooks that run after an object has changed.
func KnowsObjectEvents(t *Table) bool { return Knows(t, objectsLevel) }

// FormatLevel is the newest format level that this build reads and writes. The cluster's level is the newest that all
// its nodes can read.
const FormatLevel = release.FormatLevel

// The format levels that introduced these features:
//
//   - storesLevel: IDs for the nodes' data directories.
//   - importsLevel: imported conversations and messages.
//   - documentsLevel: objects of app-defined classes.
//   - outletsLevel: event sinks and imported unread counts.
//   - lifecycleLevel: adding and removing nodes and shards.
//   - bundlesLevel: rows that several messages in one Raft entry share.
//   - chatsLevel: chat lists, and users' profiles and relationships.
const (
	storesLevel    = 2
	importsLevel   = 3
	documentsLevel = 4
	outletsLevel   = 5
	lifecycleLevel = 6
	bundlesLevel   = 7
	chatsLevel     = 8
)

// KnowsImports reports whether every node supports imported data.
func KnowsImports(t *Table) bool { return allSupport(t, importsLevel, "") }

// KnowsDocuments reports whether every node supports commands for objects of app-defined classes.
func KnowsDocuments(t *Table) bool { return allSupport(t, documentsLevel, "") }

// KnowsOutlets reports whether every node supports the commands that track event delivery to sinks.
func KnowsOutlets(t *Table) bool { return allSupport(t, outletsLevel, "") }

// KnowsUnread reports whether every node supports imported unread counts. A node without that support would refuse a
// command that the other nodes accept.
func KnowsUnread(t *Table) bool { return allSupport(t, outletsLevel, "") }

// KnowsLife reports whether every node supports joins, moves, splits, restores and erasures.
func KnowsLife(t *Table) bool { return allSupport(t, lifecycleLevel, "") }

// KnowsBundles reports whether every node supports Raft entries in which several messages share rows.
func KnowsBundles(t *Table) bool { return Knows(t, bundlesLevel) }

// KnowsChats reports whether every node supports conversation policies, structured message content, chat lists, users'
// profiles and relationships, and presence.
func KnowsChats(t *Table) bool { return Knows(t, chatsLevel) }

// Knows reports whether every node supports a format level.
func Knows(t *Table, level uint32) bool { return allSupport(t, level, "") }

// ErrOldNodes means that a feature needs a format level that the cluster has not reached.
var ErrOldNodes = errors.New("this needs a newer format level: " + release.UpgradeAdvice)

// allSupport reports whether all storage nodes and edges support a format level. It ignores removed nodes, and the
// storage node ignoredNode.
func allSupport(t *Table, level uint32, ignoredNode wire.NodeID) bool {
	return t.Ready() && !slices.ContainsFunc(t.rec.Nodes, func(n Node) bool {
		return n.ID != ignoredNode && n.State != NodeRemoved && n.FormatMax < level
	}) && !slices.ContainsFunc(t.rec.Edges, func(e Edge) bool { return e.FormatMax < level })
}
