package tail

import (
	"slices"
	"time"

	"github.com/quorate/quorate/shard/state"
	"github.com/quorate/quorate/wire"
)

// Presence is derived from subscriptions. An edge follows the log of each of its users, so a user whose log is followed
// is online. Chat rooms have no stored members, so edges also report which of their users follow a room. All of this is
// kept in memory, and is discarded when the edge's stream or the hub's leadership ends.

// settleFor is how long a new leader's presence data counts as incomplete. Edges reconnect within that time.
const settleFor = time.Second

// Online returns the given users whose logs are followed. The result known is false unless the replica has been the
// leader for long enough to have complete data.
func (h *Hub) Online(app wire.AppID, users []wire.UserID) (online []wire.UserID, known bool) {
	h.mu.Lock()
	defer h.mu.Unlock()
	for _, u := range users {
		if len(h.feedsLocked(state.LogKey{App: app, User: u})) > 0 {
			online = append(online, u)
		}
	}
	return online, h.settledLocked()
}

// Edges returns the nodes on which a user has sessions. See [Hub.Online] for known.
func (h *Hub) Edges(app wire.AppID, user wire.UserID) (edges []wire.NodeID, known bool) {
	h.mu.Lock()
	defer h.mu.Unlock()
	for _, f := range h.feedsLocked(state.LogKey{App: app, User: user}) {
		edges = append(edges, f.edge)
	}
	return edges, h.settledLocked()
}

// OnlineCount returns the number of an app's online users in the hub's shard.
func (h *Hub) OnlineCount(app wire.AppID) (count int, known bool) {
	h.mu.Lock()
	defer h.mu.Unlock()
	return h.mu.online[app], h.settledLocked()
}

// Present returns the number of a chat room's viewers, and up to limit of them, chosen arbitrarily.
func (h *Hub) Present(log state.LogKey, limit int) (count int, users []wire.UserID, known bool) {
	h.mu.Lock()
	defer h.mu.Unlock()
	a := h.audienceLocked(log)
	if a == nil {
		return 0, nil, h.settledLocked()
	}
	for u := range a.viewers {
		if len(users) == limit {
			break
		}
		users = append(users, u)
	}
	return len(a.viewers), users, h.settledLocked()
}

// FollowedElsewhere reports whether an edge other than the given one follows a log. For a user log, that means that the
// user has a session on another node. A positive result is always known. A negative one is known under the same
// condition as in [Hub.Online].
func (h *Hub) FollowedElsewhere(log state.LogKey, edge wire.NodeID) (elsewhere, known bool) {
	h.mu.Lock()
	defer h.mu.Unlock()
	elsewhere = slices.ContainsFunc(h.feedsLocked(log), func(f *feed) bool { return f.edge != edge })
	return elsewhere, elsewhere || h.settledLocked()
}

// Followed reports whether any edge follows a log. See [Hub.FollowedElsewhere] for known.
func (h *Hub) Followed(log state.LogKey) (followed, known bool) { return h.FollowedElsewhere(log, "") }

func (h *Hub) settledLocked() bool {
	return h.mu.leading && time.Since(h.mu.since) >= settleFor
}

// arrive records that a user follows a log on an edge. All of the user's sessions on that edge count as one.
func (h *Hub) arrive(f *feed, log state.LogKey, user wire.UserID) {
	h.mu.Lock()
	defer h.mu.Unlock()
	i := h.mu.interests[log]
	if i == nil {
		return
	}
	here := f.logs[i]
	if here == nil {
		return // the edge has dropped the log
	}
	if _, there := here.present[user]; there {
		return // already recorded
	}
	if here.present == nil {
		here.present = map[wire.UserID]struct{}{}
	}
	if i.audience == nil {
		i.audience = newAudience()
	}
	here.present[user] = struct{}{}
	i.audience.arrive(user)
}

// leave records that a user's last session on an edge has stopped following a log.
func (h *Hub) leave(f *feed, log state.LogKey, user wire.UserID) {
	h.mu.Lock()
	defer h.mu.Unlock()
	i := h.mu.interests[log]
	if i == nil {
		return
	}
	here := f.logs[i]
	if here == nil {
		return
	}
	if _, there := here.present[user]; there {
		delete(here.present, user)
		i.audience.leave(user)
	}
}

// arrivedLocked counts a granted subscription as a viewer. It notifies the hub if this is the user's first one.
func (t *shardTail) arrivedLocked(sub *Subscription) {
	f, user := sub.follow, sub.set.user
	if sub.counted || user == "" {
		return
	}
	sub.counted = true
	if f.present == nil {
		f.present = map[wire.UserID]int{}
	}
	if f.present[user]++; f.present[user] == 1 {
		t.queueRequestLocked(presence{arrives: true, log: f.log, user: user}.append(nil))
	}
}

// leftLocked undoes arrivedLocked.
func (t *shardTail) leftLocked(sub *Subscription) {
	f, user := sub.follow, sub.set.user
	if !sub.counted {
		return
	}
	sub.counted = false
	if f.present[user]--; f.present[user] == 0 {
		delete(f.present, user)
		t.queueRequestLocked(presence{log: f.log, user: user}.append(nil))
	}
}

// recountLocked resets the viewer counts, because the hub of a new stream has none.
func (t *shardTail) recountLocked() {
	for _, f := range t.logs {
		f.present = nil
		for _, sub := range f.subs {
			sub.counted = false
		}
	}
}
