package state

import (
	"slices"

	"github.com/quorate/quorate/shard/kernel"
	"github.com/quorate/quorate/wire"
)

// The rank index lists a large conversation's owners and managers, so that listing them or changing the owner need
// not read all members. From format level 11 it is built when the conversation becomes large, or on
// first use if it was large before. The row of [RoleNone] says that it exists. From then on every
// command maintains it, whatever level its entry is marked with.

// maxUnindexed is up to how many members a conversation needs no rank index.
const maxUnindexed = 100

func rankKey(s kernel.Scope, role Role, user wire.UserID) []byte {
	return append(append(s.Key(nil, tableRank), byte(role)), user...)
}

func (c roster) hasRankIndex() bool { return c.t.Get(rankKey(c.scope, RoleNone, "")) != nil }

// reindexRank records that a user's role has changed. [RoleNone] stands for joining and leaving.
func (c roster) reindexRank(user wire.UserID, from, to Role) {
	if max(from, to) <= RoleMember || !c.hasRankIndex() {
		return
	}
	if from > RoleMember {
		c.t.Delete(rankKey(c.scope, from, user))
	}
	if to > RoleMember {
		c.t.Put(rankKey(c.scope, to, user), marker())
	}
}

// withRank returns the first owners or managers by id.
func (c roster) withRank(role Role, limit int) (users []wire.UserID) {
	if c.head.members <= maxUnindexed {
		users = slices.DeleteFunc(c.scanOfficers(), func(u wire.UserID) bool { return c.t.member(c.scope, u).Role != role })
		return users[:min(len(users), limit)]
	}
	c.ensureRankIndex()
	prefix := rankKey(c.scope, role, "")
	for _, key := range keysOf(c.t, prefix, kernel.PrefixEnd(prefix), limit) {
		users = append(users, wire.UserID(key[len(prefix):]))
	}
	return users
}

// indexIfGrown builds the index if the members just added have made the conversation large.
func (c roster) indexIfGrown(added int) {
	if members := int(c.head.members); c.t.AtLevel(11) && members > maxUnindexed && members-added <= maxUnindexed {
		c.ensureRankIndex()
	}
}

// ensureRankIndex builds the index if there is none.
func (c roster) ensureRankIndex() {
	if c.hasRankIndex() {
		return
	}
	for _, user := range c.possiblyRanked() {
		if m, _ := loadMember(c.t, c.scope, user); m.Role > RoleMember {
			c.t.Put(rankKey(c.scope, m.Role, user), marker())
		}
	}
	c.t.Put(rankKey(c.scope, RoleNone, ""), marker())
}

// possiblyRanked returns a list that has all owners and managers. It reads all members only if the
// conversation has no charter and roles were given: nothing else records those.
func (c roster) possiblyRanked() []wire.UserID {
	switch {
	case c.info.Policy.Charter != nil:
		return c.usersOf(tableOfficer, maxMemberLimit)
	case c.head.flags&headRoles == 0:
		return []wire.UserID{c.info.Creator}
	default:
		return c.scanOfficers()
	}
}
