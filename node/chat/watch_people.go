package chat

import (
	"context"
	"hash/fnv"
	"maps"
	"math"
	"slices"

	"google.golang.org/protobuf/proto"

	"github.com/quorate/quorate/node/internal/protocol"
	"github.com/quorate/quorate/node/tail"
	"github.com/quorate/quorate/shard/state"
	"github.com/quorate/quorate/wire"
	"github.com/quorate/quorate/wire/pb"
)

// peopleWatch follows users' profile feeds. It sends only what has changed for its user, so that it does not
// reveal hidden presence.
type peopleWatch struct {
	worker

	// Guarded by the worker's lock.
	asked   map[wire.UserID]bool
	friends bool
	report  bool                 // the client wants to hear of everybody who is dropped
	widest  state.Audience       // the app's setting, as last seen
	reread  bool                 // it has changed
	changed bool                 // who is watched may have
	stale   map[wire.UserID]bool // true: is to be told, changed or not

	// The steps' own.
	watched map[wire.UserID]*watched
	dropped map[wire.UserID]bool // the client has yet to hear that; true: because a friendship ended
}

type watched struct {
	*subscription
	told  uint64 // a hash of what was
	named bool   // else they are watched as a friend
}

func newPeopleWatch(c Client, to Pusher, steps *stepLimit) *peopleWatch {
	w := &peopleWatch{asked: map[wire.UserID]bool{}, stale: map[wire.UserID]bool{}, watched: map[wire.UserID]*watched{}}
	w.Client, w.to, w.steps = c, to, steps
	w.step = func(ctx context.Context) error { return w.query(ctx, w.takeStep) }
	w.interval, w.burst = gatherFor, 2 // a new user takes one step to subscribe, and one to read
	w.dropped, w.widest = map[wire.UserID]bool{}, c.Host.Settings(c.App).Presence
	w.leave = func() { w.keep(nil, false) }
	return w
}

func (w *peopleWatch) change(r *pb.WatchPeople) (err error) {
	for _, user := range r.GetAdd() {
		if err := wire.ValidID(user); err != nil {
			return wire.Errorf(wire.CodeInvalid, "", "user %v", err)
		}
	}
	w.notify(func() {
		asked := maps.Clone(w.asked)
		if r.GetClear() {
			clear(asked)
		}
		for _, user := range r.GetRemove() {
			delete(asked, wire.UserID(user))
		}
		for _, user := range r.GetAdd() {
			asked[wire.UserID(user)] = true
		}
		if len(asked) > wire.MaxWatched {
			err = wire.Errorf(wire.CodeLimit, "", "a session watches up to %d users beside its friends", wire.MaxWatched)
			return
		}
		for _, user := range r.GetAdd() {
			w.stale[wire.UserID(user)] = true
		}
		w.report = w.report || r.GetReportUnwatched()
		if w.asked, w.changed = asked, true; r.Friends != nil {
			w.friends = r.GetFriends()
		}
	})
	return err
}

// checkAudience has everybody read again if the app has changed who sees presence.
func (w *peopleWatch) checkAudience() {
	now := w.Host.Settings(w.App).Presence
	w.mu.Lock()
	same := now == w.widest
	w.mu.Unlock()
	if !same {
		w.notify(func() { w.widest, w.reread = now, true })
	}
}

func (w *peopleWatch) takeStep(ctx context.Context) error {
	w.mu.Lock()
	asked, friends, report, changed, stale := w.asked, w.friends, w.report, w.changed, w.stale
	if w.reread {
		for user := range w.watched {
			stale[user] = w.stale[user]
		}
	}
	w.changed, w.reread, w.stale = false, false, map[wire.UserID]bool{}
	w.mu.Unlock()
	var err error
	if _, own := stale[w.User]; changed || own && friends { // the user's own feed reports each change of a contact
		err = w.arrange(ctx, maps.Clone(asked), friends)
	}
	if err == nil {
		err = w.tellDropped(ctx, report)
	}
	if err == nil {
		err = w.tellOf(ctx, stale)
	}
	if err != nil {
		w.mu.Lock()
		defer w.mu.Unlock()
		w.changed = true
		for user, anyway := range stale {
			w.stale[user] = w.stale[user] || anyway
		}
	}
	return err
}

