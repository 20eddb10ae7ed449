package leanmessage

import (
	"encoding/json"
	"errors"
	"sync"
	"time"

	"github.com/quorate/quorate/internal/appsettings"
	"github.com/quorate/quorate/wire"
	"github.com/quorate/quorate/wire/leanpb"
)

// rateWindow is the time in which a user's commands are counted. It begins with
// the first of them.
const rateWindow = time.Minute

// rateClass is a group of commands that share a rate limit. The zero value is no
// class, so that a row of the table cannot leave it out unnoticed.
type rateClass int

const (
	rateFree rateClass = iota + 1 // not counted: what clients send by themselves, such as acknowledgements
	rateSend
	rateHistory
	rateOther
	rateReturn // reconnects of sessions
	rateLookup // queries of conversations by id
	rateClasses
)

// returnsPerOther is how often a user may come back, as a multiple of his other
// commands: a network that comes and goes is not his doing.
const returnsPerOther = 4

// lookupsPerOther is how many conversations he may look up by their ids: clients do
// that by themselves, for each message of one that they do not have in memory, and
// show no message of one that they cannot look up.
const lookupsPerOther = 40

// rates counts the commands of users on this node. Its zero value is empty. Who
// has given none for a minute is forgotten.
type rates struct {
	mu    sync.Mutex
	users map[rateKey]*rateCount
	swept time.Time
}

type rateKey struct {
	app  wire.AppID
	user wire.UserID
}

type rateCount struct {
	since time.Time
	given [rateClasses]int
}

// isLookup tells whether a query names the conversations that it wants.
func isLookup(m *leanpb.ConvCommand) bool {
	if len(m.GetTempConvIds()) > 0 {
		return true
	}
	var where map[string]json.RawMessage
	if json.Unmarshal([]byte(m.GetWhere().GetData()), &where) != nil || len(where) != 1 {
		return false
	}
	var id string
	var some struct {
		In []string `json:"$in"`
	}
	one := where["objectId"]
	return one != nil && (json.Unmarshal(one, &id) == nil || json.Unmarshal(one, &some) == nil && some.In != nil)
}

// take counts a command of a user, or says how long he has to wait, if he gives
// more than the settings allow.
func (r *rates) take(key rateKey, kind rateClass, allowed *appsettings.RateSettings) (wait time.Duration) {
	if kind == rateFree {
		return 0
	}
	most := [rateClasses]int{
		rateSend: allowed.Send, rateHistory: allowed.History, rateOther: allowed.Other,
		rateReturn: returnsPerOther * allowed.Other, rateLookup: lookupsPerOther * allowed.Other,
	}[kind]
	if most == 0 {
		return 0
	}
	now := time.Now()
	r.mu.Lock()
	defer r.mu.Unlock()
	r.sweepLocked(now)
	c := r.users[key]
	if c == nil || now.Sub(c.since) >= rateWindow {
		c = &rateCount{since: now}
		r.users[key] = c
	}
	if c.given[kind] >= most {
		return rateWindow - now.Sub(c.since)
	}
	c.given[kind]++
	return 0
}

// sweepLocked forgets whose window has ended.
func (r *rates) sweepLocked(now time.Time) {
	if r.users == nil {
		r.users, r.swept = map[rateKey]*rateCount{}, now
	}
	if now.Sub(r.swept) < rateWindow {
		return
	}
	r.swept = now
	for key, c := range r.users {
		if now.Sub(c.since) >= rateWindow {
			delete(r.users, key)
		}
	}
}

// errRestless closes a socket on which somebody comes back too often. An error would
// end his session for good: so he waits, as clients do, and tries again.
var errRestless = errors.New("leanmessage: a session comes back too often")

// tooMany is the error for a command that is one too many of its kind, or nil.
func (s *socket) tooMany(user wire.UserID, kind rateClass) *Error {
	t := s.tenant.Load()
	wait := s.door.rates.take(rateKey{t.ID, user}, kind, &t.settings.Rate)
	if wait == 0 {
		return nil
	}
	return errorf(CodeSendQuotaExceeded, "too many commands, again in %d s", (wait+time.Second-1)/time.Second)
}
