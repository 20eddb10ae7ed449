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

// Record writes users' online and offline transitions to the state while the replica leads. A new leader reconciles the
// whole stored state with its hub's connections, and every leader repeats that periodically.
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
		// After a split, a node may still be subscribed here to a user who now belongs to the other shard. A change for
		// that user would fail the whole command.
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

// writeMoves proposes the presence changes that differ from the stored state.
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
