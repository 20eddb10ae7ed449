package httpfront

import (
	"log/slog"
	"net/http"
	"net/url"
	"runtime/debug"
	"strings"

	"github.com/quorate/quorate/node/internal/httpjson"
	"github.com/quorate/quorate/node/lean/leanrest"
	"github.com/quorate/quorate/wire"
)

// Router divides requests between LeanCloud's REST API and the node's own routes.
type Router struct {
	rest       http.Handler
	own        *http.ServeMux
	fileDomain func(host string) wire.AppID
	logger     *slog.Logger
}

// NewRouter returns a router. fileDomain returns the app that serves its files under
// a host name, or "". On such a host, rest also gets all requests that own has no route for.
func NewRouter(rest http.Handler, own *http.ServeMux, fileDomain func(host string) wire.AppID, logger *slog.Logger) *Router {
	return &Router{rest: rest, own: own, fileDomain: fileDomain, logger: logger}
}

// ServeHTTP implements http.Handler.
func (f *Router) ServeHTTP(rw http.ResponseWriter, r *http.Request) {
	tracked := &trackingWriter{ResponseWriter: rw}
	defer func() {
		cause := recover()
		if cause == nil {
			return
		}
		if cause == http.ErrAbortHandler { //nolint:errorlint // package http compares the value too
			panic(cause)
		}
		f.logger.Error("an HTTP handler panicked", "method", r.Method, "path", r.URL.Path, "cause", cause, "stack", string(debug.Stack()))
		if tracked.started {
			panic(http.ErrAbortHandler) // the client must not take a partial response for a whole one
		}
		httpjson.Write(rw, http.StatusInternalServerError, map[string]any{"code": 4200, "error": "internal error"})
	}()
	f.route(tracked, r)
}

func (f *Router) route(rw http.ResponseWriter, r *http.Request) {
	if leanrest.Serves(r.URL.Path) {
		f.rest.ServeHTTP(rw, r)
		return
	}
	switch fallback, pattern := f.own.Handler(r); {
	case pattern != "":
		f.own.ServeHTTP(rw, r)
	case f.fileDomain((&url.URL{Host: r.Host}).Hostname()) != "":
		f.rest.ServeHTTP(rw, r)
	default:
		noRoute(rw, r, fallback)
	}
}

// noRoute responds with the status and headers of the mux's fallback, but with a JSON body. Its code is
// a name below /v1/, as the server API promises, and elsewhere a number, as LeanCloud's SDKs expect.
func noRoute(rw http.ResponseWriter, r *http.Request, fallback http.Handler) {
	recorded := &statusRecorder{header: rw.Header(), status: http.StatusOK}
	fallback.ServeHTTP(recorded, r)
	var code any
	switch {
	case !strings.HasPrefix(r.URL.Path, "/v1/"):
		code = 1
	case recorded.status == http.StatusNotFound:
		code = wire.CodeNotFound.String()
	default:
		code = wire.CodeInvalid.String()
	}
	httpjson.Write(rw, recorded.status, map[string]any{"code": code, "error": "there is no " + r.Method + " " + r.URL.Path + " here"})
}

// trackingWriter records whether the response has started.
type trackingWriter struct {
	http.ResponseWriter

	started bool
}

// WriteHeader implements http.ResponseWriter.
func (w *trackingWriter) WriteHeader(status int) {
	w.started = true
	w.ResponseWriter.WriteHeader(status)
}

// Write implements http.ResponseWriter.
func (w *trackingWriter) Write(body []byte) (int, error) {
	w.started = true
	return w.ResponseWriter.Write(body)
}

// Unwrap is for http.ResponseController.
func (w *trackingWriter) Unwrap() http.ResponseWriter { return w.ResponseWriter }

// statusRecorder keeps the status and the headers of a response, and discards its body.
type statusRecorder struct {
	header http.Header
	status int
}

// Header implements http.ResponseWriter.
func (w *statusRecorder) Header() http.Header { return w.header }

// WriteHeader implements http.ResponseWriter.
func (w *statusRecorder) WriteHeader(status int) { w.status = status }

// Write implements http.ResponseWriter.
func (w *statusRecorder) Write(body []byte) (int, error) { return len(body), nil }
