package frontend

import (
	"context"

	"github.com/quorate/quorate/node/ask"
	"github.com/quorate/quorate/node/internal/router/query"
	"github.com/quorate/quorate/wire"
)

// Caller is for whom questions are asked.
type Caller struct {
	App  wire.AppID
	User wire.UserID // empty: the app
}

// ConversationIDs converts the roots that [AskEach] passes to its callback.
func ConversationIDs(roots []string) []wire.ConversationID {
	ids := make([]wire.ConversationID, len(roots))
	for i, root := range roots {
		ids[i] = wire.ConversationID(root)
	}
	return ids
}

// AskEach asks the shards of roots, each about those that are its own and about as many
// at once as any question may name, and returns their answers in no order. If one does
// not answer, neither does it.
func AskEach(ctx context.Context, log Log, by Caller, roots []string, question func(roots []string) *ask.Request) ([]*ask.Answer, error) {
	return query.Collect(ctx, query.Grouping{Shards: log, App: by.App, Size: ask.MaxSynced}, roots, func(ctx context.Context, group []string) ([]*ask.Answer, error) {
		answer, err := log.Ask(ctx, by.App, by.User, group[0], question(group))
		return []*ask.Answer{answer}, err
	})
}
