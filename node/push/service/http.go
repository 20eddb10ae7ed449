package service

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"strconv"
	"strings"
	"time"

	"github.com/quorate/quorate/clock"
	"github.com/quorate/quorate/internal/truncate"
)

const (
	patience    = 20 * time.Second // for one call, with the way of both bodies
	maxAnswer   = 1 << 20          // bytes: a thousand tokens that are dead fit in
	longestWait = 24 * time.Hour   // whatever Retry-After says
	maxDetail   = 200              // bytes of what a service says, for the operator
)

// caller calls one service. Its methods may be called from any goroutine.
type caller struct {
	client http.Client
	wall   clock.Wall
}

// reply is what a service answered, whatever its status.
type reply struct {
	status int
	header http.Header
	body   []byte
	after  time.Duration // of Retry-After; 0 without one
}

func (o *Options) caller() *caller {
	return &caller{wall: o.Wall, client: http.Client{
		Transport:     o.transport(),
		CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse },
	}}
}

// close ends the connections, when no call runs.
func (c *caller) close() { c.client.CloseIdleConnections() }

// postJSON sends a value as JSON.
func (c *caller) postJSON(ctx context.Context, to string, header http.Header, value any) (*reply, error) {
	body, err := encode(value)
	if err != nil {
		return nil, err
	}
	return c.post(ctx, to, header, "application/json", body)
}

// postForm sends fields as a form.
func (c *caller) postForm(ctx context.Context, to string, header http.Header, form url.Values) (*reply, error) {
	return c.post(ctx, to, header, "application/x-www-form-urlencoded", []byte(form.Encode()))
}

// post calls once. An error says that nothing, or not all, came back; the service may have
// done what it was asked for all the same. It names no path, because paths have tokens in them.
func (c *caller) post(ctx context.Context, to string, header http.Header, kind string, body []byte) (*reply, error) {
	ctx, cancel := context.WithTimeout(ctx, patience)
	defer cancel()
	r, err := http.NewRequestWithContext(ctx, http.MethodPost, to, bytes.NewReader(body))
	if err != nil {
		return nil, errors.New("this is no URL")
	}
	if header != nil {
		r.Header = header.Clone()
	}
	r.Header.Set("Content-Type", kind)
	answer, err := c.client.Do(r) // the dialer decides who may be called
	if err != nil {
		return nil, pathless(err)
	}
	defer answer.Body.Close()
	return readReply(answer, c.wall)
}

func pathless(err error) error {
	if whole, ok := errors.AsType[*url.Error](err); ok {
		return whole.Err
	}
	return err
}

func readReply(answer *http.Response, wall clock.Wall) (*reply, error) {
	body, err := io.ReadAll(io.LimitReader(answer.Body, maxAnswer+1))
	if err != nil {
		return nil, fmt.Errorf("read the answer: %w", err)
	}
	if len(body) > maxAnswer {
		return nil, fmt.Errorf("the answer has more than %d bytes", maxAnswer)
	}
	return &reply{answer.StatusCode, answer.Header, body, retryAfter(answer.Header, wall())}, nil
}

// retryAfter reads the header of this name, in seconds or as a date. A date counts from that of
// the answer, so that a wrong clock here does no harm.
func retryAfter(header http.Header, now time.Time) time.Duration {
	text := strings.TrimSpace(header.Get("Retry-After"))
	if seconds, err := strconv.ParseUint(text, 10, 64); err == nil {
		return time.Duration(min(seconds, uint64(longestWait/time.Second))) * time.Second // a day at most
	}
	until, err := http.ParseTime(text)
	if err != nil {
		return 0
	}
	if said, err := http.ParseTime(header.Get("Date")); err == nil {
		now = said
	}
	return min(max(until.Sub(now), 0), longestWait)
}

// encode writes JSON as services count it: without < and & as six characters.
func encode(value any) ([]byte, error) {
	var b bytes.Buffer
	e := json.NewEncoder(&b)
	e.SetEscapeHTML(false)
	if err := e.Encode(value); err != nil {
		return nil, err
	}
	return bytes.TrimSpace(b.Bytes()), nil
}

// outcome is what a status means where a service has no clearer word.
func (r *reply) outcome() Outcome {
	switch {
	case r.status >= 200 && r.status < 300:
		return Sent
	case r.status >= 500, r.status == http.StatusTooManyRequests, r.status == http.StatusRequestTimeout:
		return Wait
	case r.status == http.StatusUnauthorized, r.status == http.StatusForbidden:
		return Credentials
	case r.status == http.StatusRequestEntityTooLarge:
		return Size
	default:
		return Wrong
	}
}

// unanswered is what came of a call without an answer.
func unanswered(err error) Answer {
	return Answer{Outcome: Wait, Detail: detail(err.Error())}
}

// detail cuts what a service says to what an operator can read.
func detail(text string) string {
	text = strings.ToValidUTF8(text, "?")
	if len(text) > maxDetail {
		text = truncate.UTF8(text, maxDetail) + "…"
	}
	return strings.Map(func(r rune) rune {
		if r < ' ' {
			return ' '
		}
		return r
	}, text)
}
