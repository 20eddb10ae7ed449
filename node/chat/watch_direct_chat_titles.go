package chat

import (
	"cmp"
	"context"
	"maps"
	"slices"

	"github.com/cespare/xxhash/v2"

	"github.com/quorate/quorate/shard/state"
	"github.com/quorate/quorate/wire"
)

// peerWatch finds out when a direct chat that the client holds has a new title or avatar. Both come
// from the other user's profile, so no entry in the chat's log reports them. It follows up to
// [wire.MaxWatched] users, and runs in the steps of a chat watch.
type peerWatch struct {
	worker *worker
	cache  *profileCache

	// Guarded by the worker's lock.
	held     map[wire.UserID]uint32 // the versions of peers that the client has got from elsewhere
	suspects map[wire.UserID]bool

	shown map[wire.UserID]uint32 // the steps' own
}

// peerTitle returns the title of the direct chat with a user.
func peerTitle(user wire.UserID, face state.Face, remark string) string {
	return cmp.Or(remark, face.Name, string(user))
}

// peerVersion identifies a title and an avatar. It is never 0.
func peerVersion(user wire.UserID, face state.Face, remark string) uint32 {
	return max(1, uint32(xxhash.Sum64String(peerTitle(user, face, remark)+"\x00"+face.Avatar))) //nolint:gosec // a hash
}

func (p *peerWatch) key(user wire.UserID) profileKey { return profileKey{p.worker.App, user} }

// holdLocked takes a peer from a page that the client has read, or from a resumed list.
func (p *peerWatch) holdLocked(user string, version uint32) {
	if p.held == nil {
		p.held = map[wire.UserID]uint32{}
	}
	if wire.ValidID(user) == nil && p.held[wire.UserID(user)] == 0 && len(p.held) < wire.MaxWatched {
		p.held[wire.UserID(user)] = version
	}
}

// suspect has a peer compared in the next step. Any goroutine may call it.
func (p *peerWatch) suspect(user wire.UserID) {
	p.worker.notify(func() {
		if p.suspects == nil {
			p.suspects = map[wire.UserID]bool{}
		}
		p.suspects[user] = true
	})
}

// faces returns names and avatars, and reads those that the node does not have.
func (p *peerWatch) faces(ctx context.Context, users []wire.UserID) (map[wire.UserID]versionedFace, error) {
	faces := make(map[wire.UserID]versionedFace, len(users))
	var missing []wire.UserID
	for _, user := range users {
		var ok bool
		if faces[user], ok = p.cache.get(p.key(user)); !ok {
			missing = append(missing, user)
		}
	}
	if len(missing) == 0 {
		return faces, nil
	}
	return faces, p.worker.query(ctx, func(ctx context.Context) error {
		read, err := readFaces(ctx, p.worker.Client, missing)
		maps.Copy(faces, read)
		return err
	})
}

// sent takes a chat that the watch has sent.
func (p *peerWatch) sent(one *chat) error {
	if user := one.preview.Peer; user != "" {
		return p.follow(user, peerVersion(user, one.face.Face, one.remark), one.face)
	}
	return nil
}

// follow records the version that the client shows of a peer, and the face that was compared with it.
func (p *peerWatch) follow(user wire.UserID, version uint32, face versionedFace) error {
	switch _, had := p.shown[user]; {
	case had:
		p.cache.put(p.key(user), face)
	case len(p.shown) >= wire.MaxWatched:
		return nil
	default:
		if err := p.cache.watch(p.key(user), p, face); err != nil {
			p.cache.unwatch(p.key(user), p)
			return err
		}
		if _, current := p.cache.get(p.key(user)); !current {
			p.suspect(user)
		}
	}
	p.shown[user] = version
	if now, ok := p.cache.get(p.key(user)); ok && now.Face != face.Face {
		p.suspect(user)
	}
	return nil
}

// renamed returns the chats whose title or avatar is out of date.
func (p *peerWatch) renamed(ctx context.Context) (chats []wire.ConversationID, err error) {
	p.worker.mu.Lock()
	held, suspects := p.held, p.suspects
	p.held, p.suspects = nil, nil
	p.worker.mu.Unlock()
	if len(held)+len(suspects) == 0 {
		return nil, nil
	}
	versions := map[wire.UserID]uint32{}
	maps.Copy(versions, held)
	for user := range suspects {
		if version, ok := p.shown[user]; ok {
			versions[user] = version
		}
	}
	if chats, err = p.compare(ctx, versions); err != nil {
		p.worker.mu.Lock()
		defer p.worker.mu.Unlock()
		for user, version := range versions {
			p.holdLocked(string(user), version)
		}
	}
	return chats, err
}

// followNew subscribes to the peers that the watch does not follow yet, and returns those to compare now.
// The others need no query, because the grant of a subscription brings the profile.
func (p *peerWatch) followNew(versions map[wire.UserID]uint32) (compareNow []wire.UserID, _ error) {
	for _, user := range slices.Sorted(maps.Keys(versions)) {
		if _, had := p.shown[user]; !had && len(p.shown) < wire.MaxWatched {
			if err := p.cache.watch(p.key(user), p, versionedFace{}); err != nil {
				p.cache.unwatch(p.key(user), p)
				return nil, err
			}
			if p.shown[user] = versions[user]; p.cache.compareAtGrant(p.key(user), heldVersion{p, versions[user]}) {
				continue
			}
		}
		compareNow = append(compareNow, user)
	}
	return compareNow, nil
}

func (p *peerWatch) compare(ctx context.Context, versions map[wire.UserID]uint32) (chats []wire.ConversationID, _ error) {
	users, err := p.followNew(versions)
	if err != nil {
		return nil, err
	}
	faces, err := p.faces(ctx, users)
	if err != nil {
		return nil, err
	}
	var differ []wire.UserID // unless a remark explains it
	for _, user := range users {
		versions[user] = cmp.Or(p.shown[user], versions[user]) // a client keeps an event over a page
		if err := p.follow(user, versions[user], faces[user]); err != nil {
			return nil, err
		}
		if versions[user] != peerVersion(user, faces[user].Face, "") {
			differ = append(differ, user)
		}
	}
	if len(differ) == 0 {
		return nil, nil
	}
	err = p.worker.query(ctx, func(ctx context.Context) error {
		own, err := contacts(ctx, p.worker.Client, &state.ContactQuery{Named: differ})
		for i := range own.Named {
			if c := &own.Named[i]; versions[c.User] != peerVersion(c.User, faces[c.User].Face, c.Remark) {
				chats = append(chats, state.PairOf(p.worker.User, c.User))
			}
		}
		return err
	})
	return chats, err
}

// clear forgets all peers, as the client does at a reset.
func (p *peerWatch) clear() {
	for user := range p.shown {
		p.cache.unwatch(p.key(user), p)
	}
	clear(p.shown)
}
