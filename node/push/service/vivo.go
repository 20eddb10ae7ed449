package service

import (
	"cmp"
	"context"
	"crypto/md5"
	"crypto/rand"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"net/http"
	"strconv"
	"sync"
	"sync/atomic"
	"time"
	"unicode/utf8"
)

const (
	vivoTitle = 40 // columns: a Chinese character is two
	vivoText  = 100
	vivoKeys  = 10
	vivoData  = 1024 // characters of the app's keys and what they hold

	vivoAtOnce  = 16      // phones that are told one by one, each with a request
	vivoNoLists = "10252" // a day has only so many messages for lists
	vivoNoLogin = "10000"
)

// vivoCredentials open vivo's service, which is also for phones of iQOO.
type vivoCredentials struct {
	AppID     code   `json:"app_id"` // a number
	AppKey    string `json:"app_key"`
	AppSecret string `json:"app_secret"`

	// Category is what vivo let the app call its notices. NEWS, CONTENT, MARKETING, and SOCIAL
	// come by day only, and two a day. Default: IM.
	Category string `json:"category,omitempty"`
}

type vivo struct {
	*vivoCredentials
	*caller
	login *login
	host  string
	lists atomic.Int64 // seconds since 1970: when it takes messages for lists again
}

func openVivo(credentials json.RawMessage, o *Options) (Service, error) {
	c, err := read[vivoCredentials](credentials)
	if err != nil {
		return nil, err
	}
	if _, err := strconv.ParseUint(string(c.AppID), 10, 63); err != nil {
		return nil, errors.New("app_id must be a number")
	}
	s := &vivo{vivoCredentials: c, caller: o.caller(), host: o.base("vivo", "https://api-push.vivo.com.cn")}
	s.login = newLogin(s.enter)
	return s, nil
}

func (s *vivo) enter(ctx context.Context) (string, time.Duration, *Answer) {
	now := s.wall.Millis()
	sign := md5.Sum([]byte(string(s.AppID) + s.AppKey + strconv.FormatInt(now, 10) + s.AppSecret))
	r, err := s.postJSON(ctx, s.host+"/message/auth", nil, map[string]any{
		"appId": json.RawMessage(s.AppID), "appKey": s.AppKey, "timestamp": now, "sign": hex.EncodeToString(sign[:]),
	})
	if err != nil {
		return "", 0, unanswered(err).noLogin()
	}
	verdict, a := readVivo(r, s.wall())
	if a.Outcome == Sent && verdict.Token != "" {
		return verdict.Token, tokenLife, nil
	}
	return "", 0, a.noLogin()
}

func (s *vivo) Most() int { return makerTokens }
func (s *vivo) Close()    { s.close() }

func (s *vivo) Send(ctx context.Context, n *Notice, tokens []Token) []Answer {
	message, no := s.message(n)
	if no != nil {
		return same(len(tokens), *no)
	}
	if now := s.wall().Unix(); len(tokens) > vivoAtOnce && now >= s.lists.Load() {
		answers := signedIn(ctx, s.login, len(tokens), func(token string) ([]Answer, bool) {
			return s.list(ctx, token, message, tokens)
		})
		if answers[0].Code != vivoNoLists {
			return answers
		}
		s.lists.Store(now + int64(untilHour(s.wall(), 0)/time.Second))
	}
	answers := make([]Answer, len(tokens))
	var sending sync.WaitGroup
	places := make(chan struct{}, vivoAtOnce)
	for i := range tokens {
		places <- struct{}{}
		sending.Go(func() {
			defer func() { <-places }()
			answers[i] = signedIn(ctx, s.login, 1, func(token string) ([]Answer, bool) {
				single := maps.Clone(message)
				single["regId"] = tokens[i].Value
				return s.ask(ctx, "/message/send", token, single, tokens[i:i+1])
			})[0]
		})
	}
	sending.Wait()
	return answers
}

// list has the service keep the message, and then send it to all.
func (s *vivo) list(ctx context.Context, token string, message map[string]any, tokens []Token) ([]Answer, bool) {
	r, err := s.call(ctx, "/message/saveListPayload", token, message)
	if err != nil {
		return same(len(tokens), unanswered(err)), false
	}
	kept, a := readVivo(r, s.wall())
	if a.Outcome == Sent && kept.Task == "" {
		a.Outcome, a.Detail = Wait, "the service gave the message no taskId"
	}
	if a.Outcome != Sent {
		return blanket(len(tokens), a), a.Code == vivoNoLogin
	}
	return s.ask(ctx, "/message/pushToList", token, map[string]any{"regIds": values(tokens), "taskId": kept.Task}, tokens)
}

func (s *vivo) ask(ctx context.Context, path, token string, message map[string]any, tokens []Token) ([]Answer, bool) {
	r, err := s.call(ctx, path, token, message)
	if err != nil {
		return same(len(tokens), unanswered(err)), false
	}
	return vivoAnswers(r, tokens, s.wall())
}

