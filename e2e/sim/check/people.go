package check

import (
	"maps"
	"math"
	"slices"

	"github.com/anishathalye/porcupine"

	"github.com/quorate/quorate/e2e/sim/history"
	"github.com/quorate/quorate/wire"
)

// person returns the reader's final view of another user, or the zero value if the reader has no final view.
func (c *chatIndex) person(reader, user wire.UserID) history.Person {
	if i, looked := c.views[reader]; looked {
		return personIn(c.h.Events[i].Chat().View.People, user)
	}
	return history.Person{}
}

func personIn(all []history.Person, user wire.UserID) history.Person {
	if i := slices.IndexFunc(all, func(p history.Person) bool { return p.User == user }); i >= 0 {
		return all[i]
	}
	return history.Person{}
}

// friends checks A19: both users agree on their final relationship, and some order of their operations explains every
// response and that final state.
func friends(c *chatIndex) {
	users := slices.Sorted(maps.Keys(c.views))
	for i, a := range users {
		for _, b := range users[i+1:] {
			ab, ba := c.person(a, b).Contact, c.person(b, a).Contact
			if ab.Friend != ba.Reverse || ab.Reverse != ba.Friend || ab.Sent != ba.Received || ab.Received != ba.Sent {
				c.report("A19", validEvents(c.views[a], c.views[b]), "%s has %+v of %s, who has %+v of them", a, ab, b, ba)
				continue
			}
			end := relationship{{friend: ab.Friend, blocks: ab.Blocked, requested: ab.Sent}, {friend: ba.Friend, blocks: ba.Blocked, requested: ba.Sent}}
			if events, ok := linearize(c, a, b, end); !ok {
				c.report("A19", events, "no order of the deeds of %s and %s explains their answers, and %+v at the end", a, b, end)
			}
		}
	}
}

// friendLists checks A19: a friend list contains only friends and users with a pending request from the list's owner.
// The last change to the list wins, unless the relationship may have ended.
func friendLists(c *chatIndex) {
	for _, user := range slices.Sorted(maps.Keys(c.views)) {
		for _, p := range c.h.Events[c.views[user]].Chat().View.People {
			if p.Contact.Listed != "" && !p.Contact.Friend && !p.Contact.Sent {
				c.report("A19", []int{c.views[user]}, "%s has %s in a list, and not as a friend", user, p.User)
			}
			parted := slices.ContainsFunc(c.calls[history.OpRelate], func(i int) bool {
				call := c.h.Events[i].Chat()
				return between(call, user, p.User) && slices.Contains([]string{history.DeedPart, history.DeedBlock, history.DeedRefuse}, call.Key)
			})
			c.checkLastWrite("A19", setting{key: history.KeyList, user: user, of: p.User}, p.Contact.Listed, parted)
		}
	}
}

func between(call *history.Chat, a, b wire.UserID) bool {
	return call.User == a && call.Other == b || call.User == b && call.Other == a
}

// relationship is the model state for two users. The user with the lower ID comes first.
type relationship [2]side

// side is one user's half of a relationship.
type side struct{ friend, blocks, requested, oneWay bool }

// modelState is a relationship, and whose request has been declined. Such a user's later requests may be refused. The
// model does not track when that cooldown ends.
type modelState struct {
	relationship
	declined [2]bool
}

// linearize searches for an order of the operations between a and b that leads to the state end. Two users perform
// about ten operations, so the search needs no limit.
func linearize(c *chatIndex, a, b wire.UserID, end relationship) (events []int, ok bool) {
	ops := []porcupine.Operation{{Call: math.MaxInt64 - 1, Return: math.MaxInt64}}
	for _, i := range c.calls[history.OpRelate] {
		e := &c.h.Events[i]
		if !between(e.Chat(), a, b) {
			continue
		}
		op := porcupine.Operation{Input: e, Call: int64(e.At), Return: int64(e.Until)}
		if e.Outcome == history.Unknown {
			op.Return = math.MaxInt64 - 2
		}
		ops, events = append(ops, op), append(events, i)
	}
	model := porcupine.NondeterministicModel{
		Init: func() []any { return []any{modelState{}} },
		Step: func(state, input, _ any) []any {
			was, _ := state.(modelState)
			if e, isCall := input.(*history.Event); isCall {
				return was.after(e)
			}
			if was.relationship[0].oneWay, was.relationship[1].oneWay = false, false; was.relationship == end {
				return []any{was}
			}
			return nil
		},
		Equal: func(a, b any) bool { return a == b },
	}
	return events, porcupine.CheckOperations(model.ToModel(), ops)
}

