package service

import (
	"cmp"
	"context"
	"encoding/json"
	"net/url"
	"strconv"
	"sync"
	"time"
)

// honorCredentials open Honor's service.
type honorCredentials struct {
	AppID        string `json:"app_id"`
	ClientID     string `json:"client_id"`
	ClientSecret string `json:"client_secret"`

	// Marketing says that notices are not of people and services. They come without a sound
	// then, and two a day, as they do if Honor did not let the app classify them.
	Marketing bool `json:"marketing,omitempty"`
	// BadgeClass is the activity that the launcher starts, such as com.example.MainActivity.
	// Without it the app's icon has no number.
	BadgeClass string `json:"badge_class,omitempty"`
	// ClickHost makes a click open what apps with LeanCloud's SDK listen for: there the host
	// is cn.leancloud.push, if the app did not choose another one. Default: a click starts the app.
	ClickHost string `json:"click_host,omitempty"`
}

type honor struct {
	*honorCredentials
	*caller
	login  *login
	to     string
	failed failures
}

func openHonor(credentials json.RawMessage, o *Options) (Service, error) {
	c, err := read[honorCredentials](credentials)
	if err != nil {
		return nil, err
	}
	s := &honor{honorCredentials: c, caller: o.caller()}
	// Both hosts have older names, of the domain hihonor.com.
	s.to = o.base("honor", "https://push-api.cloud.honor.com") + "/api/v1/" + url.PathEscape(c.AppID) + "/sendMessage"
	s.login = newLogin(s.clientCredentials(o.base("honor.login", "https://iam.developer.honor.com")+"/auth/token", c.ClientID, c.ClientSecret))
	return s, nil
}

func (s *honor) Most() int { return makerTokens }
func (s *honor) Close()    { s.close() }

func (s *honor) Send(ctx context.Context, n *Notice, tokens []Token) []Answer {
	message, no := s.message(n)
	if no != nil {
		return same(len(tokens), *no)
	}
	message["token"] = values(tokens)
	return signedIn(ctx, s.login, len(tokens), func(token string) ([]Answer, bool) {
		header := bearer(token)
		header.Set("timestamp", strconv.FormatInt(s.wall.Millis(), 10))
		r, err := s.postJSON(ctx, s.to, header, message)
		if err != nil {
			return same(len(tokens), unanswered(err)), false
		}
		answers, refused := honorAnswers(r, tokens, s.wall())
		s.failed.judge(tokens, answers)
		return answers, refused
	})
}

// message is the notice without its tokens. The app's own words are for the part "android", but
// for "message", which is for the whole.
func (s *honor) message(n *Notice) (map[string]any, *Answer) {
	// A day is what the service keeps a notice if nobody says how long; more is not promised.
	ttl := life(n, s.wall(), time.Second, 24*time.Hour)
	android := map[string]any{"ttl": strconv.Itoa(int(ttl/time.Second)) + "s"}
	message := map[string]any{"android": android}
	if n.Silent {
		message["data"] = dataText(n)
		return own(n, message, android)
	}
	if len(n.Data) > 0 && s.ClickHost == "" {
		android["data"] = dataText(n)
	}
	title, body := shown(n)
	notification := map[string]any{
		"title": cut(title, huaweiTitle, characters), "body": cut(body, huaweiText, characters),
		"importance": "NORMAL", "notifyId": number(n), "clickAction": map[string]any{"type": 3},
	}
	if s.Marketing {
		notification["importance"] = "LOW"
	}
	if n.Group != "" {
		notification["group"] = n.Group
	}
	if s.ClickHost != "" {
		notification["clickAction"] = map[string]any{"type": 1, "intent": clickIntent(s.ClickHost, n)}
	}
	if s.BadgeClass != "" && n.Badge != nil {
		notification["badge"] = map[string]any{"setNum": min(max(*n.Badge, 0), 99), "badgeClass": s.BadgeClass}
	} else if s.BadgeClass != "" && n.More {
		notification["badge"] = map[string]any{"addNum": 1, "badgeClass": s.BadgeClass}
	}
	android["notification"] = notification
	return own(n, message, android)
}

type honorReply struct {
	Code    code   `json:"code"`
	Message string `json:"message"`
	Data    struct {
		Sent    *bool    `json:"sendResult"`
		Failed  []string `json:"failTokens"`
		Expired []string `json:"expireTokens"`
	} `json:"data"`
}

// honorAnswers reads the verdict. Refused tells that the service wants another access token.
func honorAnswers(r *reply, tokens []Token, now time.Time) (answers []Answer, refused bool) {
	var verdict honorReply
	if json.Unmarshal(r.body, &verdict) != nil || verdict.Code == "" || r.status >= 500 {
		a := byStatus(r)
		return blanket(len(tokens), a), a.Outcome == Credentials
	}
	a := r.judged(honorCode(verdict.Code), verdict.Code, verdict.Message)
	switch verdict.Code {
	case "10001", "10207":
		a.Detail = cmp.Or(skew(r, now), "the service refuses the time of the request")
		return blanket(len(tokens), a), false
	}
	if a.Outcome != Sent {
		return blanket(len(tokens), a), a.Outcome == Credentials
	}
	named := map[string]Answer{}
	for _, token := range verdict.Data.Failed {
		named[token] = Answer{Outcome: Wait, PerToken: true, Code: "failTokens"}
	}
	for _, token := range verdict.Data.Expired {
		named[token] = Answer{Outcome: Dead, Code: "expireTokens"}
	}
	if verdict.Data.Sent != nil && !*verdict.Data.Sent && len(named) == 0 {
		a.Outcome = Wait // it does not say why
	}
	answers = blanket(len(tokens), a)
	mark(answers, tokens, named)
	return answers, false
}

func honorCode(code code) Answer {
	switch code {
	case "200", "80000000", "80100000": // the last with some tokens that it names
		return Answer{Outcome: Sent}
	case "80300007": // all tokens are invalid: those of another app are, too
		return Answer{Outcome: Dead, Doubtful: true}
	case "80300008":
		return Answer{Outcome: Size}
	case "80200047": // of test messages
		return Answer{Outcome: Quota}
	case "80200022", "10205", "10001", "10207", "401", "403":
		return Answer{Outcome: Credentials}
	case "500", "502", "503":
		return Answer{Outcome: Wait}
	}
	return Answer{Outcome: Wrong}
}

// remembered is how many tokens that failed once are remembered; then all are forgotten.
const remembered = 10000

// failures know which tokens failed before: Honor does not say whether those that fail are dead.
type failures struct {
	mu     sync.Mutex
	before map[string]bool // guarded by mu
}

// judge lets who fails again and again die, with doubt.
func (f *failures) judge(tokens []Token, answers []Answer) {
	f.mu.Lock()
	defer f.mu.Unlock()
	for i := range answers {
		token := tokens[i].Value
		switch {
		case answers[i].Outcome == Sent:
			delete(f.before, token)
		case answers[i].Code == "failTokens" && f.before[token]:
			answers[i].Outcome, answers[i].Doubtful, answers[i].PerToken = Dead, true, false
		case answers[i].Code == "failTokens":
			if f.before == nil || len(f.before) >= remembered {
				f.before = map[string]bool{}
			}
			f.before[token] = true
		}
	}
}
