package push

import (
	"cmp"
	"hash/maphash"
	"maps"
	"net/url"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/quorate/quorate/internal/backoff"
	"github.com/quorate/quorate/node/push/service"
)

const (
	// A backoff begins at firstPause, and doubles up to longestPause. For a call it ends after callPause.
	firstPause, longestPause, callPause = time.Second, time.Minute, 5 * time.Second
	// maxRetryAfter bounds the backoff that a service can ask for.
	maxRetryAfter = time.Hour
	// hiccups is after how many failures in a row a host's Retry-After counts: Apple asks for a
	// quarter of an hour whenever one request fails.
	hiccups = 3
	// outageUsers is for how many users a host must fail in a row before all its devices back off.
	outageUsers = 3
	// falseOutages is after how many outages, in which a token failed and after which it never worked,
	// its failure says nothing about its host. Otherwise a few broken tokens would pause it again and again.
	falseOutages = 2
	// A profile remembers maxTokens push tokens that fail, and maxHosts hosts, at up to 1 KiB each.
	// Beyond that it forgets some, which costs each of them one early request.
	maxTokens, maxHosts = 10_000, 1000
	// quiet is how long the operator is not told the same again.
	quiet = 10 * time.Minute
)

// kindWebPush is the service whose hosts users choose.
const kindWebPush = "webpush"

// health holds the backoffs of one set of credentials. A failure pauses its push token. It pauses
// the host only if the tokens of several users fail with no success between, so that no user can
// pause others. The zero value is ready, and its methods may be called from any goroutine.
type health struct {
	mu      sync.Mutex
	seed    maphash.Seed
	tokens  map[uint64]*failures
	hosts   map[string]*host
	running map[uint64]time.Time // tokens with a request of their own in flight, and when it began
	told    map[string]time.Time // to the operator, by reason
	probed  []string             // hosts that have accepted nothing since a probe; Web Push needs no probes
}

// failures is a run of failed requests.
type failures struct {
	host       string
	count      int
	since      time.Time      // when the first one began
	began      time.Time      // when the latest one began
	last       time.Time      // when the latest one ended
	answer     service.Answer // to the latest one
	retryAfter time.Duration  // the part of answer.After that counts
	rechecked  time.Time      // when a probe ended one of its backoffs; zero: none has
	outages    int            // how many have ended for other tokens since this one last worked
	shared     bool           // the latest one failed for several tokens together
	suspect    bool           // this token may be their cause, so requests that name it are divided
}

// host is one server of a service.
type host struct {
	outage   failures
	users    []string  // up to outageUsers for whom it has failed since it has last accepted a request
	accepted time.Time // when that was
	prompt   time.Time // when it last did so within slowRequest; zero if it was slow since
}

// add counts a failure, unless its request began before the last one was known, or before a recheck.
func (f *failures) add(a *service.Answer, began time.Time, obey bool) {
	if f.count > 0 && !began.After(f.last) || began.Before(f.rechecked) {
		return
	}
	if f.count++; f.count == 1 {
		f.since = began
	}
	f.began, f.last, f.answer, f.retryAfter = began, time.Now(), *a, 0
	if obey || f.count > hiccups {
		f.retryAfter = min(a.After, maxRetryAfter)
	}
}

// pauses reports whether a request must wait. A call waits long only for a token that is throttled.
func (f *failures) pauses(call bool) bool {
	if f == nil || f.count == 0 {
		return false
	}
	pause := max(backoff.Policy{First: firstPause, Max: longestPause}.Delay(f.count-1), f.retryAfter)
	if call && !f.answer.PerToken {
		pause = min(pause, callPause)
	}
	return time.Since(f.last) < pause
}

// hostOf names the server that takes a device's notifications.
func hostOf(d *device) string {
	switch d.kind {
	case kindWebPush:
		if u, err := url.Parse(d.token.Value); err == nil {
			return strings.Clone(strings.ToLower(u.Host[:min(len(u.Host), 260)]))
		}
	case "apns":
		if d.token.Fields["environment"] == development {
			return development
		}
	}
	return ""
}

// key stands for a push token, which may be long. The caller has the lock.
func (h *health) key(d *device) uint64 {
	if h.tokens == nil {
		h.seed, h.tokens, h.hosts, h.running = maphash.MakeSeed(), map[uint64]*failures{}, map[string]*host{}, map[uint64]time.Time{}
	}
	return maphash.String(h.seed, d.token.Value)
}

