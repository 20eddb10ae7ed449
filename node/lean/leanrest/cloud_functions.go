package leanrest

import (
	"context"
	"errors"
	"net/http"
	"net/url"
	"slices"
	"strings"

	"github.com/quorate/quorate/node/auth"
	"github.com/quorate/quorate/node/lean/leansign"
	"github.com/quorate/quorate/node/upstream"
	"github.com/quorate/quorate/outbound"
)

// Cloud functions are the app's own: its server is asked for them, and for what is not
// built here.

func functionRoutes() []route {
	return []route{
		{method: post, path: "/1.1/functions/{name}", does: "Call a cloud function of the app's own server (leancloud.upstream)", need: needKey, raw: true, answer: "nothing", handle: callFunction},
		{method: post, path: "/1.1/call/{name}", does: "The same, with objects in what it gets and answers", need: needKey, raw: true, answer: "nothing", handle: callFunction},
	}
}

// written writes an answer itself. If it returns an error, it has written nothing.
type written func(http.ResponseWriter) error

func callFunction(q *request) (any, error) {
	if q.settings.REST.Upstream == "" {
		return nil, unbuilt("the app has not named a server for its cloud functions (leancloud.upstream)")
	}
	return written(func(rw http.ResponseWriter) error { return notPassed(q.forwardUpstream(rw)) }), nil
}

func (q *request) forwardUpstream(rw http.ResponseWriter) error {
	if _, inner := rw.(*kept); inner {
		return wrong(codeOther, "nothing was done: ask the app's own server in a request of its own")
	}
	to, err := upstreamURL(q.settings.REST.Upstream, q.http.URL)
	if err != nil {
		return err
	}
	return q.door.upstream.Pass(rw, q.http, string(q.app.ID), to, q.upstreamHeaders())
}

// notPassed is what a client gets to know if the app's server has not answered.
func notPassed(err error) error {
	if _, known := errors.AsType[*failure](err); known || err == nil {
		return err
	}
	f := &failure{status: http.StatusBadGateway, code: codeOther, text: "the app's server (leancloud.upstream) cannot be reached"}
	switch {
	case errors.As(err, new(*http.MaxBytesError)):
		f = &failure{status: http.StatusRequestEntityTooLarge, code: codeTooLarge, text: "the body is too large"}
	case errors.Is(err, context.DeadlineExceeded):
		f.status, f.code, f.text = http.StatusGatewayTimeout, codeTimeout, "the app's server (leancloud.upstream) has not answered in "+upstream.Patience.String()
	case errors.Is(err, upstream.ErrNoJSON):
		f.text = upstream.ErrNoJSON.Error()
	case errors.Is(err, upstream.ErrBusy):
		f.status, f.text = http.StatusServiceUnavailable, err.Error()
	case errors.Is(err, upstream.ErrLoop):
		f.status, f.text = http.StatusLoopDetected, err.Error()+": leancloud.upstream is not the address of this API"
	case errors.Is(err, outbound.ErrPrivate):
		f.text += ": " + outbound.ErrPrivate.Error()
	}
	return f
}

// upstreamURL is where a request goes. A path that could lead out of its place goes nowhere.
func upstreamURL(base string, asked *url.URL) (*url.URL, error) {
	to, err := url.Parse(base)
	if err != nil || slices.ContainsFunc(strings.Split(asked.Path, "/"), dots) {
		return nil, wrong(codeOther, "the path has dots between its slashes")
	}
	to.Path, to.RawPath, to.RawQuery = to.Path+asked.Path, to.EscapedPath()+asked.EscapedPath(), asked.RawQuery
	return to, nil
}

// upstreamHeaders is what the app's server is told of who asks, as LeanEngine reads it. It is
// signed with the newest key, whichever one the client has.
func (q *request) upstreamHeaders() http.Header {
	keys := auth.KeysOf(&q.app)
	header := http.Header{}
	for name, value := range map[string]string{
		"Content-Type": "application/json; charset=utf-8",
		"X-LC-Id":      string(q.app.ID),
		"X-LC-Sign":    leansign.Keys{Key: keys.Key, MasterKey: keys.MasterKey}.Proof(q.role, q.host.Millis()),
		"X-LC-Session": sessionOf(q),
		"X-LC-Prod":    q.http.Header.Get("X-LC-Prod"),
		"User-Agent":   q.http.UserAgent(),
		// A LeanEngine that was given no hook key takes who sends none for a hook.
		"X-LC-Hook-Key": "of-no-hook",
		"X-Real-IP":     addressOf(q.http),
	} {
		if value != "" {
			header.Set(name, value)
		}
	}
	return header
}
