package chat

import (
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"google.golang.org/protobuf/proto"

	"github.com/quorate/quorate/shard/state"
	"github.com/quorate/quorate/virtual"
	"github.com/quorate/quorate/wire"
	"github.com/quorate/quorate/wire/pb"
)

// watchedChat is Tom's view of his direct chat with Ann.
type watchedChat struct {
	*testHost
	client Client
	id     wire.ConversationID

	pushes sync.Mutex
	last   *pb.ChatsChanged
}

func newWatchedChat(t *testing.T) *watchedChat {
	t.Helper()
	w := &watchedChat{testHost: newTestHost(t), id: state.PairOf("tom", "ann")}
	w.client.Host, w.client.App, w.client.User = w.testHost, "app", "tom"
	w.do("ann", &state.SetProfile{User: "ann", Name: new("Ann")})
	w.do("tom", &state.OpenChats{User: "tom"})
	w.do("tom", &state.OpenPair{User: "tom", Other: "ann"})
	w.do("tom", &state.Relate{User: "tom", Other: "ann", Deed: state.DeedAsk})
	w.send()
	w.runJobs()
	w.cool()
	return w
}

func (w *watchedChat) watch() { newChatWatch(w.client, w, newStepLimit()).restart(defaultChats) }

func (w *watchedChat) Push(frame []byte, _ bool) bool {
	w.pushes.Lock()
	defer w.pushes.Unlock()
	var f pb.ServerFrame
	if err := proto.Unmarshal(frame, &f); err != nil {
		w.t.Error(err)
	}
	w.last = f.GetEvents().GetChats()
	return true
}

func (w *watchedChat) send() {
	w.do("ann", &state.SendMessage{Conversation: w.id, Body: []byte("tea?"), Mentions: []wire.UserID{"tom"}})
}

func (w *watchedChat) mark(seq wire.Seq) {
	w.do("tom", &state.MoveCursors{Moves: []state.CursorMove{{Conversation: w.id, User: "tom", Read: seq}}})
}

func (w *watchedChat) cool() {
	time.Sleep(time.Minute) // virtual time
	w.runJobs()
}

// expect compares the last push with a fresh read, and the number of queries that it took.
func (w *watchedChat) expect(after string, queries int) {
	w.t.Helper()
	w.runJobs()
	time.Sleep(time.Second) // virtual time
	if got := w.takeQueries(); got != queries {
		w.t.Errorf("%s took %d queries, want %d", after, got, queries)
	}
	l, err := list(w.t.Context(), w.client, &state.DeskQuery{Limit: defaultChats})
	if err != nil {
		w.t.Fatal(err)
	}
	w.takeQueries()
	w.pushes.Lock()
	defer w.pushes.Unlock()
	if live := (&pb.ChatPage{Chats: w.last.GetChats(), Totals: w.last.GetTotals()}); !proto.Equal(live, l.shown()) {
		w.t.Errorf("after %s the client has\n%v\nwant\n%v", after, live, l.shown())
	}
}

func TestWatchQueries(t *testing.T) {
	const wholeRead = 4 // the list, the conversation, the peer's profile and the remark
	virtual.Test(t, func(t *testing.T) {
		w := newWatchedChat(t)
		w.watch()
		w.expect("the first page", wholeRead)
		w.send()
		w.expect("a message in a cold chat", wholeRead)
		w.send()
		w.expect("a message in a warm chat", 0)
		w.mark(2)
		w.expect("reading some", wholeRead)
		w.mark(3)
		w.expect("reading all", 0)

		w.send()
		synctest.Wait() // the watch pauses, so one step gets what follows
		w.send()
		w.mark(5)
		w.send()
		w.expect("reading between two messages", 0)
		w.cool()
		w.expect("cooling", 2)

		w.send()
		w.expect("another message", wholeRead)
		time.Sleep(time.Minute) // virtual time
		w.mark(7)
		synctest.Wait()
		w.do("tom", &state.SetFriend{User: "tom", Other: "ann", Remark: new("Annie")})
		w.expect("a new remark while cooling", wholeRead)
		w.send()
		w.expect("a message with a remark", wholeRead)
		w.cool()
		w.expect("cooling with a remark", wholeRead)
	})
}

func TestWatchSeesARenameBeforeItsSubscription(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		w := newWatchedChat(t)
		w.beforeFollow = func(log state.LogKey) {
			if log.Pulse == state.PulseCard {
				w.do("ann", &state.SetProfile{User: "ann", Name: new("Anna")})
			}
		}
		w.watch()
		w.expect("two reads and a comparison", 4+2+4)
	})
}
