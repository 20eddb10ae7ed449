package hooks

import (
	"context"

	"github.com/quorate/quorate/node/internal/requests/frontend"
	"github.com/quorate/quorate/wire"
)

// maxNotices is how many sessions of an app this node may have yet to tell of. Those beyond
// are not told of: an engine that is down so long has missed more than that.
const maxNotices = 10_000

// Why a session has ended.
const (
	closedByClient = 1
	closedByLoss   = 2
	closedByTag    = 3
)

// client is what the hooks about clients are told. Receivers can put what comes out of order
// right: it says which session it is about, and when that was.
type client struct {
	ID        wire.UserID `json:"peerId"`
	Address   string      `json:"sourceIP,omitempty"`
	Tag       string      `json:"tag,omitempty"`
	CloseCode int         `json:"closeCode,omitempty"`
	CloseText string      `json:"closeMsg,omitempty"`
	Session   string      `json:"sessionId"`
	Timestamp int64       `json:"timestamp"`
}

// ClientOnline tells the engine that a session has begun. It waits for nothing; run runs a task
// in a goroutine.
func (e *Engine) ClientOnline(s frontend.Session, run func(func(context.Context))) {
	e.ofClient("_clientOnline", s, client{}, run)
}

// ClientOffline tells it that one has ended. Clean says that the client wished it.
func (e *Engine) ClientOffline(s frontend.Session, clean bool, run func(func(context.Context))) {
	told := client{CloseCode: closedByLoss, CloseText: "connection lost"}
	switch {
	case s.Replaced:
		told = client{CloseCode: closedByTag, CloseText: "another session has the tag"}
	case clean:
		told = client{CloseCode: closedByClient, CloseText: "logged out"}
	}
	e.ofClient("_clientOffline", s, told, run)
}

func (e *Engine) ofClient(hook string, s frontend.Session, told client, run func(func(context.Context))) {
	if e == nil || !e.has(hook) || s.User == "" {
		return
	}
	if e.notices.Add(1) > maxNotices {
		e.notices.Add(-1)
		return
	}
	told.ID, told.Address, told.Tag, told.Session, told.Timestamp = s.User, s.Address, s.Tag, s.Name, e.host.Millis()
	run(func(ctx context.Context) {
		defer e.notices.Add(-1)
		ctx, cancel := context.WithTimeout(ctx, patienceAfter)
		defer cancel()
		_ = e.notify(ctx, hook, told) // once: who is there now is asked for over REST
	})
}
