package node

import (
	"context"

	"github.com/quorate/quorate/cluster"
	"github.com/quorate/quorate/internal/optional"
	"github.com/quorate/quorate/internal/protocol"
	"github.com/quorate/quorate/node/budget"
	"github.com/quorate/quorate/node/classes"
	"github.com/quorate/quorate/node/data"
	"github.com/quorate/quorate/node/files"
	"github.com/quorate/quorate/node/files/thumbnail"
	"github.com/quorate/quorate/node/hooks"
	"github.com/quorate/quorate/node/internal/admin/audit"
	"github.com/quorate/quorate/node/internal/listeners/handover"
	"github.com/quorate/quorate/node/internal/meta/apps"
	"github.com/quorate/quorate/node/internal/requests/frontend"
	"github.com/quorate/quorate/node/internal/requests/interceptors"
	"github.com/quorate/quorate/node/internal/router/query"
	"github.com/quorate/quorate/node/internal/router/shardclient"
	"github.com/quorate/quorate/node/internal/sessions"
	"github.com/quorate/quorate/node/internal/sessions/admission"
	"github.com/quorate/quorate/node/internal/sessions/presence"
	"github.com/quorate/quorate/node/internal/shards/filestore"
	"github.com/quorate/quorate/node/lean/leanmessage"
	"github.com/quorate/quorate/node/lean/leanrest"
	"github.com/quorate/quorate/node/moderation"
	"github.com/quorate/quorate/wire"
)

// frontendHost presents the node's parts as the one interface that the LeanCloud frontends expect.
type frontendHost struct {
	*apps.Directory
	*shardclient.Client
	*sessions.Manager
	*presenceClient
	frontend.LimitHost

	self         wire.NodeID
	table        func() *cluster.Table
	interceptors *interceptors.Registry
	files        *filestore.Stores // filled in when the file stores open
	thumbnails   *thumbnail.Service
}

type presenceClient = presence.Client

// restHost is the host of LeanCloud's REST API. That API needs client URLs only to build file URLs.
type restHost struct {
	frontendHost

	recorder  *audit.Recorder
	operators audit.Authenticator
	admission *admission.Controller
}

var _ frontend.Admitter = restHost{}

// Admission implements [frontend.Admitter].
func (h restHost) Admission() *admission.Controller { return h.admission }

// Audit gives the REST API the audit log and the operator keys.
func (h restHost) Audit() (*audit.Recorder, audit.Authenticator) { return h.recorder, h.operators }

// ClientURLs implements [frontend.Host].
func (h restHost) ClientURLs() []string { return h.OwnURLs() }

// The frontends find these interfaces by type assertion, except for the two named Host in leanmessage and leanrest. Go
// does not promote a method that two embedded parts both have, so each assertion checks the whole host.
var (
	_ leanmessage.Host                    = frontendHost{}
	_ frontend.LimitHost                  = frontendHost{}
	_ optional.MemoryHost[budget.Pool]    = frontendHost{}
	_ handover.Registry[frontend.Session] = frontendHost{}
	_ frontend.AppURLs                    = frontendHost{}
	_ frontend.BackgroundSubmitter        = frontendHost{}
	_ frontend.SlotRouter                 = frontendHost{}
	_ query.Divider                       = frontendHost{}

	_ leanrest.Host                           = restHost{}
	_ frontend.LimitHost                      = restHost{}
	_ optional.MemoryHost[budget.Pool]        = restHost{}
	_ leanrest.HookHost                       = restHost{}
	_ query.Host                              = restHost{}
	_ audit.Host                              = restHost{}
	_ moderation.FileHolder                   = restHost{}
	_ frontend.Thumbnailer[thumbnail.Service] = restHost{}
)

// host returns the frontends' view of the node. It is valid only after openEdge.
func (n *Node) host() frontendHost {
	return frontendHost{n.apps, n.shardClient, n.sessions, n.presence, n.limiter, n.cfg.Node, n.table, n.interceptors, &n.files, n.thumbnails}
}

// ObjectsOf returns a node's store of all apps' objects, for a program that embeds the node.
func ObjectsOf(n *Node) data.Store { return n.shardClient.Objects() }

// reports returns the store of all apps' reports.
func (h frontendHost) reports() moderation.Reports {
	return moderation.Reports{Store: h.Objects(), Millis: h.Millis, Files: h.Client}
}

// Self implements [frontend.Host].
func (h frontendHost) Self() wire.NodeID { return h.self }

// Place implements [frontend.Host].
func (h frontendHost) Place() string { return h.Incarnation() }

// Files implements [leanrest.Host].
func (h frontendHost) Files() files.Store { return *h.files }

// Thumbnails returns the service that all frontends share.
func (h frontendHost) Thumbnails() *thumbnail.Service { return h.thumbnails }

// ClassHooks implements [leanrest.HookHost].
func (h frontendHost) ClassHooks(app wire.AppID) *hooks.Classes {
	return h.interceptors.App(app).ClassHooks
}

// QueuesEvents implements [leanrest.HookHost].
func (h frontendHost) QueuesEvents(app wire.AppID, hook hooks.Hook) bool {
	return h.interceptors.QueuesEvents(app, hook)
}

// Link implements [leanmessage.Host].
func (h frontendHost) Link(ctx context.Context, l leanmessage.Link) error {
	ctx, cancel := context.WithTimeout(ctx, shardclient.RequestTimeout)
	defer cancel()
	return classes.NewDevices(h.Objects()).Link(ctx, data.Place{App: l.App, ID: string(l.User)}, l.Device, !l.Out)
}

// OnlineFor implements [leanmessage.Host].
func (h frontendHost) OnlineFor(ctx context.Context, app wire.AppID, reader wire.UserID, users []wire.UserID) ([]wire.UserID, error) {
	online, err := h.Online(ctx, app, users)
	if err != nil || len(online) == 0 || !cluster.KnowsChats(h.table()) {
		return online, err
	}
	return h.Chat(protocol.Caller{App: app, User: reader}).Visible(ctx, online)
}
