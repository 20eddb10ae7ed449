package push

import (
	"sync"

	"github.com/quorate/quorate/wire"
)

// maxCachedMembers limits the members cached for all of an app's conversations together. Beyond it the cache is
// cleared.
const maxCachedMembers = 200_000

// memberCache caches the members of conversations until they change. Without it, the sink of each push service would
// read the members of every active conversation once per [checkInterval].
type memberCache struct {
	mu    sync.Mutex
	known map[wire.ConversationID]*memberList
	size  int // entries and members added since the cache was last cleared
}

type memberList struct {
	users  []wire.UserID
	loaded bool // false while it is being loaded
}

// Changed must be called when a conversation's members may have changed. It never blocks.
func (a *App) Changed(id wire.ConversationID) {
	a.shown.markDirty(id)
	a.memberCache.mu.Lock()
	defer a.memberCache.mu.Unlock()
	delete(a.memberCache.known, id)
}

// reset empties the cache.
func (r *memberCache) reset() {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.known = nil
}

// cachedMembers returns the members of a conversation who may get push notifications. It returns false if they cannot
// be read, or if there are more than one page ([membersPage]) of them.
func (a *App) cachedMembers(id wire.ConversationID) ([]wire.UserID, bool) {
	r := &a.memberCache
	r.mu.Lock()
	if one := r.known[id]; one != nil && one.loaded {
		r.mu.Unlock()
		return one.users, true
	}
	if r.known == nil || r.size > maxCachedMembers {
		r.known, r.size = map[wire.ConversationID]*memberList{}, 0
	}
	one := &memberList{} // inserted before loading, so that a concurrent change invalidates it
	r.known[id], r.size = one, r.size+1
	r.mu.Unlock()

	page, err := a.members(id, "")
	if err != nil || page.More {
		return nil, false
	}
	for i := range page.Members {
		one.users = append(one.users, page.Members[i].User)
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	one.loaded, r.size = true, r.size+len(one.users)
	return one.users, true
}
