package chat

import (
	"slices"
	"sync"

	"github.com/quorate/quorate/node/tail"
	"github.com/quorate/quorate/shard/state"
	"github.com/quorate/quorate/wire"
)

// profileCache keeps the names and avatars that a node's chat lists show current, with one subscription
// for each user. An entry lasts while some list shows it. The zero value is empty.
type profileCache struct {
	mu     sync.Mutex
	byUser map[profileKey]*profile
}

type profileKey struct {
	app  wire.AppID
	user wire.UserID
}

// versionedFace is a name and an avatar, with the next offset of their user's profile feed; 0: unknown.
type versionedFace struct {
	state.Face
	next wire.Offset
}

type profile struct {
	face     versionedFace
	next     wire.Offset // of the feed, as far as the subscription knows; 0: it is not granted yet
	watchers []*peerWatch
	waiting  []heldVersion // watchers who have nothing to compare with until the grant
	sub      *subscription
}

// heldVersion is the version of a peer that a watcher's client shows.
type heldVersion struct {
	watcher *peerWatch
	version uint32
}

func (p *profile) isCurrent() bool { return p.face.next != 0 && p.face.next >= p.next }

// get returns a user's name and avatar, if they are current.
func (c *profileCache) get(key profileKey) (versionedFace, bool) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if p := c.byUser[key]; p != nil && p.isCurrent() {
		return p.face, true
	}
	return versionedFace{}, false
}

// change changes an entry, if there is one. If how returns true, its watchers compare what they show.
func (c *profileCache) change(key profileKey, how func(*profile) bool) {
	var watchers []*peerWatch
	c.mu.Lock()
	if p := c.byUser[key]; p != nil && how(p) {
		watchers = slices.Clone(p.watchers)
	}
	c.mu.Unlock()
	for _, w := range watchers {
		w.suspect(key.user)
	}
}

// put takes what a query or the feed has said.
func (c *profileCache) put(key profileKey, face versionedFace) {
	c.change(key, func(p *profile) (changed bool) {
		if face.next > p.face.next {
			changed, p.face = p.face.next != 0 && p.face.Face != face.Face, face
		}
		return changed
	})
}

// watch adds a watcher, who has read face. It may be called again after an error.
func (c *profileCache) watch(key profileKey, w *peerWatch, face versionedFace) error {
	c.mu.Lock()
	p := c.byUser[key]
	if p == nil {
		if c.byUser == nil {
			c.byUser = map[profileKey]*profile{}
		}
		p = &profile{}
		c.byUser[key] = p
	}
	if !slices.Contains(p.watchers, w) {
		p.watchers = append(p.watchers, w)
	}
	var sub *subscription
	if p.sub == nil {
		sub = &subscription{onBatch: func(b *tail.Batch) { c.fed(key, b) }, onBehind: func(upto wire.Offset) { c.reach(key, upto) }}
		p.sub = sub
	}
	c.mu.Unlock()
	if c.put(key, face); sub == nil {
		return nil
	}
	app := Client{Host: w.worker.Host} // the subscription is shared, so it belongs to no user
	_, err := app.subscribe(w.worker.feed(key.user, state.FeedProfile), sub, func(at tail.Started) bool { return c.granted(key, at) })
	if err != nil {
		c.mu.Lock()
		defer c.mu.Unlock()
		p.sub, p.face = nil, versionedFace{}
	}
	return err
}

// compareAtGrant has a watcher's version compared with the face that the subscription's grant brings.
// It returns false if the grant has come already.
func (c *profileCache) compareAtGrant(key profileKey, held heldVersion) bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	p := c.byUser[key]
	if p == nil || p.sub == nil || p.next != 0 {
		return false
	}
	p.waiting = append(p.waiting, held)
	return true
}

// granted takes the start of a subscription, and reports whether the face has to be read.
func (c *profileCache) granted(key profileKey, at tail.Started) (missed bool) {
	var waiting []heldVersion
	var face state.Face
	c.change(key, func(p *profile) (changed bool) {
		if p.next = at.Last + 1; at.Face != nil && p.next > p.face.next { // an earlier release sends none
			changed = p.face.next != 0 && p.face.Face != *at.Face
			p.face = versionedFace{*at.Face, p.next}
		}
		waiting, p.waiting = p.waiting, nil
		face, missed = p.face.Face, p.face.next != p.next
		return changed
	})
	for _, held := range waiting {
		if !missed && held.version != peerVersion(key.user, face, "") {
			held.watcher.suspect(key.user)
		}
	}
	return missed
}

// reach records where a user's feed ends.
func (c *profileCache) reach(key profileKey, last wire.Offset) {
	c.change(key, func(p *profile) bool {
		p.next = last + 1
		return false
	})
}

// fed takes a batch of a user's feed. Most entries are about presence, and wake nobody.
func (c *profileCache) fed(key profileKey, b *tail.Batch) {
	c.change(key, func(p *profile) bool {
		was := p.face
		if p.face = (versionedFace{}); b == nil || len(b.Entries) == 0 {
			return true
		}
		if p.next = b.Upto + 1; b.Entries[len(b.Entries)-1].Face == nil {
			return true
		}
		p.face = versionedFace{*b.Entries[len(b.Entries)-1].Face, p.next}
		return was.next == 0 || was.Face != p.face.Face
	})
}

func (c *profileCache) unwatch(key profileKey, w *peerWatch) {
	var unused *subscription
	c.mu.Lock()
	if p := c.byUser[key]; p != nil {
		p.waiting = slices.DeleteFunc(p.waiting, func(held heldVersion) bool { return held.watcher == w })
		if p.watchers = slices.DeleteFunc(p.watchers, func(other *peerWatch) bool { return other == w }); len(p.watchers) == 0 {
			unused = p.sub
			delete(c.byUser, key)
		}
	}
	c.mu.Unlock()
	unused.close()
}
