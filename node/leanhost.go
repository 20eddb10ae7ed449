package node

import (
	"context"

	"github.com/quorate/quorate/cluster"
	"github.com/quorate/quorate/node/classes"
	"github.com/quorate/quorate/node/data"
	"github.com/quorate/quorate/node/lean/leanmessage"
	"github.com/quorate/quorate/node/native"
	"github.com/quorate/quorate/wire"
)

// leanHost is the node as the door of LeanMessage's clients sees it.
type leanHost struct{ doorHost }

// IsThere implements leanmessage.Host.
func (d leanHost) IsThere(ctx context.Context, h leanmessage.Holder) bool {
	return d.presence.isThere(ctx, holderQuestion{place: h.Node, app: h.App, user: h.User, tag: h.Tag, session: h.Session, device: h.ByWhom})
}

// Link implements leanmessage.Host.
func (d leanHost) Link(ctx context.Context, l leanmessage.Link) error {
	ctx, cancel := context.WithTimeout(ctx, requestTimeout)
	defer cancel()
	return classes.NewDevices(d.Objects()).Link(ctx, data.Place{App: l.App, ID: string(l.User)}, l.Device, !l.Out)
}

// OnlineFor implements leanmessage.Host.
func (d leanHost) OnlineFor(ctx context.Context, app wire.AppID, reader wire.UserID, users []wire.UserID) ([]wire.UserID, error) {
	online, err := d.Online(ctx, app, users)
	if err != nil || len(online) == 0 || !cluster.KnowsChats(d.meta.Table()) {
		return online, err
	}
	return chatting{d.backend}.client(native.Asker{App: app, User: reader}).Visible(ctx, online)
}
