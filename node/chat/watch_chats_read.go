package chat

import (
	"context"
	"maps"
	"slices"

	"github.com/quorate/quorate/node/internal/delivery/fanout"
	"github.com/quorate/quorate/shard/state"
	"github.com/quorate/quorate/wire"
	"github.com/quorate/quorate/wire/pb"
)

// reset sends the first page, which replaces the client's whole list.
func (w *chatWatch) reset(ctx context.Context) error {
	w.sent = cursor{}
	l, err := list(ctx, w.Client, &state.ChatListQuery{Filter: w.filter, Limit: w.limit}, w.peers.firstFaces)
	if err != nil {
		return err
	}
	w.startFrom(&l.rows, l.read)
	w.peers.clear()
	page := l.toProto()
	return w.sendEvent(&pb.ChatsChanged{Reset_: true, Chats: page.GetChats(), Next: page.GetNext()}, l.page[:len(page.GetChats())])
}

// startFrom replaces the watch's state with the stored list and the chats that were read after it.
func (w *chatWatch) startFrom(rows *state.ChatRows, read []*chat) {
	w.version, w.seen, w.totals, w.labels = rows.Version, rows.Version.Offset, rows.Totals, rows.Labels
	w.ahead = map[wire.ConversationID]*chat{}
	w.keep(read)
}

// keep records freshly read chats. It tracks those that are ahead of their rows, and forgets the others.
func (w *chatWatch) keep(read []*chat) {
	for _, one := range read {
		if w.warm.cancel(one.row.Conversation); one.isAhead() {
			w.ahead[one.row.Conversation] = one
		} else {
			delete(w.ahead, one.row.Conversation)
		}
	}
}

// resume sends the changes since the client's last event, which another node may have sent.
func (w *chatWatch) resume(ctx context.Context, granted string) error {
	if w.sent.position != 0 {
		if err := w.findRenamed(ctx); err != nil {
			return err
		}
	}
	if w.sent.position == 0 || w.needsReset() {
		return w.reset(ctx)
	}
	rows, err := w.changedRows(ctx, granted)
	if err != nil {
		return err
	}
	if !rows.Resumed {
		return w.reset(ctx)
	}
	unstored := chatsOf(slices.Concat(rows.Warm, rows.Pending))
	if err := readPreviews(ctx, w.Client, unstored, false); err != nil {
		return err
	}
	enlistUnsettled(w.Client, unstored)
	changed := w.sent.missing(&rows, unstored)
	if err := readInFull(ctx, w.Client, &rows, changed, w.peers.faces); err != nil {
		return err
	}
	w.startFrom(&rows, slices.Concat(unstored, changed))
	return w.send(ctx, changed)
}

// changedRows returns the stored list's changes since the client's last event. The argument granted is the encoded list
// that came with the feed's grant, or empty. If it shows that nothing has changed, no query is needed.
func (w *chatWatch) changedRows(ctx context.Context, granted string) (state.ChatRows, error) {
	since := state.ListVersion{Epoch: w.sent.epoch, Offset: wire.Offset(w.sent.position)}
	if granted != "" && len(w.stale) == 0 && !w.announced.Load() {
		if rows, err := fanout.GrantedList.Decode([]byte(granted)); err == nil && rows.Version == since {
			rows.Resumed = true
			return rows, nil
		}
	}
	return readRows(ctx, w.Client, &state.ChatListQuery{Since: since, Named: slices.Sorted(maps.Keys(w.stale))})
}

// missing returns the chats that a client at this cursor lacks. The chats in unstored must have previews.
func (at *cursor) missing(rows *state.ChatRows, unstored []*chat) []*chat {
	byID := map[wire.ConversationID]*chat{}
	for _, one := range chatsOf(rows.Noted) {
		if !at.has(one.row.Conversation, one.row.Revision) {
			byID[one.row.Conversation] = one
		}
	}
	for _, one := range unstored {
		if byID[one.row.Conversation] = one; at.has(one.row.Conversation, one.preview.Revision()) {
			delete(byID, one.row.Conversation)
		}
	}
	for _, one := range chatsOf(slices.Concat(rows.Edited, rows.Named)) {
		byID[one.row.Conversation] = one
	}
	return slices.Collect(maps.Values(byID))
}

// readStale reads the stale chats, and sends them together with others.
func (w *chatWatch) readStale(ctx context.Context, others []*chat) error {
	named := slices.Collect(maps.Keys(w.stale))
	for id := range w.ahead {
		if !w.stale[id] { // its row must stay consistent with the totals
			named = append(named, id)
		}
	}
	rows, err := readRows(ctx, w.Client, &state.ChatListQuery{Named: named})
	if err != nil {
		return err
	}
	read := w.applyRows(&rows)
	if rows.Version.Epoch != w.version.Epoch || w.needsReset() {
		return w.reset(ctx)
	}
	if err := readInFull(ctx, w.Client, &rows, read, w.peers.faces); err != nil {
		return err
	}
	enlistUnsettled(w.Client, read)
	w.version, w.totals, w.labels = rows.Version, rows.Totals, rows.Labels
	w.keep(read)
	others = slices.DeleteFunc(others, func(one *chat) bool { return w.stale[one.row.Conversation] })
	return w.send(ctx, append(others, read...))
}

// applyRows updates the rows of the chats that are ahead, and returns the chats to read.
func (w *chatWatch) applyRows(rows *state.ChatRows) (read []*chat) {
	for i := range rows.Named {
		row := &rows.Named[i]
		if one := w.ahead[row.Conversation]; one != nil {
			w.setRow(one, row)
		}
		if w.stale[row.Conversation] {
			read = append(read, &chat{row: *row})
		}
	}
	for i := range rows.Warm {
		// This chat has become warm. The feed will report that later, but the totals need it now.
		if row := &rows.Warm[i]; w.ahead[row.Conversation] == nil && !w.stale[row.Conversation] {
			read, w.stale[row.Conversation] = append(read, &chat{row: *row}), true
		}
	}
	return read
}
