package leanmessage

import (
	"context"
	"errors"

	"github.com/quorate/quorate/wire"
	"github.com/quorate/quorate/wire/leanpb"
)

// wanted finds the app that a command names. A socket is of one app for good.
func wanted(ctx context.Context, s *socket, in *leanpb.GenericCommand) (*tenant, error) {
	id := wire.AppID(in.GetAppId())
	if t := s.tenant.Load(); t != nil && id == "" {
		id = t.ID
	} else if t != nil && id != t.ID {
		return nil, errNoApp
	}
	if s.tunnel != nil && !s.tunnel.Serves(id) {
		return nil, errNoApp
	}
	app, ok, err := s.door.host.App(ctx, id)
	switch {
	case err != nil:
		return nil, err
	case !ok:
		return nil, errNoApp
	}
	t := s.door.tenantOf(app)
	if !t.settings.Allow.Enabled {
		return nil, errNoApp
	}
	if !t.settings.Allow.Origin(s.conn.Origin()) {
		return nil, errOrigin
	}
	return t, nil
}

// errNoApp closes a socket whose app is not known, or is not the socket's.
var errNoApp = errors.New("leanmessage: no such app")

// errOrigin closes a socket that was opened by a web page of another origin than
// the app wants.
var errOrigin = errors.New("leanmessage: the app does not want web pages of this origin")