// after returns the states that can follow a call, given its response. The model does not track whether the other user
// accepts friend requests automatically, so it tries both cases.
func (b modelState) after(e *history.Event) (next []any) {
	caller := 0
	if e.Chat().User > e.Chat().Other {
		caller = 1
	}
	if e.Outcome == history.Unknown || e.Outcome != history.OK && e.Chat().Key == history.DeedAsk && b.declined[caller] {
		next = append(next, b)
	}
	for _, autoAccept := range []bool{false, true} {
		now := b
		own, other := &now.relationship[caller], &now.relationship[1-caller]
		done := own.apply(other, e.Chat(), autoAccept)
		if done && e.Chat().Key == history.DeedRefuse {
			now.declined[1-caller] = true
		}
		if own.explains(e, done) {
			next = append(next, now)
		}
	}
	return next
}

// explains reports whether a call's response fits the caller's side after it, and whether the model has performed it.
func (t *side) explains(e *history.Event, done bool) bool {
	return e.Outcome == history.Unknown || done == (e.Outcome == history.OK) && (!done || e.Chat().Key != history.DeedAsk || e.Chat().Pending == t.requested)
}

func (t *side) befriend() { *t = side{friend: true} }

// apply performs a friendship operation. If the operation is refused, it changes nothing and returns false.
func (t *side) apply(other *side, call *history.Chat, autoAccept bool) bool {
	switch call.Key {
	case history.DeedAsk:
		return t.request(other, call.OneWay, autoAccept)
	case history.DeedAccept, history.DeedRefuse:
		asked := *other
		if other.requested, other.oneWay = false, false; asked.requested && call.Key == history.DeedAccept {
			if other.befriend(); !call.OneWay && !asked.oneWay {
				t.befriend()
			}
		}
		return asked.requested
	case history.DeedPart:
		if !t.friend && !t.requested && (call.OneWay || !other.friend) {
			return false
		}
		*t, other.friend = side{}, other.friend && call.OneWay
	case history.DeedBlock:
		*t, *other = side{blocks: true}, side{blocks: other.blocks}
	default:
		t.blocks = false
	}
	return true
}

func (t *side) request(other *side, oneWay, autoAccept bool) bool {
	switch {
	case t.blocks || other.blocks:
		return false
	case other.requested:
		t.befriend()
		other.befriend()
	case t.friend && (oneWay || other.friend):
	case autoAccept:
		if t.befriend(); !oneWay {
			other.befriend()
		}
	default:
		t.requested, t.oneWay = true, oneWay
	}
	return true
}

// presence checks A21: at the end, a user appears online exactly if they have a session and the reader may see their
// presence. The state pushed to a watcher must equal the state that it reads.
func presence(c *chatIndex) {
	var there []wire.UserID
	for _, i := range c.calls[history.OpPresent] {
		there = c.h.Events[i].Chat().Users
	}
	c.acknowledged(history.OpLook, func(i int, e *history.Event) {
		reader, v := e.Chat().User, e.Chat().View
		for _, p := range v.People {
			private := c.private(p.User, reader)
			online := !private && slices.Contains(there, p.User)
			if p.Private != private || p.Online != online || private && p.Seen != 0 || !online && p.Status != "" {
				c.report("A21", []int{i}, "%s reads %+v, want private: %t, online: %t", e.Client, p, private, online)
			}
			c.checkLastWrite("A21", setting{key: history.KeyName, user: p.User}, p.Name, false)
			c.checkLastWrite("A21", setting{key: history.KeyStatus, user: p.User}, p.Status, true)
			if reader == p.User {
				c.checkLastWrite("A21", setting{key: history.KeyAudience, user: p.User}, p.Audience, false)
			}
			watched := !v.FriendsOnly || p.Contact.Friend || reader == p.User
			if p.Contact = (history.Contact{}); watched && personIn(v.Told, p.User) != p {
				c.report("A21", []int{i}, "%s reads %+v, and was told %+v", e.Client, p, personIn(v.Told, p.User))
			}
		}
	})
}

// private reports whether the user's final settings hide their presence from the reader.
func (c *chatIndex) private(user, reader wire.UserID) bool {
	audience, contact := c.person(user, user).Audience, c.person(user, reader).Contact
	return reader != user && (contact.Blocked || audience == history.Nobody || audience == history.Friends && !contact.Friend)
}
