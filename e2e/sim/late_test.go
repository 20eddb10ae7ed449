package sim

import (
	"context"
	"time"

	"github.com/quorate/quorate/client"
	"github.com/quorate/quorate/wire"
)

// lateNotify: a node takes a request and is cut off from everybody. The client asks again elsewhere,
// and then changes its mind. When the node is back, its copy must not undo that.
func lateNotify(s *stage) {
	edge := s.except(s.leader(1))[0]
	ann := s.client(edge, "ann")
	ids := []wire.ConversationID{s.conversation(ann, "ben"), s.conversation(ann, "eve")}
	notify := func(how client.Notify) error {
		return s.within(6*time.Second, func(ctx context.Context) error {
			_, err := ann.Chats().SetNotify(ctx, how, ids...)
			return err
		})
	}
	want := func(how client.Notify) {
		if chats, err := ann.Chats().Get(s.ctx, ids...); err != nil || len(chats) != 2 || chats[0].Notify != how || chats[1].Notify != how {
			s.problem("A20: ann has set two chats to notify %d, and reads %+v: %v", how, chats, err)
		}
	}
	if err := notify(client.NotifyQuiet); err != nil {
		s.problem("A14: set how to notify: %v", err)
	}
	want(client.NotifyQuiet)
	others := []int{s.except(edge)[0].index, s.except(edge)[1].index}
	peers, clients := both([]int{edge.index}, others), both([]int{edge.index}, []int{everyClient})
	s.links.cut(peers, true)
	s.later(20*time.Millisecond, func() {
		s.links.cut(clients, true)
		s.links.breakAll(edge.index, everyClient)
	})
	if first, second := notify(client.NotifyNothing), notify(client.NotifyAll); first != nil || second != nil {
		s.problem("A14: two nodes of three do not answer: %v, %v", first, second)
	}
	s.links.cut(append(peers, clients...), false)
	time.Sleep(12 * time.Second)
	want(client.NotifyAll)
}
