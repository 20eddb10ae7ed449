package chat

import (
	"cmp"
	"context"
	"maps"
	"math"
	"slices"
	"time"

	"github.com/cespare/xxhash/v2"

	"github.com/quorate/quorate/shard/state"
	"github.com/quorate/quorate/wire"
)

// pollPeersEvery is how often a list compares the peers that it does not follow.
const pollPeersEvery = 10 * time.Minute

// peerWatch finds out when a direct chat that the client holds has a new title or avatar. Both come
// from the other user's profile, so no entry in the chat's log reports them. It tracks up to
// [wire.MaxWatched] users, and runs in the steps of a chat watch.
//
// It follows the profiles of the list's first page, and those that the client has read by itself. It polls
// the others. Following every peer that has ever written would add a subscription with each new chat, for
// as long as the session lasts.
type peerWatch struct {
	worker *worker
	cache  *profileCache

	// Guarded by the worker's lock.
	held     map[wire.UserID]uint32 // the versions of peers that the client has got from elsewhere
	suspects map[wire.UserID]bool
	pollDue  bool

	// The steps' own.
	shown  map[wire.UserID]shownPeer
	window int         // how many peers are followed by their rank
	poll   *time.Timer // nil: none is running
}

// shownPeer is what the client shows of a peer.
type shownPeer struct {
	version uint32
	rank    peerRank
}

// peerRank orders the followed peers. It is when their chat was last active, in seconds since 1970.
type peerRank uint32

const (
	rankPolled peerRank = 0              // they are not followed
	rankAlways peerRank = math.MaxUint32 // they are followed beside the window
)

func rankOf(one *chat) peerRank {
	if one.row.Pinned {
		return rankAlways
	}
	return peerRank(min(max(one.standing().Active/1000, one.row.Drafted/1000, 1), int64(rankAlways-1)))
}

// peerTitle returns the title of the direct chat with a user.
func peerTitle(user wire.UserID, face state.Face, remark string) string {
	return cmp.Or(remark, face.Name, string(user))
}

// peerVersion identifies a title and an avatar. It is never 0.
func peerVersion(user wire.UserID, face state.Face, remark string) uint32 {
	text := append(make([]byte, 0, 256), peerTitle(user, face, remark)...)
	return max(1, uint32(xxhash.Sum64(append(append(text, 0), face.Avatar...))))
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

// profileChanged implements [profileWatcher].
func (p *peerWatch) profileChanged(user wire.UserID, e profileEvent) {
	if e.face {
		p.suspect(user)
	}
}

// firstFaces is the [faceSource] of a list's first page. It keeps what it has read for a watch of people,
// which always includes the user.
func (p *peerWatch) firstFaces(ctx context.Context, users []wire.UserID) (map[wire.UserID]versionedFace, error) {
	c, faces := p.worker.Client, make(map[wire.UserID]versionedFace, len(users)+1)
	read := &personsRead{widest: c.Host.Settings(c.App).Presence, byUser: make(map[wire.UserID]*state.Person, len(users)+1)}
	err := readPersons(ctx, c, append(slices.Clip(users), c.User), func(one *state.Person) {
		faces[one.User], read.byUser[one.User] = versionedFace{one.Face, one.NextPulse}, one
	})
	if err == nil {
		p.cache.recent.keep(p.key(c.User), read)
	}
	return faces, err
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
		read, err := p.worker.readFaces(ctx, missing)
		maps.Copy(faces, read)
		return err
	})
}

// addFaces gives direct chats their peers' names and avatars. Usually the node has them all.
func (p *peerWatch) addFaces(ctx context.Context, chats []*chat) error {
	for _, one := range chats {
		if one.preview.Peer == "" {
			continue
		}
		face, ok := p.cache.get(p.key(one.preview.Peer))
		if !ok {
			return addFaces(ctx, chats, p.faces)
		}
		one.face = face
	}
	return nil
}

// sent takes a chat that the watch has sent.
func (p *peerWatch) sent(one *chat) error {
	if user := one.preview.Peer; user != "" {
		return p.record(user, shownPeer{peerVersion(user, one.face.Face, one.remark), rankOf(one)}, one.face)
	}
	return nil
}

// record notes what the client shows of a peer, and the face that was compared with it. A rank never falls.
func (p *peerWatch) record(user wire.UserID, now shownPeer, face versionedFace) error {
	was, had := p.shown[user]
	switch {
	case was.rank != rankPolled:
		now.rank = max(now.rank, was.rank)
		p.cache.put(p.key(user), face)
	case !had && len(p.shown) >= wire.MaxWatched:
		return nil
	case !p.makeRoom(now.rank):
		p.setPolled(user, now.version)
		return nil
	default:
		if _, err := p.cache.watch(p.worker.Host, p.key(user), p, face); err != nil {
			return err
		}
	}
	p.shown[user] = now
	if cached, current := p.cache.get(p.key(user)); current && cached.Face != face.Face || !current && was.rank == rankPolled {
		p.suspect(user)
	}
	return nil
}

