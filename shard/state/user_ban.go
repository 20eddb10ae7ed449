package state

import (
	"github.com/quorate/quorate/shard/kernel"
	"github.com/quorate/quorate/wire"
	"github.com/quorate/quorate/wire/bin"
)

// BanUser keeps a user of the app from signing in, or lets him again. Only the
// app may. Sessions that are open stay so: see [Kick].
type BanUser struct {
	User  wire.UserID
	Unban bool
}

func (*BanUser) Kind() kernel.Kind { return kindBanUser }

func (c *BanUser) Subject() kernel.Subject { return ofUser(c.User) }

func (c *BanUser) Append(b []byte) []byte {
	return bin.AppendBool(bin.AppendString(b, c.User), c.Unban)
}

func (c *BanUser) Decode(in *bin.Reader) {
	*c = BanUser{User: kernel.ReadID[wire.UserID](in), Unban: in.Bool()}
}

func (c *BanUser) apply(t *txn, h *kernel.Header) kernel.Result {
	if h.Actor != "" {
		return kernel.Refuse(kernel.Forbidden, "only the app bans users")
	}
	u := t.user(h.App, c.User)
	if u.head.Banned == !c.Unban {
		return kernel.Result{Existed: true, Timestamp: t.Stamp}
	}
	u.head.Banned = !c.Unban
	if u.write(t); u.head.Banned {
		stopCallsOf(t, u.scope, "")
	}
	return kernel.Result{Timestamp: t.Stamp}
}

// isErased reports whether all that is stored of a user is what their erasure has left.
func isErased(r kernel.Reader, s kernel.Scope) bool {
	return r.Get(s.Key(nil, tableUser)) == nil && r.Get(erasedHeadKey(s)) != nil && r.Get(s.Key(nil, tableCard)) == nil
}

// isVacant reports whether a user was erased, and nobody has signed in with the id or given it a profile since.
// Unlike [isErased], it stays true whatever other users do, such as blocking the id or adding it to a group.
func isVacant(r kernel.Reader, s kernel.Scope, c *Card) bool {
	return c.Updated == 0 && c.Seen == 0 && r.Get(s.Key(nil, tableDevices)) == nil && wasErased(r, s)
}
