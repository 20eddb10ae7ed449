package service

import (
	"cmp"
	"context"
	"encoding/json"
	"net/http"
	"net/url"
	"strconv"
	"strings"
	"time"
)

const (
	makerTokens = 1000 // that most makers take at once
	makerBytes  = 4096 // of a notice, without its tokens

	// What a phone shows of a longer notice; the documentation names no limit.
	huaweiTitle = 40
	huaweiText  = 256
)

// huaweiCredentials open Huawei's service for phones with Android, HarmonyOS 3, or 4.
type huaweiCredentials struct {
	AppID     string `json:"app_id"`
	AppSecret string `json:"app_secret"`

	// Category is what Huawei let the app call its notices. Without this right, or with
	// another category, they come without a sound, and two a day. Default: IM.
	Category string `json:"category,omitempty"`
	// BadgeClass is the activity that the launcher starts, such as com.example.MainActivity.
	// Without it the app's icon has no number.
	BadgeClass string `json:"badge_class,omitempty"`
	// ClickHost makes a click open what apps with LeanCloud's SDK listen for: there the host
	// is cn.leancloud.push, if the app did not choose another one. Default: a click starts the app.
	ClickHost string `json:"click_host,omitempty"`
}

type huawei struct {
	*huaweiCredentials
	*caller
	login *login
	to    string
}

func openHuawei(credentials json.RawMessage, o *Options) (Service, error) {
	c, err := read[huaweiCredentials](credentials)
	if err != nil {
		return nil, err
	}
	s := &huawei{huaweiCredentials: c, caller: o.caller()}
	s.to = o.base("huawei", "https://push-api.cloud.huawei.com") + "/v1/" + url.PathEscape(c.AppID) + "/messages:send"
	s.login = newLogin(s.clientCredentials(o.base("huawei.login", "https://oauth-login.cloud.huawei.com")+"/oauth2/v3/token", c.AppID, c.AppSecret))
	return s, nil
}

func (s *huawei) Most() int { return makerTokens }
func (s *huawei) Close()    { s.close() }

func (s *huawei) Send(ctx context.Context, n *Notice, tokens []Token) []Answer {
	message, err := s.message(n)
	if err != nil {
		return same(len(tokens), *err)
	}
	message["token"] = values(tokens)
	return signedIn(ctx, s.login, len(tokens), func(token string) ([]Answer, bool) {
		r, err := s.postJSON(ctx, s.to, bearer(token), map[string]any{"message": message})
		if err != nil {
			return same(len(tokens), unanswered(err)), false
		}
		return huaweiAnswers(r, tokens, s.wall())
	})
}

// message is the notice without its tokens. The app's own words are for the part "android", but
// for "message", which is for the whole.
func (s *huawei) message(n *Notice) (map[string]any, *Answer) {
	// A day is what the service keeps a notice if nobody says how long; more is not promised.
	ttl := life(n, s.wall(), time.Second, 24*time.Hour)
	android := map[string]any{"urgency": "HIGH", "ttl": strconv.Itoa(int(ttl/time.Second)) + "s"}
	message := map[string]any{"android": android}
	if n.Silent || len(n.Data) > 0 && s.ClickHost == "" {
		message["data"] = dataText(n)
	}
	if !n.Silent {
		android["category"] = cmp.Or(s.Category, "IM")
		android["notification"] = s.notification(n)
	}
	return own(n, message, android)
}

func (s *huawei) notification(n *Notice) map[string]any {
	title, body := shown(n)
	notification := map[string]any{
		"title": cut(title, huaweiTitle, characters), "body": cut(body, huaweiText, characters),
		"importance": "NORMAL", "notify_id": number(n), "click_action": map[string]any{"type": 3},
	}
	setTexts(notification, map[string]string{"group": n.Group, "channel_id": n.Channel})
	if sound := n.androidSound(); sound != "" {
		notification["sound"], notification["default_sound"] = "/raw/"+sound, false
	}
	if s.ClickHost != "" {
		notification["click_action"] = map[string]any{"type": 1, "intent": clickIntent(s.ClickHost, n)}
	}
	if s.BadgeClass != "" && n.Badge != nil {
		notification["badge"] = map[string]any{"set_num": min(max(*n.Badge, 0), 99), "class": s.BadgeClass}
	} else if s.BadgeClass != "" && n.More {
		notification["badge"] = map[string]any{"add_num": 1, "class": s.BadgeClass}
	}
	return notification
}

