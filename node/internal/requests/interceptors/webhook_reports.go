package interceptors

import (
	"context"
	"errors"

	"github.com/quorate/quorate/node/data"
	"github.com/quorate/quorate/node/internal/delivery/webhook"
	"github.com/quorate/quorate/node/internal/router/propose"
	"github.com/quorate/quorate/node/moderation"
	"github.com/quorate/quorate/wire"
)

// WebhookReports returns the function that webhooks use to read the moderation report of an event.
func WebhookReports(reports func() moderation.Reports) func(context.Context, wire.AppID, string) (*webhook.Report, error) {
	return func(ctx context.Context, app wire.AppID, id string) (*webhook.Report, error) {
		ctx, cancel := context.WithTimeout(ctx, propose.Timeout)
		defer cancel()
		r, err := reports().Get(ctx, app, id)
		if errors.Is(err, data.ErrNotFound) { // it was erased
			return nil, nil
		}
		if err != nil {
			return nil, err
		}
		shown := &webhook.Report{
			Reported: r.Message.From, Reporter: r.By, Conversation: r.Conversation,
			Details: webhook.ReportDetails{ID: r.ID, Reason: r.Reason, Words: r.Words, Message: r.Message.ID, Text: r.Message.Text},
		}
		if r.Decision != nil {
			shown.Details.Verdict, shown.Details.Moderator = string(r.Decision.Verdict), r.Decision.By
		}
		return shown, nil
	}
}
