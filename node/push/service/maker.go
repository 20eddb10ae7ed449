package service

import (
	"bytes"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"hash/fnv"
	"net/http"
	"net/url"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"sync/atomic"
	"time"
)

// What the services of makers of phones have in common: one request is for many tokens, and
// an HTTP status of 200 says nothing yet, because the verdict is a code in the body. How a
// notice sounds is up to the channels that the app has made on the phone, or to its category.

// careful doubts that tokens are dead as long as none has got a notice: the credentials may be
// those of another app, and makers do not document what they say of its tokens.
type careful struct {
	Service
	reached atomic.Bool
}

// carefully opens a service that is careful.
func carefully(open func(json.RawMessage, *Options) (Service, error)) func(json.RawMessage, *Options) (Service, error) {
	return func(credentials json.RawMessage, o *Options) (Service, error) {
		s, err := open(credentials, o)
		if err != nil {
			return nil, err
		}
		return &careful{Service: s}, nil
	}
}

func (c *careful) Send(ctx context.Context, n *Notice, tokens []Token) []Answer {
	if len(tokens) == 0 {
		return nil
	}
	answers := c.Service.Send(ctx, n, tokens)
	if slices.ContainsFunc(answers, func(a Answer) bool { return a.Outcome == Sent }) {
		c.reached.Store(true)
	}
	for i := range answers {
		if answers[i].Outcome == Dead && !c.reached.Load() {
			answers[i].Doubtful = true
		}
	}
	return answers
}

// same is one answer for each of n tokens.
func same(n int, a Answer) []Answer {
	answers := make([]Answer, n)
	for i := range answers {
		answers[i] = a
	}
	return answers
}

// blanket is the same answer for all tokens of a request. That they are dead is not sure then,
// unless there is only one.
func blanket(n int, a Answer) []Answer {
	a.Doubtful = a.Doubtful || a.Outcome == Dead && n > 1
	return same(n, a)
}

// mark gives tokens that a service has named their own answers.
func mark(answers []Answer, tokens []Token, named map[string]Answer) {
	for i := range tokens {
		if a, ok := named[tokens[i].Value]; ok {
			answers[i] = a
		}
	}
}

// fair keeps an app's service open if one token of a request got its notice: then what the
// service has against others is not the fault of the credentials, and a quota is the phone's.
func fair(answers []Answer) []Answer {
	sent := slices.ContainsFunc(answers, func(a Answer) bool { return a.Outcome == Sent })
	for i := range answers {
		switch {
		case sent && answers[i].Outcome == Credentials:
			answers[i].Outcome = Wrong
		case sent && answers[i].Outcome == Quota:
			answers[i].Outcome, answers[i].PerToken, answers[i].After = Wait, true, 24*time.Hour
		}
	}
	return answers
}

// signedIn sends with an access token, and once more with a new one if the service refuses the
// first. It took no notice then, so that nobody gets two.
func signedIn(ctx context.Context, l *login, n int, send func(token string) (answers []Answer, refused bool)) []Answer {
	var answers []Answer
	failed := l.use(ctx, func(token string) bool {
		var refused bool
		answers, refused = send(token)
		return !refused
	})
	if failed != nil {
		return same(n, *failed)
	}
	return answers
}

// clientCredentials gets access tokens with an id and a secret, as OAuth has it.
func (c *caller) clientCredentials(to, id, secret string) func(context.Context) (string, time.Duration, *Answer) {
	return func(ctx context.Context) (string, time.Duration, *Answer) {
		r, err := c.postForm(ctx, to, nil, url.Values{"grant_type": {"client_credentials"}, "client_id": {id}, "client_secret": {secret}})
		if err != nil {
			return "", 0, unanswered(err).noLogin()
		}
		return readAccess(r)
	}
}

// noLogin is what came of a notice if this came of the request for an access token.
func (a Answer) noLogin() *Answer {
	if a.Outcome != Wait {
		a.Outcome = Credentials
	}
	a.Detail = "no access token: " + a.Detail
	return &a
}

// code is a number for some makers, and a text for others.
type code string

