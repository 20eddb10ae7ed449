package fanout

import (
	"context"
	"errors"
	"maps"
	"slices"
	"sync"
	"time"

	"github.com/quorate/quorate/clock"
	"github.com/quorate/quorate/node/internal/propose"
	"github.com/quorate/quorate/node/internal/tasks"
	"github.com/quorate/quorate/shard/kernel"
	"github.com/quorate/quorate/shard/state"
	"github.com/quorate/quorate/wire"
)

const (
	// storeDelay is how long a change waits to be stored, so that one write covers a message and its read
	// mark. With storeInterval it is also how late a lost update reaches a session.
	storeDelay    = 1500 * time.Millisecond
	storeInterval = 250 * time.Millisecond
	// perCommand is how many rows or marks a command has. Sends wait while it is applied.
	perCommand = 200
)

// runStore stores the members' rows of published chats, until ctx is done.
func (s *Service) runStore(ctx context.Context, sh *Shard, b *backlog) {
	for ctx.Err() == nil {
		if b.len() == 0 {
			select {
			case <-b.filled:
			case <-ctx.Done():
			}
		}
		if clock.Sleep(ctx, storeInterval) != nil || sh.Pause(ctx) != nil {
			return
		}
		err := s.store(ctx, b)
		if sh.Resume(); err != nil {
			s.logger.Debug("chat lists were not stored", "error", err)
			_ = clock.Sleep(ctx, propose.RetryDelay) // the loop ends with ctx
		}
	}
}

func (s *Service) store(ctx context.Context, b *backlog) error {
	chats := b.unstoredSince(time.Now().Add(-storeDelay))
	undelivered := s.deliverNotes(ctx, chats)
	err := tasks.All(slices.Collect(slices.Chunk(b.stored(chats), perCommand)), func(_ int, marks []state.DirtyMark) error {
		return s.cluster.Propose(ctx, &state.ClearDirty{Marks: marks})
	})
	if err != nil {
		b.lose()
	}
	return errors.Join(undelivered, err)
}

// noteRef is one note of a chat.
type noteRef struct {
	chat *unstored
	note *state.MemberNote
}

// deliverNotes proposes the chats' notes to their members' shards, and flags the chats for which that fails.
// They are grouped anew at the next attempt, which covers a split.
func (s *Service) deliverNotes(ctx context.Context, chats []unstored) error {
	byShard := map[wire.ShardID][]noteRef{}
	for i := range chats {
		c := &chats[i]
		for k := range c.notes {
			shard, _, _ := s.cluster.Leader(wire.SlotOf(c.mark.App, string(c.notes[k].User)))
			byShard[shard] = append(byShard[shard], noteRef{c, &c.notes[k]})
		}
	}
	var mu sync.Mutex
	return tasks.All(slices.Sorted(maps.Keys(byShard)), func(_ int, shard wire.ShardID) error {
		left, err := s.deliverTo(ctx, byShard[shard])
		mu.Lock()
		defer mu.Unlock()
		for _, ref := range left {
			ref.chat.failed = true
		}
		return err
	})
}

// deliverTo proposes notes to one shard, a few commands at a time. After an error it returns those that may not have arrived.
func (s *Service) deliverTo(ctx context.Context, refs []noteRef) (left []noteRef, _ error) {
	const commandsAtOnce = 4
	for len(refs) > 0 {
		n := min(len(refs), commandsAtOnce*perCommand)
		err := tasks.All(slices.Collect(slices.Chunk(refs[:n], perCommand)), func(_ int, part []noteRef) error {
			rows := make([]kernel.OutboxRow, len(part))
			for i, ref := range part {
				rows[i] = ref.note.Row(ref.chat.mark.App, ref.chat.mark.Conversation)
			}
			return s.cluster.Propose(ctx, &kernel.DeliverOutbox{Rows: rows})
		})
		if err != nil {
			return refs, err
		}
		refs = refs[n:]
	}
	return nil, nil
}
