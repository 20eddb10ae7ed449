package sessions

import (
	"context"
	"errors"

	"github.com/quorate/quorate/node/internal/peer"
	"github.com/quorate/quorate/node/route"
	"github.com/quorate/quorate/node/session"
	"github.com/quorate/quorate/shard/state"
	"github.com/quorate/quorate/wire"
	"github.com/quorate/quorate/wire/bin"
)

// userState is the response to a query of kind peer.QueryUser, whose request is a tag:
//
//	| version 2 | valid after | session that holds the tag | banned, 1 |
//
// followed, for a user with a profile, by | updated | name | avatar |.
type userState struct {
	validAfter int64 // tokens issued earlier are revoked; in milliseconds
	session    string
	banned     bool
	face       *session.Face

	devices state.Devices // a query of kind peer.QueryUserDevices has | length, the above | devices |
}

const userStateVersion = 2

var errMalformedUserState = errors.New("a malformed response about a user")

func (a userState) encode() []byte {
	b := bin.AppendBool(bin.AppendString(bin.AppendVarint([]byte{userStateVersion}, a.validAfter), a.session), a.banned)
	if a.face == nil {
		return b
	}
	return bin.AppendString(bin.AppendString(bin.AppendVarint(b, a.face.Updated), a.face.Name), a.face.Avatar)
}

func decodeUserState(b []byte) (userState, error) {
	r := bin.NewReader(b)
	if r.Byte() != userStateVersion {
		return userState{}, errMalformedUserState
	}
	a := userState{validAfter: r.Varint(), session: r.String(), banned: r.Bool()}
	if r.Len() > 0 {
		a.face = &session.Face{Updated: r.Varint(), Face: state.Face{Name: r.String(), Avatar: r.String()}}
	}
	if r.Close() != nil {
		return userState{}, errMalformedUserState
	}
	return a, nil
}

func (m *Manager) queryUser(ctx context.Context, app wire.AppID, user wire.UserID, tag string) (userState, error) {
	q := route.Query{Slot: wire.SlotOf(app, string(user)), App: app, User: user, Request: []byte(tag)}
	encoded, err := m.opts.Shards.RawQuery(ctx, peer.QueryUserDevices, q)
	if err == nil {
		return decodeUserDevices(encoded)
	}
	if wire.CodeOf(err) != wire.CodeInvalid {
		return userState{}, err
	}
	// The leader is of an earlier release, so no devices are recorded.
	if encoded, err = m.opts.Shards.RawQuery(ctx, peer.QueryUser, q); err != nil {
		return userState{}, err
	}
	a, err := decodeUserState(encoded)
	a.devices = state.Devices{ValidAfter: a.validAfter, Banned: a.banned}
	return a, err
}

func decodeUserDevices(b []byte) (userState, error) {
	r := bin.NewReader(b)
	a, err := decodeUserState(r.Bytes())
	if a.devices = state.ReadDevices(r); err != nil || r.Close() != nil {
		return userState{}, errMalformedUserState
	}
	return a, nil
}

// Banned reports whether the app has banned a user.
func (m *Manager) Banned(ctx context.Context, app wire.AppID, user wire.UserID) (bool, error) {
	u, err := m.queryUser(ctx, app, user, "")
	return u.banned, err
}

// Face returns the name and avatar of a user's profile, or nil if there is none.
func (m *Manager) Face(ctx context.Context, app wire.AppID, user wire.UserID) (*state.Face, error) {
	u, err := m.queryUser(ctx, app, user, "")
	if err != nil || u.face == nil {
		return nil, err
	}
	return &u.face.Face, nil
}

// AnswerUser is the shard's side of a query of kind peer.QueryUser.
func AnswerUser(st *state.State, app wire.AppID, user wire.UserID, tag string) ([]byte, error) {
	a, err := readUserState(st, app, user, tag)
	return a.encode(), err
}

// AnswerUserDevices is the shard's side of a query of kind peer.QueryUserDevices.
func AnswerUserDevices(st *state.State, app wire.AppID, user wire.UserID, tag string) ([]byte, error) {
	a, err := readUserState(st, app, user, tag)
	return state.AppendDevices(bin.AppendString(nil, a.encode()), &a.devices), err
}

func readUserState(st *state.State, app wire.AppID, user wire.UserID, tag string) (userState, error) {
	held, err := st.Sessions(app, user)
	if err != nil {
		return userState{}, err
	}
	a := userState{validAfter: held.ValidAfter, banned: held.Banned, devices: *held.Logins()}
	profile, err := st.People.Card(app, user)
	if err != nil {
		return userState{}, err
	}
	if profile.Updated != 0 {
		a.face = &session.Face{Face: profile.Face, Updated: profile.Updated}
	}
	for _, t := range held.Tags {
		if t.Tag == tag {
			a.session = t.Session
		}
	}
	return a, nil
}
