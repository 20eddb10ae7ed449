package bench

import (
	"errors"
	"math"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/quorate/quorate/client"
	"github.com/quorate/quorate/wire"
)

// TestChatSet: conversations are distinct, have distinct members of whom the first is connected,
// and have the documented mix.
func TestChatSet(t *testing.T) {
	// As many conversations as these users can have direct chats.
	data := ChatData{Users: 200, Population: 4000, Conversations: 19_800, Online: 0.5, BodyBytes: 8}
	if err := (Chat{Load: Load{Rate: 1, Limit: 1, Duration: time.Second}, ChatData: data}).Validate(); err != nil {
		t.Fatal(err)
	}
	s := newChatSet("a", data)
	ids := map[wire.ConversationID]bool{}
	var direct, bothOnline, large int
	for i := range s.Conversations {
		members := s.members(i)
		ids[s.id(i, members)] = true
		sorted := slices.Compact(slices.Sorted(slices.Values(members)))
		if members[0] >= s.Users || len(sorted) != len(members) || sorted[len(sorted)-1] >= s.Population {
			t.Fatalf("conversation %d has the members %v", i, members)
		}
		switch {
		case len(members) == largestGroup:
			large++
		case len(members) == 2 && members[1] < s.Users:
			direct, bothOnline = direct+1, bothOnline+1
		case len(members) == 2:
			direct++
		}
	}
	if len(ids) != s.Conversations || direct != 18_806 || large != 4 || math.Abs(float64(bothOnline)/float64(direct)-0.5) > 0.02 {
		t.Errorf("%d ids, %d direct chats of which %d have both online, %d large groups", len(ids), direct, bothOnline, large)
	}
	other := data
	other.Online = 1
	if newChatSet("a", data) != s || newChatSet("a", other).name == s.name {
		t.Error("a set must be found by its name and parameters, and only by both")
	}
}

// TestChatZipf compares the share of the most popular conversations with the sum of their weights.
func TestChatZipf(t *testing.T) {
	const conversations, top, draws = 100_000, 1000, 50_000
	s := chatSet{ChatData: ChatData{Conversations: conversations}}
	for _, exponent := range []float64{0, 0.8, 1, 1.5} {
		var head, all, got float64
		for i := range conversations {
			if all += math.Pow(float64(i+zipfOffset), -exponent); i < top {
				head = all
			}
		}
		rng := newRNG(1)
		for range draws {
			if s.pick(rng, exponent) < top {
				got++
			}
		}
		if math.Abs(got/draws-head/all) > 0.007 {
			t.Errorf("exponent %v: the top %d get %.3f of the messages, want %.3f", exponent, top, got/draws, head/all)
		}
	}
}

// TestChatVerdict: whatever is lost or late on the way to a recipient fails a step, and a lost
// message is in the percentiles.
func TestChatVerdict(t *testing.T) {
	start := time.Unix(1000, 0)
	due := start.Add(1500 * time.Millisecond)
	after := func(ms int) time.Time { return due.Add(time.Duration(ms) * time.Millisecond) }
	message := &client.Message{Seq: 7, Time: due}
	receive := func(ms int) func(*chatView) { return func(v *chatView) { v.receive(message, due, after(ms)) } }
	list := func(ms int, c client.ChatsChanged) func(*chatView) {
		return func(v *chatView) { v.user.listChanged(c, after(ms)) }
	}
	shown := func(read wire.Seq) client.ChatsChanged {
		return client.ChatsChanged{Chats: []client.Chat{{ID: "c", Last: message, Read: read}}}
	}
	reset := func(active time.Time) client.ChatsChanged {
		return client.ChatsChanged{Reset: true, Next: "more", Chats: []client.Chat{{ID: "other", Active: active}}}
	}
	fail := func(v *chatView) { v.tally.fail(due, errors.New("no history")) }
	type events []func(*chatView)
	for _, c := range []struct {
		name, want string
		events     events
	}{
		{"all arrives", "", events{receive(5), list(200, shown(7))}},
		{"the list is first", "", events{list(3, shown(0)), receive(5), list(2000, shown(7))}},
		{"below the first page", "", events{receive(5), list(200, reset(after(100)))}},
		{"lost", "1 deliveries are missing", nil},
		{"late", "delivery p99 above", events{receive(150), list(200, shown(7))}},
		{"not listed", "1 messages are missing from chat lists", events{receive(5)}},
		{"absent from its page", "1 messages are missing from chat lists", events{receive(5), list(200, reset(start))}},
		{"listed late", "chat list p99 above", events{receive(5), list(1500, shown(7))}},
		{"cursor lost", "1 read cursors are missing", events{receive(5), list(200, shown(6))}},
		{"a read fails", "no history", events{receive(5), list(200, shown(7)), fail}},
	} {
		tally := newChatTally(start, 2500*time.Millisecond, time.Second)
		u := &chatUser{listed: make(chan struct{}), views: map[wire.ConversationID]*chatView{}}
		v := u.open(new(client.Client).Conversation("c"), tally)
		tally.at(due).expected.Add(1)
		v.expect(1)
		for _, event := range c.events {
			event(v)
		}
		f := tally.sum(Figures{Messages: 1})
		_, f.CursorsMissing = v.pending()
		if got := f.judge(&Search{P99: 100 * time.Millisecond}); !strings.Contains(got, c.want) || (got == "") != (c.want == "") {
			t.Errorf("%s: the verdict is %q, want %q", c.name, got, c.want)
		}
		if lost := c.events == nil; lost != (f.Delivery.P99 > 1e6) || lost != (tally.row(1).Missing == 1) {
			t.Errorf("%s: delivery %v, and the second interval is %+v", c.name, f.Delivery, tally.row(1))
		}
		if first, second, last := tally.row(0), tally.row(1), tally.row(2); first.Delivery.Max != 0 || second.Delivery != f.Delivery || last.End != 2.5 {
			t.Errorf("%s: the intervals are %+v, %+v and %+v", c.name, first, second, last)
		}
	}
}
