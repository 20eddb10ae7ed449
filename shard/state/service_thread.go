package state

import (
	"slices"
	"strings"

	"github.com/quorate/quorate/shard/kernel"
	"github.com/quorate/quorate/wire"
)

// A service thread, which the manual calls a private chat, ends with its service and has its service's retention. The
// two are in different slots, and a service has no list of its threads. So apply only reports that a service has
// changed or that a thread is new ([Applied.Services]). A job of the node then compares the threads with their
// services, with the queries in this file.

// isThreadOf reports whether id names the user's thread with some service.
func isThreadOf(id wire.ConversationID, user wire.UserID) bool {
	service, _ := ServiceOf(id)
	own, ok := ThreadOf(service, user)
	return ok && own == id
}

// reportService notes that a service's retention has changed, or that the service is destroyed.
func (c *conversation) reportService(t *txn) { c.reportIf(t, PresetSystem) }

func (c *conversation) reportIf(t *txn, p Preset) {
	if c.info.Policy.Preset == p && t.report != nil && t.AtLevel(privateAccountsLevel) {
		t.report.Services = append(t.report.Services, c.log())
	}
}

// mayReopen reports whether old is the tombstone of a service thread, which the command creates again. Unlike other ids,
// a thread's id must stay usable, because the user has no other one for that service.
func (c *CreateConversation) mayReopen(t *txn, old *conversation) bool {
	return c.Preset == PresetThread && old.head.flags&headGone != 0 && old.head.members == 0 && !old.isRetracted(t) && t.AtLevel(privateAccountsLevel)
}

// clearTombstone makes the head of a destroyed conversation usable again. Offsets and sequence numbers continue from
// their last values.
func (h *head) clearTombstone() {
	h.flags, h.gone, h.floorCount, h.bans, h.mutes, h.managers = 0, 0, h.count, 0, 0, 0
	h.imported = importProgress{}
}

// missesAddressee reports whether the command is an announcement to a user who has left their thread. The refusal makes
// the sender add the user again.
func (c *SendMessage) missesAddressee(t *txn, conv *conversation) bool {
	return c.ID != "" && conv.info.Policy.Preset == PresetThread && conv.head.members == 0 && t.AtLevel(privateAccountsLevel)
}

// ServiceState is what a service's threads follow.
type ServiceState struct {
	Gone            bool  `json:"gone,omitempty"`        // destroyed, beyond the undo of an import
	RetentionMillis int64 `json:"retention,omitempty"`   // 0: for ever
	GraceUntil      int64 `json:"grace_until,omitempty"` // see [RetentionGrace.Until]
}

// Services returns the state of some services. It leaves out an id that it knows nothing about, because a restore or an
// import might still bring that service.
func (s *Listings) Services(app wire.AppID, ids []wire.ConversationID) (map[wire.ConversationID]ServiceState, error) {
	v, err := s.View()
	if err != nil {
		return nil, err
	}
	found := map[wire.ConversationID]ServiceState{}
	for _, id := range ids {
		switch c := loadConversation(v, conversationScope(app, id)); {
		case c.liveOrRetracted(v, v.Now()) == kernel.Gone:
			found[id] = ServiceState{Gone: true}
		case c != nil && c.info.Policy.Preset == PresetSystem:
			found[id] = ServiceState{RetentionMillis: c.info.Policy.RetentionMillis, GraceUntil: c.info.Grace.Until}
		}
	}
	return found, v.Close()
}

// ServiceThread describes a thread that is not destroyed.
type ServiceThread struct {
	ID, Service wire.ConversationID
	Updated     int64 // see [Known.Updated]

	RetentionMillis, GraceUntil int64
	OwnRetention                bool // the app has set the retention of this very thread

	// Up to format level 22, the erasure of a user left the service's side of their threads. Vacant means that the
	// whole thread is such a leftover. Otherwise the messages up to Leftover are, if that is not 0: the id's next
	// holder has opened the thread since.
	Vacant   bool
	Leftover wire.Seq
	// Unproven means that retention has deleted the log entries that would show an erasure. The user might only have
	// left: see [Listings.ErasedAmong].
	Unproven bool
}

