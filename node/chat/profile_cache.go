package chat

import (
	"context"
	"slices"
	"sync"

	"github.com/quorate/quorate/node/tail"
	"github.com/quorate/quorate/shard/state"
	"github.com/quorate/quorate/wire"
)

// manyWatchers is from how many on they are notified in a task, and not under the edge's lock.
const manyWatchers = 64

// profileCache follows users' profile feeds for all of a node's watches, with one subscription for each
// user, and keeps their names and avatars current. An entry lasts while it has a watcher. The zero value is empty.
type profileCache struct {
	recent recentPersons

	mu     sync.Mutex
	host   Host // nil before the first watcher
	byUser map[profileKey]*profile
}

// profileWatcher is told what the cache learns. It must not block.
type profileWatcher interface {
	profileChanged(user wire.UserID, e profileEvent)
}

// profileEvent is what the cache has learned of a user. The zero value is nothing.
type profileEvent struct {
	face    bool        // the name or the avatar may have changed
	person  bool        // anything may have
	granted wire.Offset // the subscription has begun, and this is the feed's next offset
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
	watchers []profileWatcher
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

// isAt reports whether a user's feed has some next offset, as far as the cache knows.
func (c *profileCache) isAt(key profileKey, next wire.Offset) bool {
	face, current := c.get(key)
	return current && face.next == next
}

// change changes an entry, if there is one, and passes the event on to its watchers.
func (c *profileCache) change(key profileKey, how func(*profile) profileEvent) {
	var watchers []profileWatcher
	var e profileEvent
	c.mu.Lock()
	if p := c.byUser[key]; p != nil {
		if e = how(p); e != (profileEvent{}) {
			watchers = slices.Clone(p.watchers)
		}
	}
	host := c.host
	c.mu.Unlock()
	if len(watchers) < manyWatchers {
		notifyWatchers(watchers, key.user, e)
		return
	}
	many, event := watchers, e // only these escape
	host.Go(func(context.Context) { notifyWatchers(many, key.user, event) })
}

func notifyWatchers(watchers []profileWatcher, user wire.UserID, e profileEvent) {
	for _, w := range watchers {
		w.profileChanged(user, e)
	}
}

// put takes what a query has said.
func (c *profileCache) put(key profileKey, face versionedFace) {
	c.change(key, func(p *profile) (e profileEvent) {
		if face.next > p.face.next {
			e.face, p.face = p.face.next != 0 && p.face.Face != face.Face, face
		}
		return e
	})
}

// watch adds a new watcher, who may have read face. It reports whether the subscription is granted already.
func (c *profileCache) watch(host Host, key profileKey, w profileWatcher, face versionedFace) (granted bool, _ error) {
	c.mu.Lock()
	p := c.byUser[key]
	if p == nil {
		if c.byUser == nil {
			c.byUser, c.host = map[profileKey]*profile{}, host
		}
		p = &profile{face: face}
		c.byUser[key] = p
	}
	p.watchers, granted = append(p.watchers, w), p.next != 0
	var sub *subscription
	if p.sub == nil {
		sub = &subscription{onBatch: func(b *tail.Batch) { c.fed(key, b) }, onBehind: func(upto wire.Offset) { c.reach(key, upto) }}
		p.sub = sub
	}
	newer := face.next > p.face.next
	c.mu.Unlock()
	if newer {
		c.put(key, face)
	}
	if sub == nil {
		return granted, nil
	}
	app := Client{Host: host} // the subscription is shared, so it belongs to no user
	app.App = key.app
	_, err := app.subscribe(app.feed(key.user, state.FeedProfile), sub, func(at tail.Started) bool { return c.granted(key, at) })
	if err != nil {
		c.mu.Lock()
		p.sub, p.face = nil, versionedFace{}
		c.mu.Unlock()
		c.unwatch(key, w)
	}
	return false, err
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
	c.change(key, func(p *profile) (e profileEvent) {
		e.granted = at.Last + 1
		if p.next = e.granted; at.Face != nil && p.next > p.face.next { // an earlier release sends none
			e.face = p.face.next != 0 && p.face.Face != *at.Face
			p.face = versionedFace{*at.Face, p.next}
		}
		waiting, p.waiting = p.waiting, nil
		face, missed = p.face.Face, p.face.next != p.next
		return e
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
	c.change(key, func(p *profile) profileEvent {
		p.next = last + 1
		return profileEvent{}
	})
}

// fed takes a batch of a user's feed. Most entries are about presence, and wake no chat list.
func (c *profileCache) fed(key profileKey, b *tail.Batch) {
	c.change(key, func(p *profile) profileEvent {
		was := p.face
		if p.face = (versionedFace{}); b != nil && len(b.Entries) > 0 {
			p.next = b.Upto + 1
			if face := b.Entries[len(b.Entries)-1].Face; face != nil {
				p.face = versionedFace{*face, p.next}
			}
		}
		return profileEvent{person: true, face: p.face.next == 0 || was.next == 0 || was.Face != p.face.Face}
	})
}

func (c *profileCache) unwatch(key profileKey, w profileWatcher) {
	var unused *subscription
	c.mu.Lock()
	if p := c.byUser[key]; p != nil {
		p.waiting = slices.DeleteFunc(p.waiting, func(held heldVersion) bool { return held.watcher == w })
		if p.watchers = slices.DeleteFunc(p.watchers, func(other profileWatcher) bool { return other == w }); len(p.watchers) == 0 {
			unused = p.sub
			delete(c.byUser, key)
		}
	}
	c.mu.Unlock()
	unused.close()
}
