package state

import (
	"bytes"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/quorate/quorate/shard/kernel"
	"github.com/quorate/quorate/wire"
)

func (s *rowScenario) writeCalls() {
	if s.level < 13 {
		return
	}
	for _, users := range [][2]wire.UserID{{"ann", forgotten}, {forgotten, "ann"}} {
		start := &StartCall{Conversation: "tea", Users: users[1:], TimeoutMillis: 60_000, CallOptions: CallOptions{Data: "of " + string(users[0])}}
		s.done(users[0], start)
		ref := CallRef{"tea", string(s.done(users[0], start).MessageID)}
		s.done(users[1], &AnswerCall{CallRef: ref, State: CallRejected, Data: "of " + string(users[1])})
	}
}

// callWorld has the group "tea" of ann, bob, cat and dan.
type callWorld struct{ *rowScenario }

func newCallWorld(t *testing.T) callWorld {
	w := callWorld{&rowScenario{world: newWorld(t, 1)}}
	w.level = kernel.MaxLevel
	w.done("ann", &CreateConversation{ID: "tea", Preset: PresetBasic, Members: []wire.UserID{"bob", "cat", "dan"}})
	return w
}

func ringIn(id wire.ConversationID, users ...wire.UserID) *StartCall {
	return &StartCall{Conversation: id, Users: users, TimeoutMillis: 30_000, CallOptions: CallOptions{Data: "agenda"}}
}

func (w callWorld) start(caller wire.UserID, c *StartCall) CallRef {
	return CallRef{c.Conversation, string(w.done(caller, c).MessageID)}
}

func (w callWorld) expect(want string, got ...any) {
	w.t.Helper()
	if text := strings.TrimSpace(fmt.Sprintln(got...)); text != want {
		w.t.Errorf("got %s, want %s", text, want)
	}
}

func (w callWorld) answer(user wire.UserID, ref CallRef, with CallState) kernel.Refusal {
	return w.do(user, &AnswerCall{CallRef: ref, State: with, Data: "by-" + string(user)}).Refusal
}

var callStateNames = [...]string{"", "ringing", "accepted", "rejected", "cancelled", "timed-out"}

// states returns the invitees' states and data, or why the user cannot read the call.
func (w callWorld) states(user wire.UserID, ref CallRef) (all []string) {
	call, err := w.shards[0].Calls.Get(Reader{worldApp, ref.Conversation, user}, ref.ID)
	if err != nil {
		return []string{err.Error()}
	}
	for _, i := range call.Invitees {
		all = append(all, strings.TrimSuffix(callStateNames[i.State]+":"+i.Data, ":"))
	}
	return all
}

// steps returns the steps and the records in a log.
func (w callWorld) steps(user wire.UserID, id wire.ConversationID) (all []string) {
	page, err := w.shards[0].ReadLog(LogQuery{Log: LogKey{App: worldApp, Conversation: id}, Reader: user})
	if err != nil {
		w.t.Fatal(err)
	}
	for _, e := range page.Entries {
		if _, now := e.CallStep(); e.Kind.IsCallStep() {
			all = append(all, fmt.Sprint(callStateNames[now], e.Users))
		} else if e.Kind == EntryMessage {
			all = append(all, fmt.Sprintf("%s:unread=%t", e.Message.Body, e.Message.Counted))
		}
	}
	return all
}

// notified delivers the outbox, and returns how many changes a user's log has, and where calls ring for them.
func (w callWorld) notified(user wire.UserID) string {
	w.settle()
	ids, err := w.shards[0].Calls.Conversations(worldApp, user)
	if err != nil {
		w.t.Fatal(err)
	}
	return fmt.Sprint(len(slices.DeleteFunc(w.userEntries(user), func(e *Entry) bool { return e.Kind != EntryCallChanged })), ids)
}

func (w callWorld) joins(user wire.UserID, ref CallRef) any {
	speaks, err := w.shards[0].Calls.MayJoin(Reader{worldApp, ref.Conversation, user}, ref.ID, 0)
	if err != nil {
		return err
	}
	return speaks
}

func (w callWorld) pushed(ref CallRef) []wire.UserID {
	_, users, err := w.shards[0].Calls.ToPush(worldApp, ref)
	if err != nil {
		w.t.Fatal(err)
	}
	return users
}

func (w callWorld) stores(text string) bool {
	return slices.ContainsFunc(w.rows(), func(r Row) bool { return bytes.Contains(r.Value, []byte(text)) })
}