// call sends under a new id, because one that the service has seen is refused, whatever became
// of that request. What is sent again takes the place of the first on the screen.
func (s *vivo) call(ctx context.Context, path, token string, message map[string]any) (*reply, error) {
	message["appId"], message["requestId"] = json.RawMessage(s.AppID), rand.Text()
	return s.postJSON(ctx, s.host+path, http.Header{"Authtoken": {token}}, message)
}

// message is the notice without its tokens. The app's own words are for its fields.
func (s *vivo) message(n *Notice) (map[string]any, *Answer) {
	if n.Silent {
		return nil, &Answer{Outcome: Wrong, Detail: "vivo does not support silent notifications"}
	}
	category := cmp.Or(s.Category, "IM")
	title, text := shown(n)
	// Versions of the documentation differ on the shortest life: a minute, or a quarter of an hour.
	ttl := life(n, s.wall(), 15*time.Minute, 7*24*time.Hour)
	message := map[string]any{
		"title": cut(title, vivoTitle, columns), "content": cut(text, vivoText, columns),
		"notifyType": 4, "skipType": 1, "notifyId": number(n), "category": category, "classification": 1,
		"timeToLive": int(ttl / time.Second),
	}
	switch category {
	case "NEWS", "CONTENT", "MARKETING", "SOCIAL":
		message["classification"] = 0
	}
	if n.More || n.Badge != nil && *n.Badge > 0 {
		message["addBadge"] = true // the phone counts, and takes no number
	}
	if len(n.Data) > 0 {
		data, size := map[string]string{}, 0
		for name, value := range n.Data {
			data[name] = asText(value)
			size += utf8.RuneCountInString(name + data[name])
		}
		if len(data) > vivoKeys || size > vivoData {
			return nil, &Answer{Outcome: Size, Detail: fmt.Sprintf("%d keys with %d characters of data, of at most %d and %d", len(data), size, vivoKeys, vivoData)}
		}
		message["clientCustomMap"] = data
	}
	overlay(message, n.Own)
	return message, nil
}

// untilHour is how long it takes until a full hour in China, where days of quotas begin.
func untilHour(now time.Time, hour int) time.Duration {
	now = now.In(time.FixedZone("", 8*60*60))
	next := time.Date(now.Year(), now.Month(), now.Day(), hour, 0, 0, 0, now.Location())
	if !next.After(now) {
		next = next.AddDate(0, 0, 1)
	}
	return next.Sub(now)
}

type vivoReply struct {
	Result  code   `json:"result"`
	Desc    string `json:"desc"`
	Token   string `json:"authToken"`
	Task    code   `json:"taskId"`
	Invalid []struct {
		Status code   `json:"status"`
		Token  string `json:"userid"`
	} `json:"invalidUsers"`
}

// readVivo reads what is the same in all answers.
func readVivo(r *reply, now time.Time) (vivoReply, Answer) {
	var verdict vivoReply
	if json.Unmarshal(r.body, &verdict) != nil || verdict.Result == "" || r.status >= 500 {
		return vivoReply{}, byStatus(r)
	}
	a := r.judged(vivoCode(verdict.Result), verdict.Result, verdict.Desc)
	switch verdict.Result {
	case "10203", "10207":
		a.Detail = cmp.Or(skew(r, now), "the service refuses the time of the request")
	case "10071":
		a.After = untilHour(now, 7)
	}
	return verdict, a
}

// vivoAnswers reads the verdict. Refused tells that the service wants another access token.
func vivoAnswers(r *reply, tokens []Token, now time.Time) (answers []Answer, refused bool) {
	verdict, a := readVivo(r, now)
	answers = blanket(len(tokens), a)
	if a.Outcome != Sent {
		return answers, a.Code == vivoNoLogin || r.status == http.StatusUnauthorized
	}
	named := map[string]Answer{}
	for _, user := range verdict.Invalid {
		// 1: the token is unknown. 2: the app was uninstalled, or its notifications are off.
		// 3: the phone has long been offline. 4: it is not a test device. Only 1 is final: a
		// user can switch notifications on again without the app registering anew.
		a := Answer{Outcome: Wait, PerToken: true, After: 24 * time.Hour, Code: "invalidUsers " + said(string(user.Status))}
		if user.Status == "1" {
			a = Answer{Outcome: Dead, Doubtful: true, Code: a.Code}
		}
		named[user.Token] = a
	}
	mark(answers, tokens, named)
	return answers, false
}

func vivoCode(code code) Answer {
	switch code {
	case "0":
		return Answer{Outcome: Sent}
	case "10302":
		return Answer{Outcome: Dead}
	case "10311": // the phone is off, or its owner wants no notices
		return Answer{Outcome: Wait, PerToken: true, After: 24 * time.Hour}
	case "10040", "10071", "10072":
		return Answer{Outcome: Wait}
	case "10070", "10073", vivoNoLists:
		return Answer{Outcome: Quota}
	case vivoNoLogin, "10043", "10045", "10082", "10094", "10200", "10201", "10202", "10203", "10204", "10205", "10206", "10207":
		return Answer{Outcome: Credentials}
	}
	return Answer{Outcome: Wrong}
}
