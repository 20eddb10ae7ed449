package node

import (
	"context"
	"maps"
	"slices"

	"github.com/quorate/quorate/node/ask"
	"github.com/quorate/quorate/node/data"
	"github.com/quorate/quorate/node/hooks"
	"github.com/quorate/quorate/node/internal/interceptors"
	"github.com/quorate/quorate/node/internal/pushes"
	"github.com/quorate/quorate/node/internal/replicas"
	"github.com/quorate/quorate/node/internal/shardclient"
	"github.com/quorate/quorate/node/internal/sinks"
	"github.com/quorate/quorate/node/lean/leanrest"
	"github.com/quorate/quorate/node/moderation"
	"github.com/quorate/quorate/node/push"
	"github.com/quorate/quorate/node/route"
	"github.com/quorate/quorate/outbound"
	"github.com/quorate/quorate/shard/document"
	"github.com/quorate/quorate/wire"
)

// newSinks creates the apps' interceptors, push notifications and event sinks. The replicas need
// them when they open, so they reach everything that opens later through functions.
func (n *Node) newSinks() {
	host, dialer, logger := lateHost(n.host), outbound.New(n.cfg.Webhooks...), n.env.Logger
	n.interceptors = n.newInterceptors(dialer)
	n.pushes = pushes.NewManager(&pushes.Host{
		Queries: func() pushes.Queries { return n.host() }, Wall: n.env.Wall, Trusted: n.clock.Trusted, Meta: n.meta, Interceptors: n.interceptors,
		Replica: func(id wire.ShardID) *replicas.Replica { return n.shards.Get(id) },
	}, n.pushServices, logger)
	n.sinks = sinks.NewManager(sinks.Options{
		Meta: n.meta, Interceptors: n.interceptors, Pushes: n.pushes, Tracer: n.env.Tracer,
		Replicas: func() []*replicas.Replica { return n.shards.All() },
		Router:   func() *route.Router { return n.router },
		Objects:  host.Objects, Reports: host.reports, HookCall: host.hookCall,
		Extra: n.env.Outlets, ObjectEvents: n.env.ObjectEvents,
		Dialer: dialer, Wall: n.env.Wall, Logger: logger,
	})
}

func (n *Node) newInterceptors(dialer *outbound.Dialer) *interceptors.Registry {
	return interceptors.NewRegistry(interceptors.Options{
		Meta: n.tables, Host: lateHost(n.host), Extra: n.env.Gates, Dialer: dialer, Wall: n.env.Wall, Logger: n.env.Logger,
	})
}

// pushServices says where the push services are.
func (n *Node) pushServices() *push.Options {
	if n.env.Push != nil {
		return n.env.Push
	}
	allowed := slices.AppendSeq(slices.Clone(n.cfg.Webhooks), maps.Values(n.cfg.Push))
	return &push.Options{Wall: n.env.Wall, Bases: n.cfg.Push, Dial: outbound.New(allowed...).DialContext}
}

// lateHost looks up the host at each call, for parts that are created before the host exists.
type lateHost func() frontendHost

func (h lateHost) Millis() int64 { return h().Millis() }

func (h lateHost) Go(task func(context.Context)) { h().Go(task) }

func (h lateHost) Objects() data.Store { return h().Objects() }

func (h lateHost) reports() moderation.Reports { return h().reports() }

func (h lateHost) Ask(ctx context.Context, app wire.AppID, user wire.UserID, root string, r *ask.Request) (*ask.Answer, error) {
	return h().Ask(ctx, app, user, root, r)
}

func (h lateHost) Online(ctx context.Context, app wire.AppID, users []wire.UserID) ([]wire.UserID, error) {
	return h().Online(ctx, app, users)
}

func (h lateHost) hookCall(ctx context.Context, app wire.AppID, e *document.Event) (*hooks.Call, error) {
	ctx, cancel := context.WithTimeout(ctx, shardclient.RequestTimeout)
	defer cancel()
	return leanrest.EventCall(ctx, h(), app, e)
}