func TestGroupCall_TXG130_TXG131_TXG132_TXG134_TXG135_TXM85(t *testing.T) {
	w := newCallWorld(t)
	w.done("ann", &AddMembers{Conversation: "tea", Users: []wire.UserID{"eve"}})
	ref := w.start("ann", ringIn("tea", "bob", "cat", "dan", "bob"))
	w.expect("1 [tea] 1 [tea] 0 []", w.notified("ann"), w.notified("bob"), w.notified("eve"))
	w.expect("done conflict done", w.answer("bob", ref, CallAccepted), w.answer("bob", ref, CallRejected), w.answer("cat", ref, CallRejected))
	w.expect("forbidden forbidden not a member", w.answer("eve", ref, CallAccepted), w.answer("ann", ref, CallAccepted), w.answer("joe", ref, CallAccepted))
	w.expect("not found invalid", w.answer("dan", CallRef{"tea", "other"}, CallAccepted), w.answer("dan", ref, CallTimedOut))
	w.expect("2 [tea] 2 [] [dan]", w.notified("ann"), w.notified("bob"), w.pushed(ref))
	w.expect("true true forbidden forbidden", w.joins("ann", ref), w.joins("bob", ref), w.joins("cat", ref), w.joins("dan", ref))
	w.stamp += 29_999
	w.sweep()
	w.expect("[accepted:by-bob rejected:by-cat ringing]", w.states("eve", ref))
	w.stamp++ // the timer has not run yet
	w.expect("conflict conflict", w.answer("dan", ref, CallAccepted), w.answer("ann", ref, CallCancelled))
	w.sweep()
	w.expect("[ringing[bob cat dan] accepted[bob] rejected[cat] timed-out[dan] [call]:unread=true]", w.steps("eve", "tea"))
	w.expect("[0 0 0 1 0]", w.unread("tea", "ann", "bob", "cat", "dan", "eve"))
	w.expect("3 [] 2 [] true", w.notified("ann"), w.notified("dan"), w.joins("bob", ref))
	w.stamp += callKeptMillis
	w.sweep()
	w.expect("[not found] false", w.states("ann", ref), w.stores("by-bob"))
}

func TestCancelCall_TXG133(t *testing.T) {
	w := newCallWorld(t)
	ref := w.start("ann", ringIn("tea"))
	w.expect("forbidden done conflict conflict", w.answer("bob", ref, CallCancelled), w.answer("ann", ref, CallCancelled), w.answer("ann", ref, CallCancelled), w.answer("bob", ref, CallAccepted))
	w.expect("[ringing[bob cat dan] cancelled[bob cat dan] [missed call]:unread=true] gone []", w.steps("bob", "tea"), w.joins("ann", ref), w.pushed(ref))
	w.done("ann", &RecallMessage{Conversation: "tea", ID: wire.NewMessageID("tea", w.stamp, 1)})
	w.expect("false", w.stores("agenda"))

	ref = w.start("ann", ringIn("tea", "bob", "cat"))
	w.expect("done done [accepted:by-bob cancelled:by-]", w.answer("bob", ref, CallAccepted), w.answer("", ref, CallCancelled), w.states("ann", ref))
}

func TestConcurrentCalls_TXG136(t *testing.T) {
	w := newCallWorld(t)
	var refs []CallRef
	for range maxRingingPerCaller {
		refs = append(refs, w.start("ann", ringIn("tea", "bob")), w.start("cat", ringIn("tea", "bob")))
	}
	w.expect("limit", w.do("ann", ringIn("tea", "dan")).Refusal)
	w.expect("done done", w.answer("bob", refs[0], CallAccepted), w.answer("bob", refs[1], CallAccepted))
	w.expect("20 [tea]", w.notified("bob")) // all in one outbox row
	ringing, err := w.shards[0].Calls.Ringing(Reader{worldApp, "tea", "bob"}, true)
	w.expect("18 true <nil>", len(ringing), ringing[0].CallRef == refs[19], err)
	for range maxUndeliveredCalls {
		w.answer("dan", w.start("dan", ringIn("tea", "bob")), CallCancelled)
	}
	w.expect("backlogged", w.do("dan", ringIn("tea", "bob")).Refusal)
}

