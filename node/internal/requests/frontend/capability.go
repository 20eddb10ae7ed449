package frontend

import (
	"context"

	"github.com/quorate/quorate/node/ask"
	"github.com/quorate/quorate/node/internal/sessions/admission"
	"github.com/quorate/quorate/node/route"
	"github.com/quorate/quorate/shard/kernel"
	"github.com/quorate/quorate/wire"
)

// The interfaces in this file extend the released host interfaces, which cannot gain methods. A feature finds
// each by type assertion, and does without it if the host lacks it. So the type that a node passes as the
// host asserts each of them at compile time.

// Admitter provides the admission controller that all frontends share.
type Admitter interface{ Admission() *admission.Controller }

// BanChecker reports whether an app has banned a user.
type BanChecker interface {
	IsBanned(ctx context.Context, app wire.AppID, user wire.UserID) (bool, error)
}

// BroadcastReader reads a message to all users of an app. It returns nil for one that was recalled or deleted.
type BroadcastReader interface {
	Broadcast(ctx context.Context, app wire.AppID, id wire.MessageID) (*ask.Broadcast, error)
}

// SlotRouter can query the shard of a slot. Any other host must have a single shard.
type SlotRouter interface {
	AskSlot(ctx context.Context, q route.Query, r *ask.Request) (*ask.Answer, error)
}

// BackgroundSubmitter lets commands share the Raft rounds of others.
type BackgroundSubmitter interface {
	SubmitBackground(h kernel.Header, c kernel.Command, done func(kernel.Result, error))
}

// ShardShares reports the largest fraction of the slots that one shard owns.
type ShardShares interface{ LargestShare() float64 }

// AppURLs lists the nodes that serve the clients of one app.
type AppURLs interface{ ClientURLsFor(app wire.AppID) []string }

// Thumbnailer provides one thumbnail service for all frontends. Its type is a parameter, so that the other features do
// not import the image codecs.
type Thumbnailer[Service any] interface{ Thumbnails() *Service }
