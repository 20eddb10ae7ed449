package leancloud

import (
	"bytes"
	"context"
	"crypto/md5"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/quorate/quorate/internal/backoff"
	"github.com/quorate/quorate/internal/portable"
)

const (
	answerTime = 90 * time.Second // for one answer; LeanCloud gives up a query after 10 s
	mostAnswer = 64 << 20         // bytes of an answer
	leastPause = time.Second      // before a question is asked again
	mostPause  = time.Minute
	mostAsked  = time.Hour // the longest pause that a server may ask for
	firstTries = 3         // before a server that has never answered is taken for a wrong address
	strange    = 5         // how often an answer may be no data before that is believed
	fewest     = 10        // the smallest page
)

// api asks the server, as often as it takes and not more often than it likes.
type api struct {
	Options

	http     *http.Client
	quota    *quota
	answered atomic.Bool
	skew     atomic.Int64 // the server's clock minus the local one, in ns

	cluster       atomic.Bool // the server is a Quorate cluster
	onlyLeanCloud bool        // that is an error

	mu    sync.Mutex
	until time.Time // nobody asks before: the server has said that it is too much
}

func newAPI(o Options, q *quota) *api {
	transport := o.transport()
	transport.MaxIdleConnsPerHost = o.Parallel
	return &api{Options: o, quota: q, http: &http.Client{
		Transport: transport,
		// A redirection would take the master key to another server.
		CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse },
	}}
}

// request is one call of the API.
type request struct {
	path  string
	query url.Values
	body  string // JSON; a request with a body is a POST
	tries int    // at most; 0: until Patience is over

	// essential requests are sent even when the daily budget is spent. There are only a few in a run.
	essential bool
}

// probeTries is how often a request is sent that the run can do without.
const probeTries = 3

func (a *api) get(ctx context.Context, path string, query url.Values, into any) error {
	return a.do(ctx, request{path: path, query: query}, into)
}

// do asks until there is an answer, or a refusal that stays one, and reads the answer
// into a value. When the server has trouble with a large page, it makes the limit in the
// query smaller, for good.
func (a *api) do(ctx context.Context, q request, into any) error {
	var waited time.Duration
	for try := 1; ; try++ {
		err := a.try(ctx, q, into)
		if err == nil {
			return nil
		}
		if ctx.Err() != nil {
			return context.Cause(ctx)
		}
		r := refusalOf(err)
		if r == nil || waited >= a.Patience || a.hopeless(r, try) {
			return err
		}
		pause := a.pauseAfter(r, try)
		if try == q.tries {
			return err // the next request still waits if the server has asked for that
		}
		if try > 1 && r.status != http.StatusTooManyRequests {
			shrink(q.query)
		}
		if try == 3 || pause >= 10*time.Second {
			a.Say("%v; trying again in %v", r, pause.Round(time.Second))
		}
		if err := a.sleep(ctx, pause); err != nil {
			return err
		}
		waited += pause
	}
}

// hopeless tells that asking once more will not help.
func (a *api) hopeless(r *refusal, try int) bool {
	if r.code == codeNoConv { // also the answer of a server that is too busy to look
		return try > 1
	}
	return r.overQuota() || !r.again() || r.status == http.StatusOK && try >= strange || !a.answered.Load() && try >= firstTries
}

// shrink asks for a smaller page, and does without the count of a condition.
func shrink(query url.Values) {
	if query.Has("where") {
		query.Del("count")
	}
	if limit, err := strconv.Atoi(query.Get("limit")); err == nil && limit > fewest {
		query.Set("limit", strconv.Itoa(max(limit/2, fewest)))
	}
}

// pauseAfter is how long to wait. A server that has too much makes everybody wait.
func (a *api) pauseAfter(r *refusal, try int) time.Duration {
	pause := backoff.Jitter(backoff.Policy{First: leastPause, Max: mostPause}.Delay(try - 1))
	if r.after > 0 {
		pause = r.after
	}
	if r.status == http.StatusTooManyRequests {
		a.mu.Lock()
		a.until = a.now().Add(pause)
		a.mu.Unlock()
	}
	return pause
}

// turn waits until the server wants to be asked. Meanwhile it may have told somebody else to
// wait for longer.
func (a *api) turn(ctx context.Context) error {
	for {
		a.mu.Lock()
		wait := a.until.Sub(a.now())
		a.mu.Unlock()
		if wait <= 0 {
			return nil
		}
		if err := a.sleep(ctx, wait); err != nil {
			return err
		}
	}
}

// try sends a request once, if the quota allows it.
func (a *api) try(ctx context.Context, q request, into any) error {
	if err := a.turn(ctx); err != nil {
		return err
	}
	if err := a.quota.take(q.essential); err != nil {
		return err
	}
	err := a.send(ctx, q, into)
	if r := refusalOf(err); r != nil {
		a.quota.refused(r)
	}
	return err
}

