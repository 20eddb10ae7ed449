package chat

import (
	"context"
	"maps"
	"slices"

	"github.com/quorate/quorate/node/internal/requests/frontend"
	"github.com/quorate/quorate/node/tail"
	"github.com/quorate/quorate/shard/state"
	"github.com/quorate/quorate/wire"
)

// A complete stream also has the messages of topics, has streamed messages where they end, and says which
// should notify. Its positions are the same, because each of these is an entry of a chat's own log.
//
// An ordinary message still comes with its event, and needs no query. For anything else the stream defers
// the chat, and reads all deferred chats at the end of the step.

// completeLevel is the format level from which communities log the messages of their topics.
const completeLevel = 22

// deferredRead is a range that continues a chat's position.
type deferredRead struct {
	state.LogRange
	joined wire.Offset // of the membership
}

// reader is what an event or an earlier read says about the stream's user in a chat.
type reader struct {
	member *state.Member
	read   wire.Seq
}

// isNotified must not be asked about a reply or a streamed message, which depend on more of the state.
func (r reader) isNotified(m *state.Message) bool {
	may, quiet := m.MayPushTo(r.member)
	return may && !quiet && m.Seq > r.read
}

func isReply(m *state.Message) bool { return m.Is(state.TraitThreadReply) }

// isPlain reports whether an update has all entries of its range, and none is a reply.
func isPlain(u *tail.ChatUpdate) bool {
	return u.Preview.Offset-u.After == wire.Offset(len(u.Messages)) && !slices.ContainsFunc(u.Messages, isReply)
}

// needsRead reports whether a batch may stand for more than its ordinary messages.
func (f *followedLog) needsRead(b *tail.Batch) bool {
	if f.behind || b.Upto == 0 && f.hasTopics { // the entries that point to topics are withheld
		return true
	}
	return slices.ContainsFunc(b.Entries, func(e *state.Entry) bool {
		return e.Kind == state.EntryTopic || e.EndsStream() || e.IsNewMessage() && isReply(e.Message)
	})
}

// deferRead is [messageStream.continues] for a range that has to be read.
func (s *messageStream) deferRead(r state.LogRange, covered, joined wire.Offset) bool {
	d, waits := s.deferred[r.Conversation]
	if !waits {
		d = deferredRead{state.LogRange{Conversation: r.Conversation, After: covered, Upto: covered}, joined}
	}
	if d.Upto >= r.Upto {
		return true
	}
	if d.Upto < r.After || d.joined != joined || s.isCursorFull() {
		return false
	}
	if s.deferred == nil {
		s.deferred = map[wire.ConversationID]deferredRead{}
	}
	d.Upto = r.Upto
	s.deferred[r.Conversation] = d
	return true
}

func (s *messageStream) readDeferred(ctx context.Context) error {
	for part := range slices.Chunk(slices.Sorted(maps.Keys(s.deferred)), logsAtOnce) {
		ranges, rows := make([]state.LogRange, len(part)), make(map[wire.ConversationID]*state.ChatRow, len(part))
		for i, id := range part {
			ranges[i], rows[id] = s.deferred[id].LogRange, &state.ChatRow{Joined: s.deferred[id].joined}
		}
		ends, err := s.readLogs(ctx, ranges, rows)
		if err != nil {
			return err
		}
		for _, p := range ends {
			if f := s.followed[p.Conversation]; f != nil && !p.Pushed {
				f.caughtUp(p)
			} else if f != nil {
				s.missed = true // it has become small
			} else {
				s.cover(p.Conversation, p.Upto) // where its update ends, which the inbox will reach
			}
		}
		if err := s.flush(ctx); err != nil {
			return err
		}
	}
	return nil
}

// silenceBanned clears Notify of the streamed messages whose senders the app has banned, which are not pushed
// either. Such a ban is in the sender's slot, so the conversation's shard cannot take it into account.
func (s *messageStream) silenceBanned(ctx context.Context, ranges []state.LogRange, pages map[wire.ConversationID]*state.MessagePage) error {
	bans, ok := s.Host.(frontend.BanChecker)
	if !ok {
		return nil
	}
	banned := map[wire.UserID]bool{"": false} // the app itself
	for _, r := range ranges {
		messages := pages[r.Conversation].Complete
		for i, m := range messages {
			if !m.Notify || !m.Message.Is(state.TraitStreamed) {
				continue
			}
			from := m.Message.From
			if _, known := banned[from]; !known {
				var err error
				if banned[from], err = bans.IsBanned(ctx, s.App, from); err != nil {
					return err
				}
			}
			messages[i].Notify = !banned[from]
		}
	}
	return nil
}
