package push

import (
	"context"
	"errors"

	"github.com/quorate/quorate/node/internal/requests/frontend"
	"github.com/quorate/quorate/node/push/announcement"
)

// errNothingToShow ends an announcement.
var errNothingToShow = errors.New("its message was recalled or deleted, or has no notification")

// messageContent builds the notification from the current version of an announcement's message. So an edit or a recall
// applies to the devices that have not received it yet.
func (a *App) messageContent(ctx context.Context, o *announcement.Order) (*content, error) {
	host, ok := a.host.(frontend.BroadcastReader)
	if !ok {
		return nil, errNothingToShow
	}
	b, err := host.Broadcast(ctx, a.id, o.Message)
	if err != nil {
		return nil, err
	}
	if b == nil {
		return nil, errNothingToShow
	}
	c, err := a.content(ctx, subject{Message: b.Message, conversation: string(b.Service)}, nil)
	if c == nil && err == nil {
		err = errNothingToShow
	}
	return c, err
}