// paused reports whether a device's notification must wait, and why. A call is tried even while
// its host is paused.
func (h *health) paused(d *device, call bool) (string, bool) {
	h.mu.Lock()
	defer h.mu.Unlock()
	key := h.key(d)
	if f := h.tokens[key]; f != nil && h.tokenPauses(*f, call) {
		return describe(&f.answer), true
	}
	if call {
		return "", false
	}
	if began, ok := h.running[key]; ok && h.hangs(d, time.Since(began)) {
		return "the endpoint has not answered its last request yet", true
	}
	if at := h.hosts[hostOf(d)]; at != nil && at.outage.pauses(false) {
		return describe(&at.outage.answer), true
	}
	return "", false
}

// tokenPauses reports whether a token is in its backoff. The Retry-After of a shared request may be meant
// for another of its tokens. So it does not stop the first divided retry, and ends when the host accepts
// a request. The caller has the lock.
func (h *health) tokenPauses(f failures, call bool) bool {
	if f.shared && (f.suspect && f.count == 1 || h.acceptedSince(f.host, f.began)) {
		f.retryAfter = 0
	}
	return f.pauses(call)
}

// acceptedSince reports whether a host has accepted a request since some time. The caller has the lock.
func (h *health) acceptedSince(name string, since time.Time) bool {
	at := h.hosts[name]
	return at != nil && !at.accepted.Before(since)
}

// hangs reports whether a device gets no further request while one has been open so long. A phone
// must have failed before, because its service may just be slow. The caller has the lock.
func (h *health) hangs(d *device, waited time.Duration) bool {
	if d.kind == kindWebPush {
		return waited >= slowRequest
	}
	f := h.tokens[h.key(d)]
	return waited >= slowService && f != nil && f.count > 0
}

// down reports whether a device's host is paused after failing for one new token after another.
func (h *health) down(d *device) bool {
	h.mu.Lock()
	defer h.mu.Unlock()
	at := h.hosts[hostOf(d)]
	return at != nil && at.outage.count > hiccups && at.outage.pauses(false)
}

// suspects reports whether a device may fail a request that it shares with others.
func (h *health) suspects(d *device) bool {
	h.mu.Lock()
	defer h.mu.Unlock()
	key := h.key(d)
	f := h.tokens[key]
	return f != nil && f.suspect && !f.answer.PerToken
}

// isolated reports whether the trouble of a device, whose notification was first tried at some
// time, spares other devices of the service. If not, the service may be down.
func (h *health) isolated(d *device, since time.Time) bool {
	if d.kind == kindWebPush || hostOf(d) == development {
		return true
	}
	h.mu.Lock()
	defer h.mu.Unlock()
	key := h.key(d)
	if f := h.tokens[key]; f != nil && f.answer.PerToken {
		return true
	} else if f != nil && f.count > 0 && f.since.Before(since) {
		since = f.since
	}
	at := h.hosts[hostOf(d)]
	return at != nil && len(at.users) < outageUsers && !at.accepted.Before(since)
}

// prompt returns when a host last accepted a request without delay; zero if it was slow since.
func (h *health) prompt(name string) time.Time {
	h.mu.Lock()
	defer h.mu.Unlock()
	if at := h.hosts[name]; at != nil {
		return at.prompt
	}
	return time.Time{}
}

// track notes that a request for a device is in flight, until done is called.
func (h *health) track(d *device) (done func()) {
	h.mu.Lock()
	defer h.mu.Unlock()
	key := h.key(d)
	if _, older := h.running[key]; older {
		return func() {}
	}
	h.running[key] = time.Now()
	return func() {
		h.mu.Lock()
		defer h.mu.Unlock()
		delete(h.running, key)
	}
}

// wake ends all backoffs.
func (h *health) wake() {
	h.mu.Lock()
	defer h.mu.Unlock()
	for _, f := range h.tokens {
		f.last = time.Time{}
	}
	for _, at := range h.hosts {
		at.outage.last = time.Time{}
	}
}