func TestRefusedCallsChangeNothing(t *testing.T) {
	w := newCallWorld(t)
	w.done("ann", &CreateConversation{ID: "hall", Preset: PresetRoom})
	w.done("ann", &CreateConversation{ID: "large", Preset: PresetBasic, Members: numberedUsers(MaxInvitees + 1)})
	before := len(w.rows())
	for c, want := range map[kernel.Command]string{
		ringIn("tea", "bob", "joe"): "not a member", ringIn("tea", "ann"): "invalid", ringIn("hall", "bob"): "invalid",
		ringIn("large"): "limit", ringIn("nowhere"): "not found",
		&StartCall{Conversation: "tea", TimeoutMillis: MaxCallTimeoutMillis + 1}:                "limit",
		&SendMessage{Conversation: "tea", More: &SendMore{Carried: Carried{Traits: TraitCall}}}: "invalid",
	} {
		w.expect(want, w.do("ann", c).Refusal)
	}
	w.expect("0", len(w.rows())-before)
}

func TestCallsObeyMutesAndBlocks(t *testing.T) {
	w := newCallWorld(t)
	ref := w.start("ann", ringIn("tea"))
	w.done("", &Mute{Conversation: "tea", Users: []wire.UserID{"bob"}})
	w.done("cat", &Notify{Conversation: "tea", Ignore: true})
	w.done("dan", &RemoveMembers{Conversation: "tea", Users: []wire.UserID{"dan"}})
	w.expect("[bob] done [accepted ringing ringing] false", w.pushed(ref), w.answer("bob", ref, CallAccepted), w.states("ann", ref), w.joins("bob", ref))

	pair := PairOf("ann", "eve")
	w.done("ann", &OpenPair{User: "ann", Other: "eve"})
	w.done("eve", &Relate{User: "eve", Other: "ann", Deed: DeedBlock})
	ref = w.start("ann", ringIn(pair))
	w.expect("[ringing] true", w.states("ann", ref), w.joins("ann", ref))
	w.expect("[not found] not found []", w.states("eve", ref), w.answer("eve", ref, CallAccepted), w.pushed(ref))
	w.stamp += 30_000
	w.sweep()
	w.expect("[ringing[eve] timed-out[eve] [missed call]:unread=true] [] 0 []", w.steps("ann", pair), w.steps("eve", pair), w.notified("eve"))
}

func TestErasureEndsCalls(t *testing.T) {
	w := newCallWorld(t)
	from, to := w.start("cat", ringIn("tea", "bob")), w.start("ann", &StartCall{Conversation: "tea", Users: []wire.UserID{"cat", "dan"}, TimeoutMillis: 1000})
	w.settle()
	w.erase(Erasure{User: "cat"})
	w.expect("[cancelled] [cancelled ringing] 2 [] false", w.states("bob", from), w.states("ann", to), w.notified("bob"), w.stores("agenda"))
}

func TestCallsObeyRetention(t *testing.T) {
	w := newCallWorld(t)
	w.done("", &Retain{Conversation: "tea", Millis: 60_000, Own: true})
	w.answer("bob", w.start("ann", ringIn("tea", "bob")), CallAccepted)
	w.expect("true", w.stores("agenda"))
	w.stamp += 60_000
	w.sweep()
	w.expect("false", w.stores("agenda"))
}

func TestCallsObeySlowMode(t *testing.T) {
	w := newCallWorld(t)
	w.done("", &SetPolicy{Conversation: "tea", Change: PolicyChange{SlowMillis: new(int64(60_000))}})
	w.expect("not a member", w.do("bob", ringIn("tea", "joe")).Refusal)
	ref := w.start("bob", ringIn("tea", "cat"))
	w.expect("true true", w.do("bob", ringIn("tea")).Refusal == kernel.TooSoon, w.do("bob", &SendMessage{Conversation: "tea"}).Refusal == kernel.TooSoon)
	w.expect("done [ringing[cat] cancelled[cat] [missed call]:unread=true]", w.answer("bob", ref, CallCancelled), w.steps("cat", "tea"))
}

func TestRestoredCallsEnd(t *testing.T) {
	from, to := newCallWorld(t), callWorld{&rowScenario{world: newWorld(t, 1)}}
	answered, missed := from.start("ann", ringIn("tea", "bob")), from.start("ann", ringIn("tea", "cat"))
	to.level = kernel.MaxLevel
	for pass := 1; pass <= RestorePasses; pass++ {
		to.done("", &Restore{Rows: slices.DeleteFunc(from.rows(), func(r Row) bool {
			o, ok := OwnerOf(r.Key)
			return !ok || o.Pass() != pass
		})})
	}
	to.expect("done", to.answer("bob", answered, CallAccepted))
	to.stamp += 30_000
	to.sweep()
	to.expect("[accepted:by-bob] [timed-out]", to.states("ann", answered), to.states("ann", missed))
}
