package shardclient

import (
	"context"
	"time"

	"github.com/quorate/quorate/clock"
	"github.com/quorate/quorate/cluster"
	"github.com/quorate/quorate/node/internal/meta/apps"
	"github.com/quorate/quorate/node/internal/router/query"
	"github.com/quorate/quorate/shard/kernel"
	"github.com/quorate/quorate/shard/state"
	"github.com/quorate/quorate/wire"
)

// AnnouncedQuery has a storage node record in the meta group that the app has sent a message to all
// users. Edge nodes cannot propose there themselves.
var AnnouncedQuery = query.NewKind("announced", query.Announced, query.Binary[struct{}](), query.Binary[struct{}]()) //nolint:gochecknoglobals // a kind of query

const (
	// announcementsLevel is the format level from which chat lists show messages to all users.
	announcementsLevel = 22
	// After the app's first one, a node polls its table for the change, for a bounded time.
	tablePoll, tablePolls = 10 * time.Millisecond, 100
)

// noteAnnouncement follows a command that has succeeded. The app's first message to all users, through
// whichever protocol, makes chat lists read those messages. If that fails, a retry or the next one does it.
func (c *Client) noteAnnouncement(ctx context.Context, app wire.AppID, command kernel.Command) error {
	noted := func() bool { return apps.ChatSettings(c.opts.Table(), app).Announced }
	send, ok := command.(*state.SendMessage)
	if !ok || send.Conversation != state.BroadcastLog || noted() || !cluster.Knows(c.opts.Table(), announcementsLevel) {
		return nil
	}
	_, err := query.One(ctx, c.Queries(), AnnouncedQuery, query.To(app, "", state.BroadcastLog), struct{}{})
	for i := 0; i < tablePolls && err == nil && !noted(); i++ {
		err = clock.Sleep(ctx, tablePoll)
	}
	return err
}
