package frontend

import (
	"context"
	"errors"

	"github.com/quorate/quorate/cluster"
	"github.com/quorate/quorate/node/auth"
	"github.com/quorate/quorate/node/lean/leansign"
)

// TryKeys has try compare what somebody shows, a key or what one has signed, with the keys
// of an app. If it fits none of them, it tries once more with those that the app has by
// now: a node knows a new key a moment after it was made. It returns the app with the keys
// that were tried last. When nobody can say which there are by now, that is no refusal, and
// the error is "unavailable".
func TryKeys(ctx context.Context, apps Apps, app cluster.App, shown string, try func(auth.Keys) error) (cluster.App, error) {
	err := try(auth.KeysOf(&app))
	unfit := errors.Is(err, leansign.ErrWrong) || errors.Is(err, auth.ErrRefused) && !errors.Is(err, auth.ErrExpired)
	if !unfit || app.ID == "" || shown == "" {
		return app, err
	}
	newer, ok, behind := apps.Newer(ctx, app, shown)
	if behind != nil {
		return app, behind
	}
	if !ok {
		return app, err
	}
	return newer, try(auth.KeysOf(&newer))
}
