package client

import (
	"fmt"
	"testing"
	"testing/synctest"

	"google.golang.org/protobuf/proto"

	"github.com/quorate/quorate/wire"
	"github.com/quorate/quorate/wire/pb"
)

func directChats(version uint32, peers ...string) []*pb.Chat {
	return each(peers, func(peer string) *pb.Chat {
		return &pb.Chat{Conversation: "with-" + peer, Peer: peer, PeerVersion: version}
	})
}

func (w *watchTest) watchChats() {
	w.Helper()
	if err := w.client.Chats().Watch(w.Context(), 5); err != nil {
		w.Fatal(err)
	}
	w.expectWatch("", nil)
}

func (w *watchTest) pushChats(e *pb.ChatsChanged) {
	w.cluster.events("tom", &pb.Events{Chats: e})
	synctest.Wait()
}

func (w *watchTest) expectWatch(cursor string, peers map[string]uint32) {
	w.Helper()
	want := &pb.WatchChats{Limit: 5, Resume: cursor, Peers: peers}
	if got := w.request().GetWatchChats(); !proto.Equal(got, want) {
		w.Fatalf("request %v, want %v", got, want)
	}
}

func TestChatWatchResumes(t *testing.T) {
	withWatches(t, func(w *watchTest) {
		w.cluster.chatPage = directChats(1, "ann", "bob", "cat")
		w.watchChats()
		w.pushChats(&pb.ChatsChanged{Reset_: true, Cursor: "1", Next: "more", Chats: directChats(1, "ann", "bob")})
		w.pushChats(&pb.ChatsChanged{Cursor: "2", Chats: append(directChats(2, "ann"), &pb.Chat{Conversation: "group"}), Gone: []string{"with-bob"}})
		if _, err := w.list.More(w.Context(), w.client.Chats()); err != nil {
			w.Fatal(err)
		}
		w.reconnect()
		w.expectWatch("2", map[string]uint32{"ann": 2, "cat": 1})
		w.pushChats(&pb.ChatsChanged{Cursor: "3"})
		if all, _ := w.list.All(); len(all) != 3 {
			w.Errorf("%d chats after resuming, want 3", len(all))
		}
		w.pushChats(&pb.ChatsChanged{Reset_: true, Cursor: "4", Chats: directChats(3, "dan")})
		w.reconnect()
		w.expectWatch("4", map[string]uint32{"dan": 3})
	})
}

func TestChatWatchStartsOver(t *testing.T) {
	longIDs := each(numbers(300), func(n string) string { return fmt.Sprintf("%060s", n) })
	for name, change := range map[string]func(*watchTest){
		"no cursor": func(w *watchTest) { w.pushChats(&pb.ChatsChanged{}) },
		"a new watch before its reset": func(w *watchTest) {
			w.watchChats()
			w.pushChats(&pb.ChatsChanged{Cursor: "of the earlier watch"})
		},
		"too many peers": func(w *watchTest) {
			w.pushChats(&pb.ChatsChanged{Cursor: "2", Chats: directChats(1, numbers(wire.MaxWatched+1)...)})
		},
		"too large for a frame": func(w *watchTest) { w.pushChats(&pb.ChatsChanged{Cursor: "2", Chats: directChats(1, longIDs...)}) },
	} {
		t.Run(name, func(t *testing.T) {
			withWatches(t, func(w *watchTest) {
				w.watchChats()
				w.pushChats(&pb.ChatsChanged{Reset_: true, Cursor: "1"})
				change(w)
				w.reconnect()
				w.expectWatch("", nil)
			})
		})
	}
}
