package presence

import (
	"context"
	"errors"
	"slices"
	"time"

	"github.com/quorate/quorate/clock"
	"github.com/quorate/quorate/cluster"
	"github.com/quorate/quorate/mutant"
	"github.com/quorate/quorate/node/internal/meta/apps"
	"github.com/quorate/quorate/node/internal/router/propose"
	"github.com/quorate/quorate/node/internal/shards/replicas"
	"github.com/quorate/quorate/node/tail"
	"github.com/quorate/quorate/shard/kernel"
	"github.com/quorate/quorate/shard/state"
	"github.com/quorate/quorate/wire"
)

const (
	// batchDelay is how long a leader collects presence changes before it proposes them.
	batchDelay = 250 * time.Millisecond
	// movesPerCommand bounds one MovePresence command.
	movesPerCommand = 500
)

// Record writes to the state who comes online and goes offline, while the replica leads. A new
// leader compares the whole state with what its hub knows, and every leader does so periodically.
func (t *Tracker) Record(ctx context.Context, r *replicas.Replica) {
	var compared time.Time
	movers := r.Hub.Movers()
	r.RunLeaderJob(ctx, movers.Signal(), fullCheckInterval, func(ctx context.Context) (bool, error) {
		if err := clock.Sleep(ctx, batchDelay); err != nil {
			return false, err
		}
		if compared.Before(movers.Since()) || time.Since(compared) >= fullCheckInterval {
			online, err := r.State.People.AllOnline()
			if err != nil {
				return false, err
			}
			if compared = time.Now(); !mutant.On(mutant.OnlineForEver) { // a planted bug, see package mutant
				movers.Doubt(online, true)
			}
		}
		moves, waiting := movers.Take()
		// After a split a node may still follow a user of the other half here. That move would fail the whole command.
		moves = slices.DeleteFunc(moves, func(m tail.Move) bool { return !r.Slots.Contains(m.User.Slot()) })
		if len(moves) == 0 || !cluster.KnowsChats(t.Table()) {
			return waiting, nil
		}
		users := make([]state.LogKey, len(moves))
		for i, m := range moves {
			users[i] = m.User
		}
		err := t.writeMoves(ctx, r, users, moves)
		if err != nil {
			movers.Doubt(users, false)
		}
		return waiting, err
	})
}

// writeMoves proposes those moves that change the state.
func (t *Tracker) writeMoves(ctx context.Context, r *replicas.Replica, users []state.LogKey, moves []tail.Move) error {
	online, err := r.State.People.AreOnline(users)
	if err != nil {
		return err
	}
	var appIDs []wire.AppID
	changes := map[wire.AppID][]state.PresenceMove{}
	for i, m := range moves {
		app, move := m.User.App, state.MoveWent
		if m.There && apps.ChatSettings(t.Table(), app).Presence != state.AudienceNobody {
			move = state.MoveCame
		}
		if online[i] != (move == state.MoveCame) {
			appIDs, changes[app] = append(appIDs, app), append(changes[app], state.PresenceMove{User: m.User.User, Move: move})
		}
	}
	for _, app := range slices.Compact(appIDs) {
		for part := range slices.Chunk(changes[app], movesPerCommand) {
			one, cancel := context.WithTimeout(ctx, propose.Timeout)
			_, failed := propose.As(one, t.Router, kernel.Header{App: app}, "presence", &state.MovePresence{Moves: part})
			cancel()
			err = errors.Join(err, failed)
		}
	}
	return err
}

// ReportSignOut records that a user has signed out, as opposed to having lost their connection.
func (c *Client) ReportSignOut(ctx context.Context, app wire.AppID, user wire.UserID) error {
	ctx, cancel := context.WithTimeout(ctx, propose.Timeout)
	defer cancel()
	_, err := propose.As(ctx, c.Router, kernel.Header{App: app}, "presence", &state.MovePresence{Moves: []state.PresenceMove{{User: user, Move: state.MoveGoodbye}}})
	return err
}
