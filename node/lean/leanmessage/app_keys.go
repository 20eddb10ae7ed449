package leanmessage

import (
	"context"
	"slices"

	"github.com/quorate/quorate/cluster"
	"github.com/quorate/quorate/node/auth"
	"github.com/quorate/quorate/node/internal/requests/frontend"
	"github.com/quorate/quorate/wire"
	"github.com/quorate/quorate/wire/leanpb"
)

// bind binds the socket to the app that a command names, as it is now.
func (s *socket) bind(ctx context.Context, in *leanpb.GenericCommand) error {
	for {
		t, err := wanted(ctx, s, in)
		if err != nil {
			return err
		}
		s.tenant.Store(t)
		// Of a key that was withdrawn since the first look, Renewed has told the
		// socket too early.
		if now, err := wanted(ctx, s, in); err != nil || now == t {
			return err
		}
	}
}

// tryKeys is frontend.TryKeys for the socket's app, which has the newer keys from then on.
func tryKeys(ctx context.Context, s *socket, shown string, try func(auth.Keys) error) error {
	t := s.tenant.Load()
	app, err := frontend.TryKeys(ctx, s.door.host, t.App, shown, try)
	if err == nil {
		renew(s, t, app)
	}
	return err
}

// renew has the socket go by an app's other keys, unless it was bound anew meanwhile.
// What else has changed of the app is for who signs in.
func renew(s *socket, t *tenant, app cluster.App) {
	if slices.Equal(app.Keys(), t.Keys()) {
		return
	}
	next := &tenant{App: app, settings: t.settings}
	next.Settings = t.Settings
	s.tenant.CompareAndSwap(t, next)
}

// Renewed tells the door that apps have other keys. Sockets go by those from now
// on, and sessions end that a withdrawn one had signed in. The sockets of a deleted app are closed.
func (d *Door) Renewed(apps func(wire.AppID) (cluster.App, bool)) {
	for _, s := range d.all() {
		t := s.tenant.Load()
		if t == nil {
			continue
		}
		app, ok := apps(t.ID)
		if !ok {
			d.host.Go(func(context.Context) { s.close(CodeAppNotAvailable, Reason(CodeAppNotAvailable)) })
			continue
		}
		renew(s, t, app)
		for _, c := range s.sessions() {
			c.checkSigner()
		}
	}
}

// checkSigner ends a session whose app has withdrawn a key that it rests on.
func (c *client) checkSigner() {
	if now := c.now(); !c.tenant().keys().HasLean(now.signer, now.through...) {
		c.run(func(context.Context) { c.expel(CodeKickedByApp, "the key that signed the session in was withdrawn") })
	}
}
