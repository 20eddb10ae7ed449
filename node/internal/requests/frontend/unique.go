package frontend

import (
	"context"
	"math/rand/v2"

	"github.com/quorate/quorate/shard/kernel"
	"github.com/quorate/quorate/shard/state"
	"github.com/quorate/quorate/wire"
)

// maxUniqueAttempts limits the lookups of a unique conversation, which is the one conversation for an exact set of
// members. A lookup returns candidate IDs. The lookup is repeated if all the candidates were deleted or now have
// different members.
const maxUniqueAttempts = 8

// Changer is the part of [Log] that applies a command.
type Changer interface {
	Change(ctx context.Context, h kernel.Header, c kernel.Command) (kernel.Result, error)
}

// Unique implements [Log.Unique]. A set of members has one conversation for each value of index, which is normally the
// command's preset.
func Unique(ctx context.Context, log Changer, h kernel.Header, create *state.CreateConversation, index state.Preset) (kernel.Result, error) {
	h.Token = kernel.Token{}
	resolve := &state.ResolveUnique{Preset: index, Members: create.Members, Salt: rand.Uint64()}
	if h.Actor != "" {
		resolve.Members = append([]wire.UserID{h.Actor}, create.Members...)
	}
	return FindUnique(resolve,
		func() (kernel.Result, error) { return log.Change(ctx, h, resolve) },
		func(id wire.ConversationID) (kernel.Result, error) {
			attempt := *create
			attempt.ID, attempt.Unique = id, true
			result, err := log.Change(ctx, h, &attempt)
			if len(result.Conversations) == 0 {
				result.Conversations = []wire.ConversationID{id}
			}
			return result, err
		})
}

// FindUnique looks up the candidate conversation IDs for a set of members, and tries to create each conversation. It
// skips a candidate that was deleted or has different members. It returns the result for the first candidate that it
// does not skip, even if that result is a refusal.
func FindUnique(resolve *state.ResolveUnique, lookUp func() (kernel.Result, error), create func(wire.ConversationID) (kernel.Result, error)) (kernel.Result, error) {
	for range maxUniqueAttempts {
		entry, err := lookUp()
		if err != nil || entry.Refusal != kernel.None {
			return entry, err
		}
		resolve.Drop = nil
		for _, id := range entry.Conversations {
			result, err := create(id)
			if err != nil {
				return kernel.Result{}, err
			}
			switch result.Refusal {
			case kernel.Gone, kernel.Exists: // deleted, or its members have changed
				resolve.Drop = append(resolve.Drop, id)
			default:
				return result, nil
			}
		}
	}
	return kernel.Result{}, wire.Errorf(wire.CodeUnavailable, "conversation.create", "the conversation of these members keeps changing: retry")
}