// makeRoom reports whether a peer of some rank is to be followed. If the window is full, its last one leaves.
func (p *peerWatch) makeRoom(rank peerRank) bool {
	if rank == rankPolled || rank == rankAlways || len(p.shown) < p.window {
		return rank != rankPolled
	}
	followed, last, lowest := 0, wire.UserID(""), rankAlways
	for user, one := range p.shown {
		if one.rank == rankPolled || one.rank == rankAlways {
			continue
		}
		if followed++; cmp.Or(cmp.Compare(one.rank, lowest), cmp.Compare(user, last)) < 0 {
			last, lowest = user, one.rank
		}
	}
	if followed >= p.window && rank >= lowest {
		p.cache.unwatch(p.key(last), p)
		p.setPolled(last, p.shown[last].version)
		return true
	}
	return followed < p.window
}

func (p *peerWatch) setPolled(user wire.UserID, version uint32) {
	if p.shown[user] = (shownPeer{version, rankPolled}); p.poll == nil {
		p.poll = time.AfterFunc(pollPeersEvery, func() { p.worker.notify(func() { p.pollDue = true }) })
	}
}

// renamed returns the chats whose title or avatar is out of date.
func (p *peerWatch) renamed(ctx context.Context) (chats []wire.ConversationID, err error) {
	p.worker.mu.Lock()
	held, suspects, pollDue := p.held, p.suspects, p.pollDue
	p.held, p.suspects, p.pollDue = nil, nil, false
	p.worker.mu.Unlock()
	if len(held)+len(suspects) == 0 && !pollDue {
		return nil, nil
	}
	if pollDue {
		p.stopPolling() // comparing starts it again
	}
	users, err := p.followHeld(held)
	if err == nil {
		for user, one := range p.shown {
			if suspects[user] || pollDue && one.rank == rankPolled {
				users[user] = one.version
			}
		}
		chats, err = p.compare(ctx, users)
	}
	if err != nil {
		p.putBack(held, suspects, pollDue)
	}
	return chats, err
}

// putBack has the next step repeat a comparison that has failed.
func (p *peerWatch) putBack(held map[wire.UserID]uint32, suspects map[wire.UserID]bool, pollDue bool) {
	p.worker.mu.Lock()
	defer p.worker.mu.Unlock()
	for user, version := range held {
		p.holdLocked(string(user), version)
	}
	if suspects != nil {
		maps.Copy(suspects, p.suspects)
		p.suspects = suspects
	}
	p.pollDue = p.pollDue || pollDue
}

// followHeld follows the peers that the client has got from elsewhere, and returns the versions to compare now.
// The others need no query, because the grant of a subscription brings the profile.
func (p *peerWatch) followHeld(held map[wire.UserID]uint32) (map[wire.UserID]uint32, error) {
	compareNow := map[wire.UserID]uint32{}
	for _, user := range slices.Sorted(maps.Keys(held)) {
		was, had := p.shown[user]
		version := cmp.Or(was.version, held[user]) // a client keeps an event over a page
		if compareNow[user] = version; !had && len(p.shown) >= wire.MaxWatched {
			continue
		}
		if was.rank == rankPolled {
			if _, err := p.cache.watch(p.worker.Host, p.key(user), p, versionedFace{}); err != nil {
				return nil, err
			}
			if p.cache.compareAtGrant(p.key(user), heldVersion{p, version}) {
				delete(compareNow, user)
			}
		}
		p.shown[user] = shownPeer{version, rankAlways}
	}
	return compareNow, nil
}

func (p *peerWatch) compare(ctx context.Context, versions map[wire.UserID]uint32) (chats []wire.ConversationID, _ error) {
	users := slices.Sorted(maps.Keys(versions))
	faces, err := p.faces(ctx, users)
	if err != nil {
		return nil, err
	}
	var differ []wire.UserID // unless a remark explains it
	for _, user := range users {
		if err := p.record(user, shownPeer{version: versions[user]}, faces[user]); err != nil {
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
	for user, one := range p.shown {
		if one.rank != rankPolled {
			p.cache.unwatch(p.key(user), p)
		}
	}
	clear(p.shown)
	p.stopPolling()
}

func (p *peerWatch) stopPolling() {
	if p.poll != nil {
		p.poll.Stop()
		p.poll = nil
	}
}
