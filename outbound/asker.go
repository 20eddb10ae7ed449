package outbound

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"time"
)

const jsonType = "application/json; charset=utf-8"

// Asker is an HTTP client for calls to external servers. It follows no redirects, and limits the size of responses.
type Asker struct {
	client   http.Client
	maxBytes int64
}

// NewAsker returns a client that connects through dialer, and accepts response bodies of at most maxBytes. It keeps up
// to maxIdle idle connections per host.
func NewAsker(dialer *Dialer, maxBytes int64, maxIdle int) *Asker {
	return &Asker{maxBytes: maxBytes, client: http.Client{
		Transport: &http.Transport{
			DialContext: dialer.DialContext, ForceAttemptHTTP2: true, MaxIdleConnsPerHost: maxIdle, IdleConnTimeout: time.Minute, MaxResponseHeaderBytes: 64 << 10,
		},
		CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse },
	}}
}

// Post sends a JSON body, and returns the response's status and body. ctx bounds the whole exchange. Errors omit the
// URL, which may contain a secret.
func (a *Asker) Post(ctx context.Context, to string, header http.Header, body []byte) (status int, response []byte, err error) {
	header.Set("Content-Type", jsonType)
	return a.do(ctx, http.MethodPost, to, header, body)
}

// PostForm is like [Asker.Post], but sends a form.
func (a *Asker) PostForm(ctx context.Context, to string, header http.Header, form url.Values) (status int, response []byte, err error) {
	header.Set("Content-Type", "application/x-www-form-urlencoded")
	return a.do(ctx, http.MethodPost, to, header, []byte(form.Encode()))
}

// Get is like [Asker.Post], but sends a GET request without a body.
func (a *Asker) Get(ctx context.Context, to string, header http.Header) (status int, response []byte, err error) {
	header.Set("Content-Type", jsonType)
	return a.do(ctx, http.MethodGet, to, header, nil)
}

func (a *Asker) do(ctx context.Context, method, to string, header http.Header, body []byte) (status int, response []byte, err error) {
	r, err := http.NewRequestWithContext(ctx, method, to, bytes.NewReader(body))
	if err != nil {
		return 0, nil, errors.New("its address is no URL")
	}
	r.Header = header
	got, err := a.client.Do(r)
	if failed, ok := errors.AsType[*url.Error](err); ok {
		err = failed.Err
	}
	if err != nil {
		return 0, nil, err
	}
	defer func() { _ = got.Body.Close() }()
	response, err = io.ReadAll(io.LimitReader(got.Body, a.maxBytes+1))
	if err == nil && int64(len(response)) > a.maxBytes {
		err = fmt.Errorf("its answer has more than %d bytes", a.maxBytes)
	}
	return got.StatusCode, response, err
}
