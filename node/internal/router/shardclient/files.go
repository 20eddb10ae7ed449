package shardclient

import (
	"context"

	"github.com/quorate/quorate/cluster"
	"github.com/quorate/quorate/shard/kernel"
	"github.com/quorate/quorate/shard/state"
	"github.com/quorate/quorate/wire"
)

// HoldFiles places or releases the holds that keep a reported message's files from being deleted. Before format level
// 18 it does nothing, so that users can still report messages during an upgrade.
func (c *Client) HoldFiles(ctx context.Context, app wire.AppID, command *state.HoldFiles) error {
	if !cluster.KnowsNotifications(c.opts.Table()) {
		return nil
	}
	result, err := c.Change(ctx, kernel.Header{App: app}, command)
	if err == nil && result.Refusal != kernel.None {
		err = &kernel.RefusedError{Refusal: result.Refusal, Text: result.Text}
	}
	return err
}

// KeepsEditorsOfCopies reports whether the cluster's format level has [state.MergedMessage.Editor].
func (c *Client) KeepsEditorsOfCopies() bool { return cluster.KnowsNotifications(c.opts.Table()) }
