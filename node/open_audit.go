package node

import (
	"context"

	"github.com/quorate/quorate/clock"
	"github.com/quorate/quorate/cluster"
	"github.com/quorate/quorate/node/internal/admin/adminapi"
	"github.com/quorate/quorate/node/internal/admin/audit"
	"github.com/quorate/quorate/node/internal/listeners/edgescope"
	"github.com/quorate/quorate/node/internal/router/propose"
	"github.com/quorate/quorate/node/internal/router/query"
	"github.com/quorate/quorate/shard/kernel"
	"github.com/quorate/quorate/shard/state"
	"github.com/quorate/quorate/wire"
)

// auditQueue names the proposal queue of the audit log.
const auditQueue = "audit"

// openAudit starts the recorder of the audit log. It needs the router and the links.
func (n *Node) openAudit() {
	opts := audit.Options{
		Self: n.cfg.Node, Edge: n.cfg.isEdge(), Wall: n.env.Wall, Logger: n.env.Logger,
		Enabled: func() bool { return cluster.KnowsAudit(n.table()) },
		Lost:    func() error { return n.links.ShardLost(state.AuditSlot) },
		Append: func(ctx context.Context, entries []state.AuditEntry) error {
			c := &state.AppendAudit{Entries: entries, FromEdge: n.cfg.isEdge()}
			if cluster.KnowsSafeguards(n.table()) {
				c.Trusted = clock.Trusted(n.clock.Trusted).OrEpoch().UnixMilli()
			}
			return n.proposeAudit(ctx, "", c)
		},
	}
	if !n.cfg.isEdge() {
		opts.Spool = audit.NewSpool(n.env.FS, n.cfg.Dir)
	}
	n.audit = audit.NewRecorder(opts)
	n.parts.run("audit log", n.audit.Run)
}

func (n *Node) proposeAudit(ctx context.Context, app wire.AppID, c kernel.Command) error {
	_, err := propose.As(ctx, n.router, kernel.Header{App: app}, auditQueue, c)
	return err
}

// auditQuery reads a page of the audit log.
var auditQuery = query.NewKind("audit", query.Audit, query.JSON[audit.Query](), query.JSON[state.AuditPage]()) //nolint:gochecknoglobals // a kind of query

func (n *Node) auditLog() *audit.Log {
	return &audit.Log{Recorder: n.audit, Propose: n.proposeAudit, Query: func(ctx context.Context, q *audit.Query) (state.AuditPage, error) {
		return query.One(ctx, n.shardClient.Queries(), auditQuery, query.Header{Slot: state.AuditSlot}, *q)
	}}
}

// operatorKey is the [audit.Authenticator] of the frontends that have nothing for moderators.
func (n *Node) operatorKey(ctx context.Context, secret string) (cluster.OperatorKey, error) {
	key, err := n.operatorOrModeratorKey(ctx, secret)
	if key.Moderates != "" {
		return cluster.OperatorKey{}, wire.Errorf(wire.CodeUnauthenticated, "", "%s", audit.ErrModerator.Text)
	}
	return key, err
}

// operatorOrModeratorKey is the [audit.Authenticator] of the admin API.
func (n *Node) operatorOrModeratorKey(ctx context.Context, secret string) (cluster.OperatorKey, error) {
	if n.cfg.isEdge() || edgescope.Of(ctx) != nil {
		return cluster.OperatorKey{}, wire.Errorf(wire.CodeUnauthenticated, "", "an edge node accepts no operator key: send the request to a storage node")
	}
	return n.apps.OperatorKey(ctx, secret, n.env.Wall.Millis())
}

// erase changes the audit log first, so that the eraser purges its old rows from the disks too.
func (n *Node) erase(ctx context.Context, target state.Erasure) (adminapi.Erased, error) {
	if err := n.auditLog().Pseudonymize(ctx, target.App, target.User); err != nil {
		return adminapi.Erased{}, err
	}
	return n.eraser.Erase(ctx, target)
}