// own writes the app's own words over a message and its part for Android, and measures it.
func own(n *Notice, message, android map[string]any) (map[string]any, *Answer) {
	words := map[string]json.RawMessage{}
	for name, value := range n.Own {
		if name != "message" {
			words[name] = value
		}
	}
	overlay(android, words)
	if whole, ok := n.Own["message"]; ok {
		inside := map[string]json.RawMessage{}
		if json.Unmarshal(whole, &inside) != nil {
			return nil, &Answer{Outcome: Wrong, Detail: "message must be an object"}
		}
		overlay(message, inside)
	}
	return message, tooLarge(message)
}

// tooLarge is the answer to a message that the service would not take, or nil.
func tooLarge(message map[string]any) *Answer {
	body, err := encode(message)
	if err != nil {
		return &Answer{Outcome: Wrong, Detail: "the app's own keys are no JSON"}
	}
	if len(body) > makerBytes {
		return &Answer{Outcome: Size, Detail: strconv.Itoa(len(body)) + " bytes, of at most " + strconv.Itoa(makerBytes)}
	}
	return nil
}

// clickIntent starts the activity of LeanCloud's SDK, which reads the app's keys from content.
func clickIntent(host string, n *Notice) string {
	return "intent://" + host + "/notify_detail#Intent;scheme=lcpushscheme;launchFlags=0x10000000;S.content=" +
		strings.ReplaceAll(url.QueryEscape(dataText(n)), "+", "%20") + ";end"
}

func bearer(token string) http.Header {
	return http.Header{"Authorization": {"Bearer " + token}}
}

// huaweiAnswers reads the verdict of all versions of the service. Refused tells that it wants
// another access token.
func huaweiAnswers(r *reply, tokens []Token, now time.Time) (answers []Answer, refused bool) {
	var verdict struct {
		Code code   `json:"code"`
		Msg  string `json:"msg"`
	}
	if json.Unmarshal(r.body, &verdict) != nil || verdict.Code == "" || r.status >= 500 {
		return blanket(len(tokens), byStatus(r)), r.status == http.StatusUnauthorized
	}
	a := r.judged(huaweiCode(verdict.Code), verdict.Code, verdict.Msg)
	if a.Code == "80100000" {
		return fair(partly(verdict.Msg, tokens)), false
	}
	switch verdict.Code {
	case "80200001", "80200003", "80200005":
		a.Detail = cmp.Or(skew(r, now), a.Detail)
		return blanket(len(tokens), a), true
	}
	return blanket(len(tokens), a), false
}

func huaweiCode(code code) Answer {
	switch code {
	case "80000000", "80100000": // the second with some tokens that it names
		return Answer{Outcome: Sent}
	case "80300007": // all tokens are invalid: those of another app are, too
		return Answer{Outcome: Dead, Doubtful: true}
	case "80200001", "80200003", "80200005", "80300002", "80300036", "80300037":
		return Answer{Outcome: Credentials}
	case "80300008":
		return Answer{Outcome: Size}
	case "80300029", "80300030": // of test messages
		return Answer{Outcome: Quota}
	case "81000001":
		return Answer{Outcome: Wait}
	}
	return Answer{Outcome: Wrong}
}

// partly reads who did not get what others got. Where the list stands differs by
// version, and is not documented for all, so it is whatever names tokens that were sent.
func partly(msg string, tokens []Token) []Answer {
	var list any // nothing, if it is no JSON
	_ = json.Unmarshal([]byte(msg), &list)
	named := map[string]Answer{}
	reasons(list, "", named)
	answers := same(len(tokens), Answer{Outcome: Sent, Code: "80100000"})
	mark(answers, tokens, named)
	return answers
}

// reasons collects texts in lists, with what the name of the list means.
func reasons(list any, name string, named map[string]Answer) {
	switch list := list.(type) {
	case map[string]any:
		for name, inside := range list {
			reasons(inside, name, named)
		}
	case []any:
		for _, inside := range list {
			reasons(inside, name, named)
		}
	case string:
		named[list] = huaweiReason(name)
	}
}

func huaweiReason(reason string) Answer {
	a := Answer{Outcome: Dead, Code: said(reason)}
	switch reason {
	case "tokenFormatError", "tokenPlatformNotSupport", "illegalTokens", "illegal_tokens":
		return a
	case "appinfoError", "countryNotSupport":
		a.Outcome = Credentials
	}
	for _, beginning := range []string{"noRight", "noPushTypeRight", "disableSend"} {
		if strings.HasPrefix(reason, beginning) {
			a.Outcome = Credentials
		}
	}
	a.Doubtful = a.Outcome == Dead
	return a
}
