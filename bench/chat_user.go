package bench

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"
	"time"

	"github.com/quorate/quorate/client"
	"github.com/quorate/quorate/wire"
)

// chatPage is how many chats, or messages, an app loads for one screen.
const chatPage = 20

// chatUser is a signed-in user whose app watches the chat list.
type chatUser struct {
	client *client.Client
	listed chan struct{} // closed when the first page of the list has arrived
	reader sync.WaitGroup

	mu      sync.Mutex // also guards the views
	views   map[wire.ConversationID]*chatView
	hasPage bool
}

// signIn does what an app does when it starts: it subscribes to the user's log, which makes
// them online, watches the chat list, and waits for its first page.
func (t Target) signIn(ctx context.Context, i int, user wire.UserID, counted *traffic, disconnected func(error)) (*chatUser, error) {
	ctx, cancel := context.WithTimeout(ctx, drainTimeout)
	defer cancel()
	u := &chatUser{listed: make(chan struct{}), views: map[wire.ConversationID]*chatView{}}
	var err error
	u.client, err = t.dial(ctx, i, user, manyPending, counted.count, func(o *client.Options) {
		o.Handlers.Chats = func(c client.ChatsChanged) { u.listChanged(c, time.Now()) }
		o.Handlers.Disconnected = disconnected
	})
	if err != nil {
		return nil, fmt.Errorf("sign in: %w", err)
	}
	if err := u.watch(ctx, disconnected); err != nil {
		u.close()
		return nil, err
	}
	return u, nil
}

func (u *chatUser) watch(ctx context.Context, lost func(error)) error {
	own, err := u.client.Subscribe(ctx, client.FromEnd)
	if err != nil {
		return fmt.Errorf("subscribe to the user's log: %w", err)
	}
	u.reader.Go(func() {
		for _, err := range own.Entries(context.Background()) { // drains the log until the client is closed
			if err != nil && !errors.Is(err, client.ErrClosed) && lost != nil {
				lost(err)
			}
		}
	})
	if err := u.client.Chats().Watch(ctx, chatPage); err != nil {
		return fmt.Errorf("watch the chat list: %w", err)
	}
	select {
	case <-u.listed:
		return nil
	case <-ctx.Done():
		return fmt.Errorf("wait for the chat list: %w", context.Cause(ctx))
	}
}

func (u *chatUser) close() {
	_ = u.client.Close()
	u.reader.Wait()
}

// listChanged passes an update of the chat list to the open conversations.
func (u *chatUser) listChanged(c client.ChatsChanged, now time.Time) {
	u.mu.Lock()
	defer u.mu.Unlock()
	if !u.hasPage {
		u.hasPage = true
		close(u.listed)
	}
	for i := range c.Chats {
		if chat := &c.Chats[i]; chat.Last != nil && u.views[chat.ID] != nil {
			u.views[chat.ID].listLocked(chat.Last.Seq, chat.Read, now)
		}
	}
	if !c.Reset || c.Next == "" || len(c.Chats) == 0 {
		return
	}
	// A reset contains only the first page, so older chats are not counted as missing.
	oldest := c.Chats[len(c.Chats)-1].Active
	for id, v := range u.views {
		if !v.receivedTime.After(oldest) && !slices.ContainsFunc(c.Chats, func(chat client.Chat) bool { return chat.ID == id }) {
			v.listLocked(v.received, v.received, now)
		}
	}
}

// chatView is one user's view of an open conversation. It checks that each message for the user
// arrives, that their chat list shows it, and that the list then shows it as read.
type chatView struct {
	outbox

	user  *chatUser
	tally *chatTally

	// user.mu guards these fields.
	expected     int       // messages from others that have not arrived; negative if one arrived although its send failed
	received     wire.Seq  // the last message that has arrived; it was also marked as read
	receivedTime time.Time // the server timestamp of that message
	unlisted     []arrival // messages that the list does not show yet
	listed, read wire.Seq  // the last message and the read cursor that the list shows
	listedAt     time.Time
}

// arrival is a message that a user has received.
type arrival struct {
	seq wire.Seq
	due time.Time
}

// open starts a view of a conversation.
func (u *chatUser) open(conv *client.Conversation, tally *chatTally) *chatView {
	v := &chatView{outbox: outbox{Conversation: conv}, user: u, tally: tally}
	u.mu.Lock()
	defer u.mu.Unlock()
	u.views[conv.ID()] = v
	return v
}

func (v *chatView) close() {
	v.user.mu.Lock()
	defer v.user.mu.Unlock()
	delete(v.user.views, v.ID())
}

// expect adds n to the number of messages that must arrive.
func (v *chatView) expect(n int) {
	v.user.mu.Lock()
	defer v.user.mu.Unlock()
	v.expected += n
}

// receive records the delivery of a message.
func (v *chatView) receive(m *client.Message, due, now time.Time) {
	p := v.tally.at(due)
	p.delivery.Record(now.Sub(due))
	v.user.mu.Lock()
	defer v.user.mu.Unlock()
	v.expected--
	v.received, v.receivedTime = m.Seq, m.Time
	if m.Seq <= v.listed {
		p.list.Record(v.listedAt.Sub(due))
	} else {
		v.unlisted = append(v.unlisted, arrival{m.Seq, due})
	}
}

// listLocked records the last message and the read cursor that the chat list shows.
func (v *chatView) listLocked(last, read wire.Seq, now time.Time) {
	if last > v.listed {
		v.listed, v.listedAt = last, now
	}
	v.read = max(v.read, read)
	v.unlisted = slices.DeleteFunc(v.unlisted, func(a arrival) bool {
		if a.seq <= last {
			v.tally.at(a.due).list.Record(now.Sub(a.due))
		}
		return a.seq <= last
	})
}

// pending returns how many messages have yet to arrive or appear in the list. cursors is 1 if the list does not show
// the read cursor yet, and otherwise 0.
func (v *chatView) pending() (messages, cursors int) {
	v.user.mu.Lock()
	defer v.user.mu.Unlock()
	if v.read < v.received {
		cursors = 1
	}
	return max(v.expected, 0) + len(v.unlisted), cursors
}