// arrange follows those who are wanted: with true, by name. Each is read once that is granted.
func (w *peopleWatch) arrange(ctx context.Context, wanted map[wire.UserID]bool, friends bool) error {
	if wanted[w.User] = true; friends {
		own, err := contacts(ctx, w.Client, &state.ContactQuery{Relation: state.RelationFriend, Brief: true, Paging: state.Paging{Limit: math.MaxInt}})
		if err != nil {
			return err
		}
		for _, user := range usersOf(own.Page) {
			if !wanted[user] {
				wanted[user] = false
			}
		}
	}
	w.keep(wanted, friends)
	for _, user := range slices.Sorted(maps.Keys(wanted)) {
		delete(w.dropped, user)
		if one := w.watched[user]; one != nil {
			one.named = wanted[user]
			continue
		}
		changed := func(*tail.Batch) {
			w.notify(func() {
				if !w.stale[user] {
					w.stale[user] = false
				}
			})
		}
		sub, err := w.subscribe(w.feed(user, state.FeedProfile), &subscription{onBatch: changed}, always)
		if err != nil {
			return err
		}
		w.watched[user] = &watched{subscription: sub, named: wanted[user]}
	}
	return nil
}

// keep drops those who are not wanted.
func (w *peopleWatch) keep(wanted map[wire.UserID]bool, friends bool) {
	for user, one := range w.watched {
		if _, ok := wanted[user]; !ok {
			one.close()
			delete(w.watched, user)
			w.dropped[user] = friends && !one.named
		}
	}
}

// tellDropped sends the last event about former friends and, with all, about everybody else who was
// dropped. A former friend's has their profile, because older clients store it like any other.
func (w *peopleWatch) tellDropped(ctx context.Context, all bool) error {
	maps.DeleteFunc(w.dropped, func(_ wire.UserID, wasFriend bool) bool { return !wasFriend && !all })
	for part := range slices.Chunk(slices.Sorted(maps.Keys(w.dropped)), protocol.MaxIDs) {
		found, err := persons(ctx, w.Client, slices.DeleteFunc(slices.Clone(part), func(user wire.UserID) bool { return !w.dropped[user] }))
		if err != nil {
			return err
		}
		out := &pb.Events{}
		for _, user := range part {
			out.People = append(out.People, &pb.Person{User: string(user), Profile: found[user].GetProfile(), Presence: &pb.Presence{}, Unwatched: true})
		}
		if err := w.push(out); err != nil {
			return err
		}
		for _, user := range part {
			delete(w.dropped, user)
		}
	}
	return nil
}

// tellOf reads users, and tells of those who are otherwise than it has told.
func (w *peopleWatch) tellOf(ctx context.Context, stale map[wire.UserID]bool) error {
	users := slices.DeleteFunc(slices.Sorted(maps.Keys(stale)), func(user wire.UserID) bool { return w.watched[user] == nil })
	for part := range slices.Chunk(users, protocol.MaxIDs) {
		found, err := persons(ctx, w.Client, part)
		if err != nil {
			return err
		}
		out := &pb.Events{}
		for _, user := range part {
			if stale[user] || hashOf(found[user]) != w.watched[user].told {
				out.People = append(out.People, found[user])
			}
		}
		if len(out.People) > 0 {
			if err := w.push(out); err != nil {
				return err
			}
		}
		for _, user := range part {
			w.watched[user].told = hashOf(found[user])
			delete(stale, user)
		}
	}
	return nil
}

func hashOf(p *pb.Person) uint64 {
	b, _ := proto.MarshalOptions{Deterministic: true}.Marshal(p) // what has no form cannot be pushed either
	h := fnv.New64a()
	_, _ = h.Write(b)
	return h.Sum64()
}
