package cluster

import (
	"reflect"
	"slices"
	"strings"

	"github.com/quorate/quorate/internal/sso"
)

const (
	// maxSSOSessions bounds the sessions of single sign-on. They do not count against MaxOperatorKeys, so that a key
	// for an emergency can always be created.
	maxSSOSessions = 1000
	// maxSessionsPerPerson keeps one person from using up maxSSOSessions. Another sign-in ends their oldest session.
	maxSessionsPerPerson = 10
)

// SSO is the configuration of the console's single sign-on. It is never sent to edge nodes.
type SSO struct {
	Config       sso.Config `json:"config"`
	ClientSecret Secret     `json:"client_secret,omitempty"` // empty for a public client
}

// SSO returns the configuration of single sign-on, or nil. The version is the log index of its last change.
func (t *Table) SSO() (_ *SSO, version uint64) { return t.rec.SSO, t.rec.SSOVersion }

// SetSSO replaces the configuration of single sign-on. Nil removes it. A change ends all its sessions, because their
// roles followed from the old configuration, and the cluster does not store people's groups.
type SetSSO struct {
	SSO *SSO `json:"sso,omitempty"`
}

// StartSSOSession adds the operator key of a person who has signed in. It is refused unless the configuration still has
// the version that gave the key its role, so that a slow sign-in cannot outlive a change.
type StartSSOSession struct {
	Version uint64      `json:"version"`
	Key     OperatorKey `json:"key"`
}

func (SetSSO) kind() string          { return "set_sso" }
func (StartSSOSession) kind() string { return "start_sso_session" }

func (SetSSO) level() uint32          { return sso.Level }
func (StartSSOSession) level() uint32 { return sso.Level }

var _ = []leveledCommand{SetSSO{}, StartSSOSession{}}

func (c SetSSO) apply(t *Table) Result { //nolint:unparam // it implements Command
	if reflect.DeepEqual(c.SSO, t.rec.SSO) {
		return Result{} // a retry, or a deployment that sets the same again
	}
	if t.rec.SSO, t.rec.SSOVersion = c.SSO, t.rec.Index; c.SSO == nil {
		t.rec.SSOVersion = 0
	}
	t.rec.OperatorKeys = slices.DeleteFunc(slices.Clone(t.rec.OperatorKeys), OperatorKey.isSession)
	return Result{}
}

func (c StartSSOSession) apply(t *Table) Result {
	if _, ok := t.OperatorKey(c.Key.Hash); ok {
		return Result{} // a retry
	}
	keys := evictOldest(t.keysValidAt(c.Key.Created), maxSessionsPerPerson, func(k OperatorKey) bool { return k.Subject == c.Key.Subject })
	switch {
	case !c.Key.isSession() || !c.Key.Link || c.Key.Expires == 0 || !strings.HasPrefix(c.Key.Name, sso.NamePrefix):
		return refuse(RefusedInvalid, "the key is not that of a session")
	case t.rec.SSO == nil || c.Version != t.rec.SSOVersion:
		return refuse(RefusedConflict, "the settings of single sign-on have just changed: sign in again")
	case countSessions(keys) >= maxSSOSessions:
		return refuse(RefusedLimit, "there are %d sessions of single sign-on already: try again later, or use an operator key", maxSSOSessions)
	}
	t.rec.OperatorKeys = append(keys, c.Key)
	return Result{}
}

// isSession reports whether the key is a session of single sign-on.
func (k OperatorKey) isSession() bool { return k.Subject != "" }

func countSessions(keys []OperatorKey) (n int) {
	for _, k := range keys {
		if k.isSession() {
			n++
		}
	}
	return n
}
