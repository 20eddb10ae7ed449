package client

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"strconv"
	"strings"
	"sync/atomic"
	"time"

	"github.com/quorate/quorate/clock"
	"github.com/quorate/quorate/wire"
)

const (
	opTransfer = "file.transfer"
	// transferStall is how long a request may move no bytes before it is repeated.
	transferStall = time.Minute
	// maxTransferFailures is how often in a row a transfer may fail without progress, although the session works.
	maxTransferFailures = 30
)

// webClient transfers files over HTTP, with the node that has the client's session.
type webClient struct {
	client *http.Client
	base   atomic.Value // string
}

func newWebClient(opts *Options) *webClient {
	own := &http.Transport{Proxy: http.ProxyFromEnvironment, TLSClientConfig: opts.TLS.Clone(), IdleConnTimeout: transferStall}
	if own.TLSClientConfig != nil {
		own.TLSClientConfig.NextProtos = nil
	}
	return &webClient{client: cmp.Or(opts.HTTP, &http.Client{Transport: own})}
}

// follow directs transfers to the node of a new session.
func (w *webClient) follow(s *session) {
	base := strings.Replace(s.server.Scheme, "ws", "http", 1) + "://" + s.server.Address + strings.TrimSuffix(strings.TrimSuffix(s.server.Path, "/"), "/ws")
	if s.server.Scheme == "quic" {
		base = "https://" + s.server.Address
		for i, n := range s.welcome.GetNodes() { // the session's own node may not be listed
			if (i == 0 || n.GetName() == s.welcome.GetNode()) && n.GetHttp() != "" {
				base = n.GetHttp()
			}
		}
	}
	w.base.Store(base)
}

func (w *webClient) resolve(path string) string {
	base, _ := w.base.Load().(string)
	return base + path
}

// transfer is one HTTP request.
type transfer struct {
	method, url string
	from        *io.SectionReader // the request's body, or nil
	to          io.Writer         // gets the response's body
	skip        int64             // bytes of it that are not wanted
}

// transfer makes a request, and returns how many bytes it has written.
func (w *webClient) transfer(ctx context.Context, t transfer) (int64, error) {
	ctx, cancel := context.WithCancelCause(ctx)
	defer cancel(nil)
	stall := time.AfterFunc(transferStall, func() { cancel(errors.New("the transfer has stalled")) })
	defer stall.Stop()
	req, err := http.NewRequestWithContext(ctx, t.method, t.url, http.NoBody)
	if err != nil {
		return 0, localError{err}
	}
	if t.from != nil {
		req.Body, req.ContentLength = io.NopCloser(io.TeeReader(t.from, watchedWriter{io.Discard, stall})), t.from.Size()
	}
	if t.skip > 0 {
		req.Header.Set("Range", fmt.Sprintf("bytes=%d-", t.skip))
	}
	resp, err := w.client.Do(req)
	if err != nil {
		if e, ok := errors.AsType[*url.Error](err); ok {
			e.URL = req.URL.Host // the path is a credential
		}
		return 0, fmt.Errorf("transfer a file: %w", err)
	}
	defer func() { _ = resp.Body.Close() }()
	switch resp.StatusCode {
	case http.StatusPartialContent:
	case http.StatusOK: // a proxy may ignore the range
		if _, err := io.CopyN(watchedWriter{io.Discard, stall}, resp.Body, t.skip); err != nil {
			return 0, err
		}
	default:
		return 0, httpError(resp)
	}
	return io.Copy(watchedWriter{t.to, stall}, resp.Body)
}

// watchedWriter restarts a timer with each write.
type watchedWriter struct {
	to    io.Writer
	stall *time.Timer
}

// Write implements io.Writer.
func (w watchedWriter) Write(p []byte) (int, error) {
	n, err := w.to.Write(p)
	if err != nil {
		return n, localError{fmt.Errorf("write the file: %w", err)}
	}
	w.stall.Reset(transferStall)
	return n, nil
}

// httpError converts the refusal of a node, or of a proxy before it.
func httpError(resp *http.Response) error {
	var body struct{ Error, Code string }
	_ = json.NewDecoder(io.LimitReader(resp.Body, 4<<10)).Decode(&body) // a proxy sends no JSON
	seconds, _ := strconv.Atoi(resp.Header.Get("Retry-After"))
	e := &wire.Error{Code: wire.CodeInvalid, Op: opTransfer, Text: cmp.Or(body.Error, "HTTP status "+resp.Status), RetryAfter: time.Duration(seconds) * time.Second}
	if resp.StatusCode >= http.StatusInternalServerError {
		e.Code = wire.CodeUnavailable
	}
	for code := wire.CodeInvalid; code <= wire.CodeRefused; code++ {
		if code.String() == body.Code {
			e.Code = code
		}
	}
	return e
}

// localError is a failure on the caller's side, which no retry fixes.
type localError struct{ error }

func (e localError) Unwrap() error { return e.error }

func isLocal(err error) bool { return errors.As(err, new(localError)) }

// transferRetry counts the failures of a transfer since its last progress.
type transferRetry struct {
	offset   int64
	failures int
}

// wait pauses before the next attempt, or returns the error that ends the transfer.
func (r *transferRetry) wait(ctx context.Context, offset int64, err error) error {
	if offset > r.offset {
		*r = transferRetry{offset: offset}
	}
	if r.failures++; r.failures > maxTransferFailures || isLocal(err) || untrusted(err) {
		return err
	}
	if e, ok := errors.AsType[*wire.Error](err); ok {
		switch e.Code {
		case wire.CodeUnavailable, wire.CodeNotLeader, wire.CodeStaleRoute, wire.CodeClosed:
		case wire.CodeConflict, wire.CodeUnauthenticated: // the next attempt has a new offset and a new link
		default:
			return err
		}
	}
	if ended := clock.Sleep(ctx, retryDelay(r.failures)); ended != nil {
		return fmt.Errorf("%w (last attempt: %w)", ended, err)
	}
	return nil
}
