package check

import (
	"maps"
	"math"
	"slices"

	"github.com/anishathalye/porcupine"

	"github.com/quorate/quorate/e2e/sim/history"
	"github.com/quorate/quorate/wire"
)

// person returns how a user saw another at the end; the zero value if they have not looked.
func (c *circle) person(reader, user wire.UserID) history.Person {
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

// friends checks A19: at the end both sides agree, and some order of their deeds explains each
// answer and that end.
func friends(c *circle) {
	users := slices.Sorted(maps.Keys(c.views))
	for i, a := range users {
		for _, b := range users[i+1:] {
			ab, ba := c.person(a, b).Contact, c.person(b, a).Contact
			if ab.Friend != ba.Reverse || ab.Reverse != ba.Friend || ab.Sent != ba.Received || ab.Received != ba.Sent {
				c.report("A19", both(c.views[a], c.views[b]), "%s has %+v of %s, who has %+v of them", a, ab, b, ba)
				continue
			}
			end := bond{{friend: ab.Friend, blocks: ab.Blocked, asks: ab.Sent}, {friend: ba.Friend, blocks: ba.Blocked, asks: ba.Sent}}
			if events, ok := explain(c, a, b, end); !ok {
				c.report("A19", events, "no order of the deeds of %s and %s explains their answers, and %+v at the end", a, b, end)
			}
		}
	}
}

// friendLists checks A19: a user's list has only friends and those whom they have asked, and its last
// change holds unless that may have ended.
func friendLists(c *circle) {
	for _, user := range slices.Sorted(maps.Keys(c.views)) {
		for _, p := range c.h.Events[c.views[user]].Chat().View.People {
			if p.Contact.Listed != "" && !p.Contact.Friend && !p.Contact.Sent {
				c.report("A19", []int{c.views[user]}, "%s has %s in a list, and not as a friend", user, p.User)
			}
			parted := slices.ContainsFunc(c.calls[history.OpRelate], func(i int) bool {
				call := c.h.Events[i].Chat()
				return between(call, user, p.User) && slices.Contains([]string{history.DeedPart, history.DeedBlock, history.DeedRefuse}, call.Key)
			})
			c.holds("A19", setting{key: history.KeyList, user: user, of: p.User}, p.Contact.Listed, parted)
		}
	}
}

func between(call *history.Chat, a, b wire.UserID) bool {
	return call.User == a && call.Other == b || call.User == b && call.Other == a
}

// bond is how two users stand to each other, the one with the lower id first.
type bond [2]tie

type tie struct{ friend, blocks, asks, oneWay bool }

// explain searches for an order. Two users do about ten deeds, so it needs no bound.
func explain(c *circle, a, b wire.UserID, end bond) (events []int, ok bool) {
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
		Init: func() []any { return []any{bond{}} },
		Step: func(state, input, _ any) []any {
			was, _ := state.(bond)
			if e, deed := input.(*history.Event); deed {
				return was.after(e)
			}
			if was[0].oneWay, was[1].oneWay = false, false; was == end {
				return []any{was}
			}
			return nil
		},
		Equal: func(a, b any) bool { return a == b },
	}
	return events, porcupine.CheckOperations(model.ToModel(), ops)
}

// after returns what a bond can be after a call with its answer. Whether the other one takes anybody
// without asking is left open.
func (b bond) after(e *history.Event) (next []any) {
	if e.Outcome == history.Unknown {
		next = append(next, b)
	}
	for _, anybody := range []bool{false, true} {
		now := b
		own, other := &now[0], &now[1]
		if e.Chat().User > e.Chat().Other {
			own, other = other, own
		}
		done := own.do(other, e.Chat(), anybody)
		if e.Outcome == history.Unknown || done == (e.Outcome == history.OK) && (!done || e.Chat().Key != history.DeedAsk || e.Chat().Pending == own.asks) {
			next = append(next, now)
		}
	}
	return next
}

func (t *tie) befriend() { *t = tie{friend: true} }

// do does a deed, or changes nothing and returns false.
func (t *tie) do(other *tie, call *history.Chat, anybody bool) bool {
	switch call.Key {
	case history.DeedAsk:
		return t.ask(other, call.OneWay, anybody)
	case history.DeedAccept, history.DeedRefuse:
		asked := *other
		if other.asks, other.oneWay = false, false; asked.asks && call.Key == history.DeedAccept {
			if other.befriend(); !call.OneWay && !asked.oneWay {
				t.befriend()
			}
		}
		return asked.asks
	case history.DeedPart:
		if !t.friend && !t.asks && (call.OneWay || !other.friend) {
			return false
		}
		*t, other.friend = tie{}, other.friend && call.OneWay
	case history.DeedBlock:
		*t, *other = tie{blocks: true}, tie{blocks: other.blocks}
	default:
		t.blocks = false
	}
	return true
}

func (t *tie) ask(other *tie, oneWay, anybody bool) bool {
	switch {
	case t.blocks || other.blocks:
		return false
	case other.asks:
		t.befriend()
		other.befriend()
	case t.friend && (oneWay || other.friend):
	case anybody:
		if t.befriend(); !oneWay {
			other.befriend()
		}
	default:
		t.asks, t.oneWay = true, oneWay
	}
	return true
}

// presence checks A21: at the end exactly those are online who have a session, for those who may know it,
// and watchers were told what they read.
func presence(c *circle) {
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
			c.holds("A21", setting{key: history.KeyName, user: p.User}, p.Name, false)
			c.holds("A21", setting{key: history.KeyStatus, user: p.User}, p.Status, true)
			if reader == p.User {
				c.holds("A21", setting{key: history.KeyAudience, user: p.User}, p.Audience, false)
			}
			watched := !v.FriendsOnly || p.Contact.Friend || reader == p.User
			if p.Contact = (history.Contact{}); watched && personIn(v.Told, p.User) != p {
				c.report("A21", []int{i}, "%s reads %+v, and was told %+v", e.Client, p, personIn(v.Told, p.User))
			}
		}
	})
}

// private tells whether a user keeps their presence from a reader at the end.
func (c *circle) private(user, reader wire.UserID) bool {
	audience, contact := c.person(user, user).Audience, c.person(user, reader).Contact
	return reader != user && (contact.Blocked || audience == history.Nobody || audience == history.Friends && !contact.Friend)
}
