package admin

import (
	"context"
	"net/http"

	"github.com/quorate/quorate/node/internal/adminapi"
	"github.com/quorate/quorate/node/internal/httpjson"
	"github.com/quorate/quorate/shard/kernel"
	"github.com/quorate/quorate/shard/state"
	"github.com/quorate/quorate/wire"
)

// Bans bans users from an app. A banned user cannot sign in.
type Bans struct {
	shards Proposer
	banned func(context.Context, wire.AppID, wire.UserID) (bool, error)
}

// NewBans returns the handler.
func NewBans(shards Proposer, banned func(context.Context, wire.AppID, wire.UserID) (bool, error)) *Bans {
	return &Bans{shards: shards, banned: banned}
}

func (h *Bans) get(rw http.ResponseWriter, r *http.Request) {
	user := wire.UserID(r.PathValue("user"))
	if err := wire.ValidID(string(user)); err != nil {
		httpjson.Error(rw, http.StatusBadRequest, wire.Errorf(wire.CodeInvalid, "", "user %v", err))
		return
	}
	banned, err := h.banned(r.Context(), callerID(r), user)
	respondIdempotent(rw, adminapi.UserInfo{ID: user, Banned: banned}, err)
}

// set bans a user and closes their sessions (PUT), or lifts the ban (DELETE).
func (h *Bans) set(rw http.ResponseWriter, r *http.Request) {
	info := adminapi.UserInfo{ID: wire.UserID(r.PathValue("user")), Banned: r.Method == http.MethodPut}
	if err := wire.ValidID(string(info.ID)); err != nil {
		httpjson.Error(rw, http.StatusBadRequest, wire.Errorf(wire.CodeInvalid, "user.ban", "user %v", err))
		return
	}
	ctx, cancel := context.WithTimeout(r.Context(), changeTimeout)
	defer cancel()
	commands := []kernel.Command{&state.BanUser{User: info.ID, Unban: !info.Banned}}
	if info.Banned {
		commands = append(commands, &state.Kick{User: info.ID, Reason: "banned"})
	}
	for _, c := range commands {
		result, err := h.shards.Change(ctx, kernel.Header{App: callerID(r)}, c)
		switch {
		case err != nil:
			httpjson.Error(rw, http.StatusServiceUnavailable, err)
			return
		case result.Refusal != kernel.None:
			httpjson.Error(rw, http.StatusConflict, &kernel.RefusedError{Refusal: result.Refusal, Text: result.Text})
			return
		}
	}
	httpjson.Write(rw, http.StatusOK, info)
}