func (c *code) UnmarshalJSON(text []byte) error {
	if text[0] == '"' || bytes.Equal(text, []byte("null")) {
		return json.Unmarshal(text, (*string)(c))
	}
	var number json.Number
	err := json.Unmarshal(text, &number)
	*c = code(number)
	return err
}

// byStatus is the answer of a service that gave no code of its own.
func byStatus(r *reply) Answer {
	a := Answer{Outcome: r.outcome(), After: r.after, Code: "HTTP " + strconv.Itoa(r.status)}
	if a.Outcome == Sent { // something on the way says so, or the service has changed
		a.Outcome, a.Detail = Wait, "the answer is not in the words of this service"
	}
	return a
}

// judged is the answer for a code, with what the service wrote beside it. A success is one only
// if the status says so too.
func (r *reply) judged(a Answer, code code, text string) Answer {
	if a.Outcome == Sent && r.outcome() != Sent {
		return byStatus(r)
	}
	a.Code, a.Detail, a.After = detail(string(code)), said(text), max(a.After, r.after)
	return a
}

// random is what secrets, access tokens and tokens of devices look like.
var random = regexp.MustCompile(`[A-Za-z0-9+/=_:.%-]{16,}`)

// said is what a service wrote, for the operator: without secrets, if it repeats some.
func said(text string) string {
	if len(text) > 16*maxDetail {
		text = text[:16*maxDetail]
	}
	return detail(random.ReplaceAllStringFunc(text, func(run string) string {
		if strings.ContainsAny(run, "0123456789") {
			return "…"
		}
		return run
	}))
}

// skew tells an operator that the clock of this node is why a service refuses it. It is
// empty if that is not so.
func skew(r *reply, now time.Time) string {
	there, err := http.ParseTime(r.header.Get("Date"))
	if off := now.Sub(there).Round(time.Second); err == nil && off.Abs() > time.Minute {
		return fmt.Sprintf("the clock of this node differs by %v from that of the service", off)
	}
	return ""
}

// number is the same for notices that tell the same, and else different: the later one takes
// the earlier one's place on the screen.
func number(n *Notice) int {
	h := fnv.New32a()
	h.Write([]byte(n.ID))
	return int(h.Sum32() >> 1)
}

// short is the same for notices that tell the same, in 32 characters.
func short(n *Notice) string {
	sum := sha256.Sum256([]byte(n.ID))
	return hex.EncodeToString(sum[:16])
}

// life is how long a service shall keep a notice: as long as it is worth something, within
// what the service takes.
func life(n *Notice, now time.Time, least, most time.Duration) time.Duration {
	if n.Until.IsZero() {
		return most
	}
	return min(max(n.Until.Sub(now), least), most)
}

// shown is what stands on the screen. Makers want both a title and a text.
func shown(n *Notice) (title, text string) {
	title, text = strings.TrimSpace(n.Title), strings.TrimSpace(n.Text)
	if title == "" {
		title = text
	}
	if text == "" {
		text = title
	}
	return title, text
}

// filled are the variables of a template, each with its text, in which {title} and {text} stand
// for those of a notice.
func filled(variables map[string]string, title, text string) map[string]string {
	texts := make(map[string]string, len(variables))
	for name, words := range variables {
		texts[name] = strings.NewReplacer("{title}", title, "{text}", text).Replace(words)
	}
	return texts
}

// dataText is the app's keys as phones hand them to apps: an object inside a text.
func dataText(n *Notice) string {
	if len(n.Data) == 0 {
		return "{}"
	}
	encoded, err := encode(n.Data)
	if err != nil {
		return "{}" // it was JSON when it came
	}
	return string(encoded)
}

// values are the addresses of tokens.
func values(tokens []Token) []string {
	list := make([]string, len(tokens))
	for i := range tokens {
		list[i] = tokens[i].Value
	}
	return list
}

// refuse is the answer to a notice that is not sent at all.
func refuse(n int, why string) []Answer {
	return same(n, Answer{Outcome: Wrong, Detail: why})
}
