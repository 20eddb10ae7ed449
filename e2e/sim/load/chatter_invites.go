package load

import (
	"context"
	"slices"
	"time"

	"github.com/quorate/quorate/client"
)

// invite lets users who have left rejoin through links and invitations. Both have short lifetimes, so that they expire
// during the faults.
func invite(ctx context.Context, h *chatter) {
	c, ttl := h.workload, oneOf(h.rng, 3*time.Second, 20*time.Second)
	group := h.q.Conversation(c.conversationAt(h.rng.IntN(groups))).Group()
	switch h.rng.IntN(6) {
	case 0:
		h.try(ctx, "create link", func(ctx context.Context) error {
			link, err := group.CreateLink(ctx, ttl, h.rng.IntN(3))
			if err == nil {
				c.mu.Lock()
				defer c.mu.Unlock()
				c.link = link
			}
			return err
		})
	case 1:
		h.useLink(ctx)
	case 2:
		h.try(ctx, "invite users", func(ctx context.Context) error { return errorOf(group.Invite(ctx, ttl, h.text(), c.users...)) })
		if h.rng.IntN(4) == 0 {
			h.try(ctx, "revoke invitations", func(ctx context.Context) error { return errorOf(group.RevokeInvitations(ctx, h.other())) })
		}
	case 3:
		own := h.q.Conversation(c.conversationAt(slices.Index(c.chatters, h))).Group()
		h.try(ctx, "list group", func(ctx context.Context) error {
			return own.SetPolicy(ctx, client.Policy{Listed: new(h.rng.IntN(3) > 0)})
		})
		h.try(ctx, "directory", func(ctx context.Context) error { return errorOf(h.q.Search().Directory(ctx, client.DirectorySearch{})) })
	default:
		h.try(ctx, "answer invitation", func(ctx context.Context) error {
			pending, err := h.q.Invitations(ctx, client.Paging{})
			if err != nil || len(pending.Items) == 0 {
				return err
			}
			return h.q.Conversation(pending.Items[0].Conversation).Group().AnswerInvitation(ctx, h.rng.IntN(4) > 0)
		})
	}
}

// useLink joins a group through the newest invite link, or revokes that link.
func (h *chatter) useLink(ctx context.Context) {
	h.workload.mu.Lock()
	link := h.workload.link
	h.workload.mu.Unlock()
	switch {
	case link.Code == "":
	case h.rng.IntN(4) == 0:
		h.try(ctx, "revoke link", func(ctx context.Context) error {
			return h.q.Conversation(link.Conversation).Group().RevokeLink(ctx, link.Code)
		})
	default:
		h.try(ctx, "join by link", func(ctx context.Context) error { return errorOf(h.q.JoinByLink(ctx, link.Code)) })
	}
}