// ServiceThreads examines up to limit of an app's conversations, in the order of [Listings.EachDetail], and returns the
// threads among them that wanted accepts. The result next continues the scan, and is empty at the end.
func (s *Listings) ServiceThreads(app wire.AppID, after wire.ConversationID, limit int, wanted func(service wire.ConversationID) bool) (found []ServiceThread, next wire.ConversationID, err error) {
	err = s.eachHead(app, after, func(v *kernel.View, sc kernel.Scope) bool {
		if service, ok := ServiceOf(wire.ConversationID(sc.Root)); ok && wanted(service) {
			found = appendServiceThread(found, v, sc)
		}
		if limit--; limit == 0 {
			next = wire.ConversationID(sc.Root)
		}
		return next == ""
	})
	return found, next, err
}

// ServiceThreadsNamed is like [Listings.ServiceThreads], for the given threads.
func (s *Listings) ServiceThreadsNamed(app wire.AppID, ids []wire.ConversationID) (found []ServiceThread, _ error) {
	v, err := s.View()
	if err != nil {
		return nil, err
	}
	for _, id := range ids {
		found = appendServiceThread(found, v, conversationScope(app, id))
	}
	return found, v.Close()
}

func appendServiceThread(all []ServiceThread, v *kernel.View, s kernel.Scope) []ServiceThread {
	c := loadConversation(v, s)
	if c.live(v.Now()) != kernel.None || c.info.Policy.Preset != PresetThread {
		return all
	}
	thread := ServiceThread{
		ID: c.id(), Updated: c.info.Updated,
		RetentionMillis: c.info.Policy.RetentionMillis, GraceUntil: c.info.Grace.Until, OwnRetention: c.head.flags&headRetains != 0,
	}
	thread.Service, _ = ServiceOf(c.id())
	if !c.wasAlwaysJoined(v) {
		thread.findLeftover(v, c)
	}
	return append(all, thread)
}

// wasAlwaysJoined reports whether a thread's member has been there since before its oldest message.
func (c *conversation) wasAlwaysJoined(r kernel.Reader) bool {
	return slices.ContainsFunc(c.someMembers(r, 1), func(user wire.UserID) bool {
		m, _ := loadMember(r, c.scope, user)
		return m.JoinedSeq <= c.head.floorSeq
	})
}

// findLeftover reads the joins and leaves in the thread's log. An erasure has replaced the user's id in them with
// [Erased], so the first join after such an entry is that of the id's next holder.
func (t *ServiceThread) findLeftover(r kernel.Reader, c *conversation) {
	trimmed := c.head.floorOffset > 0 && c.head.seq > c.head.floorSeq
	t.Vacant, t.Unproven = trimmed, trimmed
	prefix := c.scope.Key(nil, tableEntry)
	r.Scan(prefix, kernel.PrefixEnd(prefix), func(_, value []byte) bool {
		switch e, err := decodeEntryRow(0, value); {
		case err != nil:
			r.Fail(err)
			return false
		case e.Kind != EntryMembersAdded && e.Kind != EntryMembersRemoved:
		case slices.Contains(e.Users, Erased):
			t.Vacant, t.Unproven = true, false
		case t.Vacant && e.Kind == EntryMembersAdded && e.Seq > c.head.floorSeq:
			t.Vacant, t.Leftover = false, e.Seq
		default:
			t.Vacant = false
		}
		return true
	})
	t.Unproven = t.Unproven && (t.Vacant || t.Leftover != 0)
}

// ErasedAmong returns those of the threads whose user was erased at some time, if the user belongs to this shard. The
// hash in a thread's id is the beginning of the hash in [erasedHeadKey]. Neither tells the user's slot, so the query
// seeks in every slot that has users.
func (s *Listings) ErasedAmong(app wire.AppID, threads []wire.ConversationID) (found []wire.ConversationID, _ error) {
	v, err := s.View()
	if err != nil {
		return nil, err
	}
	byHash := map[string][]wire.ConversationID{}
	for _, id := range threads {
		_, hash, _ := strings.Cut(string(id), reservedMark)
		byHash[hash] = append(byHash[hash], id)
	}
	eachErased(v, app, s.Slots(), func(_ wire.Slot, hash []byte) { found = append(found, byHash[string(hash[:threadChars])]...) })
	return found, v.Close()
}
