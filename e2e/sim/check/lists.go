package check

import (
	"cmp"
	"slices"

	"github.com/quorate/quorate/e2e/sim/history"
	"github.com/quorate/quorate/wire"
)

// watchedLists checks the part of A20 that needs no replica state. While nothing changes, a device's watched chat list
// must equal a freshly read one. Pinned chats come first, and each part is ordered by most recent activity.
func watchedLists(c *chatIndex) {
	c.acknowledged(history.OpLook, func(i int, e *history.Event) {
		watched, read := &e.Chat().View.Watched, &e.Chat().View.Read
		if !slices.Equal(watched.Rows, read.Rows) || watched.Unread != read.Unread || watched.Loud != read.Loud {
			c.report("A20", []int{i}, "%s was told %+v, and reads %+v", e.Client, without(watched, read), without(read, watched))
		}
		for j := 1; j < len(read.Rows); j++ {
			a, b := &read.Rows[j-1], &read.Rows[j]
			if cmp.Or(cmp.Compare(a.Pinned, b.Pinned), cmp.Compare(a.Active, b.Active), cmp.Compare(a.Conversation, b.Conversation)) <= 0 {
				c.report("A20", []int{i}, "%s reads %+v before %+v", e.Client, *a, *b)
			}
		}
	})
}

// without returns l without the rows that also appear in other.
func without(l, other *history.List) history.List {
	rest := *l
	rest.Rows = slices.DeleteFunc(slices.Clone(l.Rows), func(row history.Row) bool { return slices.Contains(other.Rows, row) })
	return rest
}

// lists checks A20: each user's final chat list must match their conversations and their settings.
func lists(c *chatIndex) {
	c.acknowledged(history.OpLook, func(i int, e *history.Event) {
		if e.Strong {
			list(c, i, e.Chat().User, &e.Chat().View.Read)
		}
	})
}

func list(c *chatIndex, event int, user wire.UserID, got *history.List) {
	var unread, loud uint64
	rest := slices.Clone(got.Rows)
	for _, t := range c.transcripts {
		s := t.viewAt(user, theEnd)
		at := slices.IndexFunc(t.Seats, func(seat history.Seat) bool { return seat.User == user })
		if s.member != (at >= 0) {
			c.report("A20", nil, "the log of %s and its members differ about %s", t.Conversation, user)
		}
		if at < 0 {
			continue
		}
		want, listed := t.row(&s, &t.Seats[at])
		if want.Archived == "" {
			if unread += want.Unread; want.Notify == "" {
				loud += want.Unread
			}
		}
		c.checkLastWrite("A20", setting{key: history.KeyArchived, user: user, in: t.Conversation}, want.Archived, s.memberships > 1)
		c.checkLastWrite("A20", setting{key: history.KeyNotify, user: user, in: t.Conversation}, want.Notify, s.memberships > 1)
		switch at := slices.IndexFunc(rest, func(row history.Row) bool { return row.Conversation == t.Conversation }); {
		case !listed && (at < 0 || rest[at].Draft == ""):
			c.checkLastWrite("A20", setting{key: history.KeyDraft, user: user, in: t.Conversation}, "", s.memberships > 1)
		case at < 0:
			c.report("A20", []int{event}, "the list of %s lacks %+v", user, want)
		default:
			row(c, event, &s, &rest[at], &want)
			rest = slices.Delete(rest, at, at+1)
		}
	}
	if len(rest) > 0 {
		c.report("A20", []int{event}, "the list of %s has too much: %+v", user, rest)
	}
	if got.Unread != unread || got.Loud != loud {
		c.report("A20", []int{event}, "%s has %d unread in all, %d of them loud, want %d and %d", user, got.Unread, got.Loud, unread, loud)
	}
}

func row(c *chatIndex, event int, s *memberView, got, want *history.Row) {
	of := func(key string) setting { return setting{key: key, user: s.user, in: got.Conversation} }
	// A chat never moves down the list, so a deleted draft or an earlier membership may have left it higher than
	// expected.
	higher := s.memberships > 1 || got.Draft == "" && slices.ContainsFunc(c.sets[of(history.KeyDraft)], func(i int) bool { return c.h.Events[i].Chat().Value != "" })
	if active := max(want.Active, got.Drafted); got.Shown != want.Shown || got.Active < active || got.Active > active && !higher {
		c.report("A20", []int{event}, "%s reads %+v, want %+v, active at %d", s.user, *got, want.Shown, active)
	}
	left := s.memberships > 1
	c.checkLastWrite("A20", of(history.KeyPinned), got.Pinned, left)
	c.checkLastWrite("A20", of(history.KeyStar), got.Star, left)
	c.checkLastWrite("A20", of(history.KeyFolder), got.Folder, left)
	c.checkLastWrite("A20", of(history.KeyDraft), got.Draft, left)
}

// row returns the expected row for a member, without their pin, star, folder and draft. It also reports whether their
// chat list should contain the row.
func (t *transcript) row(s *memberView, seat *history.Seat) (history.Row, bool) {
	r := history.Row{Conversation: t.Conversation, Active: seat.Joined}
	r.Name, r.Notify, r.Read = t.Name, seat.Notify, max(seat.Read, s.joined, s.cleared, seat.Ignored)
	r.Archived = seat.Archived
	listed := !seat.Dismissed
	for i := range t.Posts {
		p := &t.Posts[i]
		if seat.Notify == history.Ignored && p.Seq > seat.Ignored {
			break
		}
		if p.Seq > s.joined && messageFor(&p.Message, s.user) && !p.Unlisted {
			r.Active, listed = max(r.Active, cmp.Or(p.Redated, p.Time)), listed || p.Seq > s.cleared
		}
		if s.sees(p) && !p.Unlisted {
			r.Last, r.Text = p.Seq, p.Body
		}
		if t.Counts && s.counts(p) && p.Seq > r.Read {
			if r.Unread++; slices.Contains(p.Mentions, s.user) {
				r.Mentions = min(r.Mentions+1, history.MaxMentions)
			}
		}
	}
	return r, listed || r.Unread > 0
}

// counts reports whether a message adds to the user's unread count until they read it.
func (s *memberView) counts(p *history.Post) bool {
	return s.sees(p) && p.Counted && !p.Recalled && p.From != s.user
}
