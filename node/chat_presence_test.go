package node

import (
	"fmt"
	"net/http"
	"testing"
	"time"

	"github.com/quorate/quorate/client"
	"github.com/quorate/quorate/shard/state"
	"github.com/quorate/quorate/wire"
)

func presences(told []client.Person) []string {
	names := map[client.State]string{client.Private: "private", client.Online: "online", client.Away: "away", client.SignedOut: "out"}
	return pick(told, func(p client.Person) string { return names[p.Presence.State] + p.Presence.Status })
}

// lose ends the sessions of a user as a lost network does, and keeps them from coming back.
func (s *stage) lose(a *actor) {
	for _, n := range s.nodes {
		s.doors.Cut("client "+string(a.User()), string(n.id)+":2")
		s.doors.Break("client "+string(a.User()), string(n.id)+":2")
	}
}

// A user is online while any device is, away when the last one is lost, and signed out when it signs out. Presence includes their status.
func TestPresence_TXM08_TXG64_TXG65_TXG66_TXG67_TXG71(t *testing.T) {
	play(t, func(s *stage) {
		ann := s.user("ann")
		s.after(time.Second)
		s.ok(ann.People().Watch(s.ctx, "tom"))
		s.says("[out]", presences(ann.told("tom", time.Second)))
		phone, desk := s.user("tom"), s.user("tom")
		s.ok(desk.People().Watch(s.ctx))
		s.says("[online]", presences(ann.told("tom", time.Second)))
		desk.told("tom", 0)
		s.ok(phone.People().SetStatus(s.ctx, " at tea"))
		s.says("[online at tea] [online at tea]", presences(ann.told("tom", time.Second)), presences(desk.told("tom", 0)))
		s.shut(phone.Client)
		s.says("[]", presences(ann.told("tom", time.Minute)))
		s.shut(desk.Client)
		gone := time.Now()
		s.says("[out]", presences(ann.told("tom", 5*time.Second)))
		if seen := ann.person("tom").Presence.Seen; seen.Sub(gone).Abs() > 5*time.Second {
			t.Errorf("seen at %v, gone at %v", seen, gone)
		}
		again := s.user("tom")
		s.after(time.Second)
		s.lose(again)
		s.says("[online away]", presences(ann.told("tom", 2*time.Minute)))
	})
}

func TestWhoWasOnALostLeaderIsGone(t *testing.T) {
	play(t, func(s *stage) {
		at := s.leader("tom")
		tom := &actor{Client: s.dial("tom", at, nil)}
		defer func() { _ = tom.Close() }()
		ann := s.user("ann")
		s.ok(ann.People().Watch(s.ctx, "tom"))
		ann.told("tom", 2*time.Second)
		s.crash(at)
		s.lose(tom)
		told := presences(ann.told("tom", 20*time.Second))
		s.says("away [online]", told[len(told)-1], presences([]client.Person{ann.person("ann")}))
	})
}

// A session watches chosen users, all friends, or both, and is notified once of each change.
func TestWatching_TXG68_TXG69_TXG70(t *testing.T) {
	play(t, func(s *stage) {
		ann, tom, joe := s.user("ann"), s.user("tom"), s.user("joe")
		n := 0
		told := func() string {
			ann.told("tom", time.Second)
			ann.told("joe", 0)
			n++
			for _, a := range []*actor{tom, joe} {
				s.ok(a.People().SetStatus(s.ctx, fmt.Sprint(n)))
			}
			return fmt.Sprint(len(ann.told("tom", time.Second)), len(ann.told("joe", 0)))
		}
		s.ok(ann.People().WatchFriends(s.ctx, true))
		s.says("0 0", told())
		s.befriend(ann, tom)
		s.says("1 0", told())
		s.ok(ann.People().Watch(s.ctx, "tom", "joe"))
		s.says("1 1", told())
		s.ok(ann.People().Unwatch(s.ctx))
		s.says("1 0", told())
		s.all(tom.People().RemoveFriends(s.ctx, false, "ann"))
		s.says("0 0", told())
		for i := range 5 {
			s.ok(ann.People().Watch(s.ctx, numbered(fmt.Sprint(i), 200)...))
		}
		s.refused(ann.People().Watch(s.ctx, "tom"), wire.CodeLimit)
	})
}

// Users and the app can keep presence private. Watchers do not even learn that it has changed.
func TestPrivatePresence_TXG67(t *testing.T) {
	play(t, func(s *stage) {
		ann, tom, eve := s.user("ann"), s.user("tom"), s.user("eve")
		s.befriend(ann, tom)
		s.ok(eve.People().Watch(s.ctx, "ann"))
		seen := func() []string { return presences([]client.Person{tom.person("ann"), eve.person("ann")}) }
		s.ok(ann.People().SetProfile(s.ctx, client.ProfileChange{Presence: client.ToFriends}))
		eve.told("ann", time.Second)
		s.ok(ann.People().SetStatus(s.ctx, "!"))
		s.says("[online! private] []", seen(), eve.told("ann", time.Second))
		s.ok(ann.People().SetProfile(s.ctx, client.ProfileChange{Presence: client.ToNobody}))
		s.says("[private private] true", seen(), eve.person("ann").Presence.Seen.IsZero())
		s.ok(ann.People().SetProfile(s.ctx, client.ProfileChange{Presence: client.ToEverybody}))
		s.settings(`{"presence":"friends"}`)
		s.says("[online! private]", seen())
		s.settings(`{"presence":"nobody"}`)
		s.says("[private private]", seen())
		s.shut(s.user("joe").Client)
		s.after(10 * time.Second)
		s.settings(`{"presence":""}`)
		s.says("true", tom.person("joe").Presence.Seen.IsZero())
	})
}

func TestStatusFromTheBackEnd(t *testing.T) {
	play(t, func(s *stage) {
		app, bob := s.user(""), s.user("bob")
		status := func() string {
			s.after(5 * time.Second)
			p := bob.person("ann").Presence
			return fmt.Sprint(p.Status, "/", p.Seen.IsZero())
		}
		s.ok(app.People().SetStatusOf(s.ctx, "ann", "holiday"))
		s.same(status(), "holiday/true")
		s.refused(app.People().SetStatus(s.ctx, "whose?"), wire.CodeInvalid)
		s.refused(bob.People().SetStatusOf(s.ctx, "ann", "fired"), wire.CodeForbidden)
		ann := s.user("ann")
		s.same(status(), "holiday/false")
		s.all(ann.People().Block(s.ctx, "bob"))
		s.same(status(), "/true")
		s.all(ann.People().Unblock(s.ctx, "bob"))
		s.ok(ann.Close())
		s.same(status(), "holiday/false")

		s.same(s.outcomeFor("ann", "set_status", `{"status":"meeting"}`), "ok")
		s.same(status(), "meeting/false")
		ann = s.user("ann")
		s.ok(ann.People().SetStatus(s.ctx, "back"))
		s.same(status(), "back/false")
		s.ok(ann.Close())
		s.same(status(), "/false")

		s.ok(app.People().SetStatusOf(s.ctx, "ann", "holiday"))
		s.operate(http.MethodPost, "/v1/app/erase", state.Erasure{User: "ann"}, nil)
		s.refused(app.People().SetStatusOf(s.ctx, "ann", "gone"), wire.CodeNotFound)
		s.same(status(), "/true")
	})
}
