package leanrest

import (
	"context"
	"encoding/json"
	"fmt"
	"log/slog"
	"net/http"
	"net/url"
	"strconv"
	"strings"
	"time"

	"github.com/quorate/quorate/node/budget"
	"github.com/quorate/quorate/node/classes"
	"github.com/quorate/quorate/node/data"
	"github.com/quorate/quorate/node/files"
	"github.com/quorate/quorate/node/internal/admin/audit"
	"github.com/quorate/quorate/node/internal/requests/frontend"
	"github.com/quorate/quorate/node/internal/sessions/admission"
	"github.com/quorate/quorate/node/internal/sessions/userban"
	"github.com/quorate/quorate/node/people"
	"github.com/quorate/quorate/node/upstream"
	"github.com/quorate/quorate/wire"
)

const (
	// requestTimeout bounds one request.
	requestTimeout = 10 * time.Second
	// readTimeout is how long what is sent with one may be on its way, and
	// writeTimeout how long it all may take, with the answer: who sends or reads a
	// byte now and then would hold what a request holds for ever.
	readTimeout, writeTimeout = 20 * time.Second, 60 * time.Second
)

// Host is the node that the door stands in.
type Host interface {
	frontend.Host

	// OnlineCount says how many users of the app have a session on any node.
	OnlineCount(ctx context.Context, app wire.AppID) (int, error)
	// Objects keeps the objects of apps.
	Objects() data.Store
	// Files keeps what files have in them.
	Files() files.Store
	// FileDomain returns the app whose files were under a name before they were brought in;
	// empty: there is none.
	FileDomain(name string) wire.AppID
}

// handler serves the routes.
type handler struct {
	host     Host
	mux      *http.ServeMux
	rates    *rates
	people   *people.People
	bans     *userban.Checker
	ends     *signingOut
	contents *contents
	classes  *classes.Classes
	upstream *upstream.Passage

	audit     *audit.Recorder // nil, as is operators, unless the host is an audit.Host
	operators audit.Authenticator
	admission *admission.Controller // nil unless the host is a frontend.Admitter
}

// Handler returns what answers requests under /1.1/, /1.2/ and /files/. It needs no
// closing: nothing runs when no request does. Accounts has all but the time; servers leads to
// those of the apps.
func Handler(host Host, accounts people.Options, servers *upstream.Passage) http.Handler {
	h := &handler{host: host, mux: http.NewServeMux(), rates: newRates(), classes: classes.New(host.Objects(), host.Millis)}
	if accounts.Logger == nil {
		accounts.Logger = slog.New(slog.DiscardHandler)
	}
	h.contents = newContents(host, accounts.Logger)
	h.ends = &signingOut{host: host, places: make(chan struct{}, maxSigningOut), logger: accounts.Logger}
	accounts.Millis, accounts.Ended, accounts.Since, h.upstream = host.Millis, h.ends.all, h.ends.since, servers
	if audited, ok := host.(audit.Host); ok {
		h.audit, h.operators = audited.Audit()
	}
	if admitter, ok := host.(frontend.Admitter); ok {
		h.admission = admitter.Admission()
	}
	h.bans = userban.NewChecker(host)
	h.people = people.New(host.Objects(), accounts)
	for _, r := range routes() {
		h.mux.HandleFunc(r.method+" "+r.path, h.serve(r))
	}
	for _, r := range unservedRoutes() {
		h.mux.HandleFunc(r.method+" "+r.path, h.absent)
	}
	return h
}

// ServeHTTP implements http.Handler.
func (h *handler) ServeHTTP(rw http.ResponseWriter, r *http.Request) {
	allowOrigins(rw.Header(), r.Header.Get("Access-Control-Request-Headers"))
	if r.Header.Get(exportHeader) != "" { // so that a fetch notices when LeanCloud's domain has moved here
		rw.Header().Set(exportHeader, "supported")
	}
	// The server undoes it after the answer; what is no connection has no deadlines.
	deadlines, now := http.NewResponseController(rw), time.Now()
	if isFile := strings.HasPrefix(r.URL.Path, filesPath) || !Serves(r.URL.Path); isFile || bringsFile(r) {
		r.Body = &patient{ReadCloser: r.Body, deadlines: deadlines}
		if isFile {
			h.contents.ServeHTTP(rw, r)
			return
		}
		h.route(rw, r)
		return
	}
	_ = deadlines.SetReadDeadline(now.Add(readTimeout))
	_ = deadlines.SetWriteDeadline(now.Add(writeTimeout))
	if r.Method == http.MethodOptions {
		rw.WriteHeader(http.StatusNoContent)
		return
	}
	r, answered := connect(r, deadlines, budget.PoolOf(h.host))
	defer answered()
	r, err := unwrap(r)
	if err != nil {
		fail(rw, err)
		return
	}
	h.route(rw, r)
}

