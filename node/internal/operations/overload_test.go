package operations

import (
	"errors"
	"fmt"
	"log/slog"
	"testing"

	"github.com/quorate/quorate/node/internal/admission"
	"github.com/quorate/quorate/node/internal/protocol"
	"github.com/quorate/quorate/node/session"
	"github.com/quorate/quorate/wire"
	"github.com/quorate/quorate/wire/pb"
)

// TestOverloadKeepsOrder: no command overtakes a refused one of its conversation.
func TestOverloadKeepsOrder(t *testing.T) {
	overloaded := false
	d, s := &Dispatcher{Context: t.Context(), Admission: admission.NewController(2, slog.New(slog.DiscardHandler)), ShardFull: func(wire.Slot) bool { return overloaded }}, new(session.Session)
	refuses := func(req *pb.Request) bool {
		c := Of(req).newCall(protocol.Caller{App: "app", User: "ann"}, req)
		c.Dispatcher, c.to = d, s
		refusal, refused := errors.AsType[*wire.Error](c.checkOverload())
		if refused && (refusal.Code != wire.CodeUnavailable || refusal.RetryAfter <= 0) {
			t.Errorf("refused with %+v", refusal)
		}
		return refused
	}
	send := func(id string, n uint64) *pb.Request {
		return &pb.Request{N: n, Op: &pb.Request_SendMessage{SendMessage: &pb.SendMessage{Conversation: id}}}
	}
	recall := func(id string, n uint64) *pb.Request {
		return &pb.Request{N: n, Op: &pb.Request_RecallMessage{RecallMessage: &pb.RecallMessage{Conversation: id}}}
	}
	for i, step := range []struct {
		overloaded bool
		req        *pb.Request
		refused    bool
	}{
		{false, send("tea", 1), false},
		{true, send("tea", 2), true},
		{true, recall("cake", 1), false},
		{false, &pb.Request{N: 1, Op: &pb.Request_EnterRoom{EnterRoom: &pb.EnterRoom{Conversation: "tea"}}}, false}, // numbered for the user
		{false, send("tea", 3), true},
		{false, recall("tea", 4), true},
		{false, send("cake", 2), false},
		{false, send("tea", 2), false},
		{false, send("tea", 3), false},
	} {
		if overloaded = step.overloaded; refuses(step.req) != step.refused {
			t.Errorf("step %d: refused: %v", i, !step.refused)
		}
	}
	overloaded = true
	var refused []string
	for i := range 1000 {
		if id := fmt.Sprint(i); refuses(send(id, 1)) {
			refused = append(refused, id)
		}
	}
	overloaded = false
	for _, id := range refused {
		if !refuses(send(id, 2)) {
			t.Fatalf("a send to %s overtakes a refused one", id)
		}
	}
	if len(refused) == 0 {
		t.Error("nothing was refused")
	}
}