func (a *api) send(ctx context.Context, q request, into any) error {
	ctx, cancel := context.WithTimeoutCause(ctx, answerTime, fmt.Errorf("nothing came in %v", answerTime))
	defer cancel()
	method := http.MethodGet
	if q.body != "" {
		method = http.MethodPost
	}
	r, err := http.NewRequestWithContext(ctx, method, a.Server+q.path, strings.NewReader(q.body))
	if err != nil {
		return fmt.Errorf("request %s: %w", q.path, err)
	}
	if q.body != "" {
		r.Header.Set("Content-Type", "application/json")
	}
	r.URL.RawQuery = q.query.Encode()
	a.sign(r)
	sent := a.now()
	answer, err := a.http.Do(r)
	if err != nil {
		return &refusal{path: q.path, text: causeOf(ctx, err)}
	}
	defer func() { _ = answer.Body.Close() }() // only read
	a.answered.Store(true)
	if answer.Header.Get(exportHeader) != "" {
		if err := a.metCluster(); err != nil {
			return err
		}
	}
	a.observeClock(sent, answer.Header)
	body, err := io.ReadAll(io.LimitReader(answer.Body, mostAnswer+1))
	var lines bytes.Buffer // without line breaks, so that each object is a line
	switch {
	case err != nil:
		return &refusal{path: q.path, text: causeOf(ctx, err)}
	case answer.StatusCode < 200 || answer.StatusCode > 299 || isError(body):
		return refused(q.path, answer, body)
	case len(body) > mostAnswer:
		return &refusal{path: q.path, text: fmt.Sprintf("it has more than %d MiB", mostAnswer>>20)}
	case json.Compact(&lines, body) != nil || json.Unmarshal(lines.Bytes(), into) != nil:
		return &refusal{path: q.path, status: http.StatusOK, text: beginning(body)}
	}
	return nil
}

// causeOf says why there is no answer, without the question: it is long, and the path says it.
func causeOf(ctx context.Context, err error) string {
	if ctx.Err() != nil {
		return context.Cause(ctx).Error()
	}
	if u, ok := errors.AsType[*url.Error](err); ok {
		return u.Err.Error()
	}
	return err.Error()
}

// sign says who asks. Without TLS the key itself stays here.
func (a *api) sign(r *http.Request) {
	r.Header.Set("X-LC-Id", a.App)
	r.Header.Set("Accept", "application/json")
	r.Header.Set(exportHeader, "secrets")
	r.Header.Set(portable.Header, "1")
	if r.URL.Scheme == "https" {
		r.Header.Set("X-LC-Key", a.MasterKey+",master")
		return
	}
	at := strconv.FormatInt(a.now().UnixMilli(), 10)
	sum := md5.Sum([]byte(at + a.MasterKey))
	r.Header.Set("X-LC-Sign", hex.EncodeToString(sum[:])+","+at+",master")
}

// retryAfter reads when the server wants to be asked again.
func retryAfter(header http.Header) time.Duration {
	text := strings.TrimSpace(header.Get("Retry-After"))
	if seconds, err := strconv.Atoi(text); err == nil {
		return time.Duration(max(0, min(seconds, int(mostAsked/time.Second)))) * time.Second
	}
	at, err := http.ParseTime(text)
	now, unknown := http.ParseTime(header.Get("Date"))
	if err != nil || unknown != nil {
		return 0
	}
	return max(0, min(at.Sub(now), mostAsked))
}

// page is a list as the API gives it. That stands alone or in an object, whose names have
// changed over the years, with the place where the list goes on.
type page struct {
	Items []json.RawMessage
	Next  string // empty: nowhere, or the list does not tell
	Count *int64 // of all matches, if the query has asked for it
	Class string // of the items, if the query has redirectClassNameForKey

	Screening portable.Screening // of a cluster
}

// UnmarshalJSON reads all forms.
func (p *page) UnmarshalJSON(text []byte) error {
	*p = page{}
	if json.Unmarshal(text, &p.Items) == nil && p.Items != nil {
		return nil
	}
	var fields map[string]json.RawMessage
	if err := json.Unmarshal(text, &fields); err != nil {
		return err
	}
	if json.Unmarshal(fields["count"], &p.Count) != nil {
		p.Count = nil
	}
	if json.Unmarshal(fields["screening"], &p.Screening) != nil {
		p.Screening = portable.Screening{}
	}
	_ = json.Unmarshal(fields["className"], &p.Class) // most answers have none
	for _, name := range []string{"results", "result", "client_ids", "conv_ids"} {
		if list, ok := fields[name]; ok && json.Unmarshal(list, &p.Items) == nil && p.Items != nil {
			for _, name := range []string{"cursor", "next"} {
				if next := strings.Trim(string(fields[name]), `"`); next != "" && next != "null" {
					_ = json.Unmarshal(fields[name], &p.Next) // a text
					if p.Next == "" {
						p.Next = next // a number
					}
				}
			}
			return nil
		}
	}
	return errors.New("the response contains no list")
}