// route answers a request that is as it was meant.
func (h *handler) route(rw http.ResponseWriter, r *http.Request) {
	r = straight(r)
	if _, pattern := h.mux.Handler(r); pattern == "" {
		h.absent(rw, r)
		return
	}
	h.mux.ServeHTTP(rw, r)
}

// Serves tells whether a path is this door's, however many slashes it has. Others are if
// they are under a [Host.FileDomain], and nothing else is there.
func Serves(path string) bool {
	path = "/" + strings.TrimLeft(path, "/")
	return strings.HasPrefix(path, "/1.1/") || strings.HasPrefix(path, "/1.2/") || strings.HasPrefix(path, filesPath)
}

// straight takes slashes away that are too many: a base URL often ends with one. SDKs for iOS
// spell the class of files in their own way.
func straight(r *http.Request) *http.Request {
	path := r.URL.EscapedPath() // in which a slash of an id is none
	fields := strings.FieldsFunc(path, func(c rune) bool { return c == '/' })
	if len(fields) > 2 && fields[1] == "classes" && fields[2] == "_file" {
		fields[2] = "_File"
	}
	plain := "/" + strings.Join(fields, "/")
	decoded, err := url.PathUnescape(plain)
	if plain == path || err != nil {
		return r
	}
	r = r.Clone(r.Context())
	r.URL.Path, r.URL.RawPath = decoded, plain
	return r
}

func (h *handler) serve(r route) http.HandlerFunc {
	return func(rw http.ResponseWriter, hr *http.Request) {
		ctx, cancel := hr.Context(), context.CancelFunc(func() {})
		if !r.raw { // how long a file may take hangs on its size
			ctx, cancel = context.WithTimeout(ctx, requestTimeout)
		}
		defer cancel()
		var own *budget.Budget // nil within a batch, whose requests share one
		if budget.Of(ctx) == nil {
			ctx, own = budget.Begin(ctx, budget.PoolOf(h.host))
			defer own.End()
		}
		answer, err := h.answer(hr.WithContext(ctx), r, own == nil)
		if write, ok := answer.(written); ok && err == nil {
			if err = write(rw); err == nil {
				return
			}
		}
		if err != nil {
			fail(rw, err)
			return
		}
		status := http.StatusOK
		if _, was := answer.(there); r.created && !was {
			status = http.StatusCreated
			setLocation(rw.Header(), &r, hr, answer)
		}
		respond(sending{rw, own}, status, answer)
	}
}

// setLocation says where a new object can be read. The path is relative to the host that was asked.
func setLocation(header http.Header, r *route, hr *http.Request, answer any) {
	document, _ := answer.(map[string]any)
	id, ok := document["objectId"]
	if !ok {
		return
	}
	class := hr.URL.EscapedPath()
	switch {
	case strings.HasPrefix(r.path, "/1.1/file"):
		class = "/1.1/files"
	case r.answer == "user":
		class = "/1.1/users"
	}
	header.Set("Location", class+"/"+url.PathEscape(fmt.Sprint(id)))
}

// answer admits a request and runs its handler.
func (h *handler) answer(hr *http.Request, r route, inBatch bool) (any, error) {
	q, err := h.admit(hr, r)
	if err != nil {
		return nil, err
	}
	if !inBatch { // a batch is admitted as a whole
		permit, err := q.awaitTurn()
		if err != nil {
			return nil, err
		}
		defer permit.Release()
	}
	entry := q.beginAudit()
	answer, err := handleWithin(q)
	if write, ok := answer.(written); ok && err == nil {
		return written(func(rw http.ResponseWriter) error {
			err := write(rw)
			q.endAudit(entry, err)
			return err
		}), nil
	}
	q.endAudit(entry, err)
	return answer, err
}

// there is the answer to a request that would have made something, and has found it.
type there map[string]any

func respond(rw http.ResponseWriter, status int, body any) {
	rw.Header().Set("Content-Type", "application/json; charset=utf-8")
	rw.Header().Set("Cache-Control", "no-store")
	rw.WriteHeader(status)
	e := json.NewEncoder(rw)
	e.SetEscapeHTML(false)
	_ = e.Encode(body) // the client has gone if this fails
}

// WriteError answers a request that cannot reach the handler with an error in the API's format.
func WriteError(rw http.ResponseWriter, r *http.Request, err error) {
	allowOrigins(rw.Header(), r.Header.Get("Access-Control-Request-Headers"))
	fail(rw, err)
}

// fail answers with an error.
func fail(rw http.ResponseWriter, err error) {
	f := failureOf(err)
	if f.after > 0 {
		rw.Header().Set("Retry-After", strconv.Itoa(int((f.after+time.Second-1)/time.Second)))
	}
	respond(rw, f.status, map[string]any{"code": f.code, "error": strings.TrimSpace(f.text)})
}
