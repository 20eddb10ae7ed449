package leanrest

import (
	"errors"
	"net/http"
	"strings"
	"time"

	"github.com/quorate/quorate/cluster"
	"github.com/quorate/quorate/internal/appsettings"
	"github.com/quorate/quorate/node/auth"
	"github.com/quorate/quorate/node/internal/admin/audit"
	"github.com/quorate/quorate/node/internal/requests/frontend"
	"github.com/quorate/quorate/node/lean/leansign"
	"github.com/quorate/quorate/wire"
)

// need says who may use a route.
type need int

const (
	needNothing need = iota // anybody
	needKey                 // who knows a key of the app
	needSession             // who, beside that, has an open session
	needOpen                // the master key or, if the app is open, any key of it
	needMaster              // the master key
)

// admit lets a request in, or says why not.
func (h *handler) admit(r *http.Request, way route) (*request, error) {
	q := &request{http: r, route: &way, host: h.host, door: h}
	if way.need == needNothing {
		return q, nil
	}
	if err := q.identify(); err != nil {
		return nil, err
	}
	needed := leansign.Client
	if way.need == needMaster || way.need == needOpen && !q.settings.REST.Open {
		needed = leansign.Master
	}
	if q.role < needed {
		text := "this wants the app's master key"
		if way.need == needOpen {
			text += ", or that the app sets leanmessage.rest.open"
		}
		return nil, &failure{status: http.StatusForbidden, code: codeForbidden, text: text}
	}
	if err := h.rates.take(q.app.ID, way.family, q.settings.REST, h.host.Millis()); err != nil {
		return nil, err
	}
	if err := q.checkLimits(); err != nil {
		return nil, err
	}
	if way.raw {
		return q, nil
	}
	if err := q.readBody(); err != nil {
		return nil, err
	}
	if err := q.readMarks(); err != nil {
		return nil, err
	}
	if err := q.readQuery(); err != nil {
		return nil, err
	}
	return q, q.checkRoute()
}

// checkRoute applies what the route's row requires beyond a key. Unsupported query
// parameters are refused after the session is checked: "leancloud fetch" samples every
// class with an order, and must learn that a class is not served to it at all.
func (q *request) checkRoute() (err error) {
	if q.actor.ReadOnly {
		if err := q.checkReadOnlyQuery(); err != nil {
			return err
		}
	}
	if err := q.route.feature.check(&q.settings.Allow); err != nil && !q.exportsBans() {
		return err
	}
	if q.route.need == needSession {
		if q.sessionUser, err = q.session(); err != nil {
			return err
		}
	}
	if err := q.checkClassQuery(); err != nil {
		return err
	}
	return q.permitConversations()
}

// identify finds out which app asks, and in which role.
func (q *request) identify() error {
	if key, ok := operatorKeyOf(q.http); ok && q.door.operators != nil {
		return q.identifyOperator(key)
	}
	return q.identifyByAppKey()
}

func (q *request) identifyByAppKey() error {
	header := func(name, alias string) string {
		if v := q.http.Header.Get(name); v != "" || alias == "" {
			return v
		}
		return q.http.Header.Get(alias)
	}
	id := header("X-LC-Id", "X-AVOSCloud-Application-Id")
	app, known, err := q.host.App(q.http.Context(), wire.AppID(id))
	if err != nil {
		return err
	}
	// An unknown app takes the same way as a wrong key.
	q.app, q.settings = app, appsettings.Parse(app.Settings)
	key, sign := header("X-LC-Key", "X-AVOSCloud-Application-Key"), q.http.Header.Get("X-LC-Sign")
	err = q.tryKeys(key+sign, func(keys auth.Keys) error {
		q.role, q.actor = prove(keys, q.settings.REST.SignAge, func(k leansign.Keys) leansign.Role { return k.Header(key) })
		if sign != "" && q.role == leansign.Nobody {
			q.role, q.actor = prove(keys, q.settings.REST.SignAge, func(k leansign.Keys) leansign.Role { return k.Signed(sign, q.host.Millis()) })
		}
		if q.role == leansign.Nobody {
			return auth.ErrRefused
		}
		return nil
	})
	if err != nil && !errors.Is(err, auth.ErrRefused) {
		return err
	}
	if !known || id == "" || q.role == leansign.Nobody {
		f := &failure{status: http.StatusUnauthorized, code: codeUnauthorized, text: "Unauthorized. (there is no app with this X-LC-Id and X-LC-Key or X-LC-Sign; the master key is followed by ,master)"}
		if strings.Contains(key+sign, ",master") {
			return q.refuseKey(f)
		}
		return f
	}
	return nil
}

// tryKeys is frontend.TryKeys for the request's app, which has the newer keys from then on.
func (q *request) tryKeys(shown string, try func(auth.Keys) error) error {
	app, err := frontend.TryKeys(q.ctx(), q.host, q.app, shown, try)
	q.app = app
	return err
}

// prove returns the role that any of the app's keys gives, and for a master key the actor.
func prove(keys auth.Keys, age time.Duration, role func(leansign.Keys) leansign.Role) (leansign.Role, audit.Actor) {
	best := leansign.Nobody
	for _, key := range append([]string{keys.Key}, keys.OlderKeys...) {
		best = max(best, role(leansign.Keys{Key: key}))
	}
	for _, master := range keys.MasterKeys() {
		if best = max(best, role(leansign.Keys{MasterKey: master, SignAge: age})); best == leansign.Master {
			return best, audit.MasterActor(cluster.Secret(master).ID())
		}
	}
	return best, audit.Actor{}
}