// note takes the answers to one request.
func (h *health) note(devices []*device, answers []service.Answer, began time.Time) {
	h.mu.Lock()
	defer h.mu.Unlock()
	name, accepted, witness := hostOf(devices[0]), false, -1
	for i, d := range devices {
		switch a := &answers[i]; {
		case a.Outcome != service.Wait:
			accepted = true
			delete(h.tokens, h.key(d))
		case h.noteToken(d, a, began, len(devices) > 1) && (!a.PerToken || d.kind == kindWebPush):
			witness = i
		}
	}
	at := h.hosts[name]
	if at == nil {
		makeRoom(h.hosts, maxHosts, func(at *host) bool { return at.prompt.IsZero() })
		at = &host{}
		h.hosts[name] = at
	}
	switch {
	case accepted:
		h.noteAccepted(name, at)
	case witness >= 0:
		at.fail(cmp.Or(string(devices[witness].holder()), devices[witness].row.ID), &answers[witness], began)
	}
	if time.Since(began) >= slowRequest {
		at.prompt = time.Time{}
	}
}

// noteToken pauses a push token, and reports whether this is its first failure in a row. Only that
// says something about the host: one token may fail for ever.
func (h *health) noteToken(d *device, a *service.Answer, began time.Time, shared bool) (first bool) {
	key := h.key(d)
	if a.PerToken && a.After >= worth*time.Millisecond && d.kind != kindWebPush {
		return false // the phone is off or silenced, and may be back for the next notification
	}
	f := h.tokens[key]
	if f == nil {
		makeRoom(h.tokens, maxTokens, func(f *failures) bool { return !f.pauses(false) })
		f = &failures{host: hostOf(d)}
		h.tokens[key] = f
	}
	first = f.count == 0 && f.outages < falseOutages
	// A webhook's token needs evidence: it began to fail alone, or it fails again although the host works.
	if !keepsRequests(d.kind) || f.count == 0 && !shared || f.count > 0 && h.acceptedSince(f.host, f.since) {
		f.suspect = true
	}
	f.shared = shared && !a.PerToken
	f.add(a, began, d.kind != "apns")
	return first
}

// noteAccepted ends an outage, and with it the backoffs of the tokens that failed in it.
func (h *health) noteAccepted(name string, at *host) {
	if at.outage.count > 0 {
		h.endOutage(name)
	}
	now := time.Now()
	*at = host{accepted: now, prompt: now}
}

// endOutage forgets the failures of a host's tokens. If they are few, they may have been its only cause.
func (h *health) endOutage(name string) {
	var failed []uint64
	for key, f := range h.tokens {
		if f.host == name && f.count > 0 && !f.answer.PerToken {
			*f = failures{host: name, outages: f.outages + 1}
			failed = append(failed, key)
		}
	}
	if len(failed) > maxSuspects {
		for _, key := range failed {
			delete(h.tokens, key)
		}
	}
}

func (at *host) fail(user string, a *service.Answer, began time.Time) {
	if len(at.users) < outageUsers && !slices.Contains(at.users, user) {
		at.users = append(at.users, user)
	}
	if len(at.users) == outageUsers {
		at.outage.add(a, began, false)
	}
}

// makeRoom frees a quarter of a table that is full, beginning with the entries that matter least.
func makeRoom[K comparable, V any](table map[K]V, limit int, expendable func(V) bool) {
	if len(table) < limit {
		return
	}
	maps.DeleteFunc(table, func(_ K, v V) bool { return len(table) > limit*3/4 && expendable(v) })
	maps.DeleteFunc(table, func(K, V) bool { return len(table) > limit*3/4 })
}

// describe is an answer for people.
func describe(a *service.Answer) string {
	text := a.Code
	if a.Detail != "" {
		if text != "" {
			text += ": "
		}
		text += a.Detail
	}
	if text == "" {
		return "no reason given"
	}
	return text
}

// isNews tells whether the operator was not told of an answer lately.
func (h *health) isNews(a *service.Answer) bool {
	h.mu.Lock()
	defer h.mu.Unlock()
	now, reason := time.Now(), describe(a)
	if at, ok := h.told[reason]; ok && now.Sub(at) < quiet {
		return false
	}
	if h.told == nil || len(h.told) >= 100 {
		h.told = map[string]time.Time{}
	}
	h.told[reason] = now
	return true
}
