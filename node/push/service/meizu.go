package service

import (
	"context"
	"crypto/md5"
	"encoding/hex"
	"encoding/json"
	"maps"
	"net/url"
	"slices"
	"strings"
	"time"
)

const (
	meizuTokens = 100
	meizuTitle  = 32 // UTF-16 units, to be safe: the documentation says characters
	meizuText   = 100
)

// meizuCredentials open Meizu's service.
type meizuCredentials struct {
	AppID     code   `json:"app_id"`
	AppSecret string `json:"app_secret"`

	// Public says that notices are not of people and services. A phone shows three a day then.
	Public bool `json:"public,omitempty"`
}

type meizu struct {
	*meizuCredentials
	*caller
	to string
}

func openMeizu(credentials json.RawMessage, o *Options) (Service, error) {
	c, err := read[meizuCredentials](credentials)
	if err != nil {
		return nil, err
	}
	return &meizu{meizuCredentials: c, caller: o.caller(), to: o.base("meizu", "https://server-api-push.meizu.com") + "/garcia/api/server/push/varnished/pushByPushId"}, nil
}

func (s *meizu) Most() int { return meizuTokens }
func (s *meizu) Close()    { s.close() }

func (s *meizu) Send(ctx context.Context, n *Notice, tokens []Token) []Answer {
	if n.Silent {
		return refuse(len(tokens), "Meizu does not support silent notifications")
	}
	message := s.message(n)
	overlay(message, n.Own)
	encoded, err := encode(message)
	if err != nil {
		return refuse(len(tokens), "the app's own keys are no JSON")
	}
	form := url.Values{"appId": {string(s.AppID)}, "pushIds": {strings.Join(values(tokens), ",")}, "messageJson": {string(encoded)}}
	form.Set("sign", s.sign(form))
	r, err := s.postForm(ctx, s.to, nil, form)
	if err != nil {
		return same(len(tokens), unanswered(err))
	}
	return meizuAnswers(r, tokens)
}

// sign is over the values as they are, before the form escapes them.
func (s *meizu) sign(form url.Values) string {
	var all strings.Builder
	for _, name := range slices.Sorted(maps.Keys(form)) {
		all.WriteString(name + "=" + form.Get(name))
	}
	sum := md5.Sum([]byte(all.String() + s.AppSecret))
	return hex.EncodeToString(sum[:])
}

// message is the notice without its tokens. The app's own words are for the whole.
func (s *meizu) message(n *Notice) map[string]any {
	title, text := shown(n)
	kind := 1
	if s.Public {
		kind = 0
	}
	click := map[string]any{"clickType": 0}
	if len(n.Data) > 0 {
		click["parameters"] = n.Data
	}
	hours := (life(n, s.wall(), time.Hour, 72*time.Hour) + time.Hour - 1) / time.Hour
	return map[string]any{
		"noticeBarInfo": map[string]any{"title": cut(title, meizuTitle, units), "content": cut(text, meizuText, units), "noticeMsgType": kind},
		"clickTypeInfo": click,
		"pushTimeInfo":  map[string]any{"offLine": 1, "validTime": int(hours)},
		"advanceInfo":   map[string]any{"notifyKey": short(n)[:8]},
	}
}

// meizuAnswers reads the verdict, and what the service says of single tokens.
func meizuAnswers(r *reply, tokens []Token) []Answer {
	var verdict struct {
		Code    code            `json:"code"`
		Message string          `json:"message"`
		Value   json.RawMessage `json:"value"`
	}
	if json.Unmarshal(r.body, &verdict) != nil || verdict.Code == "" || r.status >= 500 {
		return blanket(len(tokens), byStatus(r))
	}
	a := r.judged(meizuCode(verdict.Code), verdict.Code, verdict.Message)
	answers := blanket(len(tokens), a)
	var value map[string]json.RawMessage // a text, if there is nothing to say
	if a.Outcome != Sent || json.Unmarshal(verdict.Value, &value) != nil {
		return answers
	}
	named := map[string]Answer{}
	for code, list := range value {
		var these []string
		if json.Unmarshal(list, &these) != nil {
			continue
		}
		a := meizuToken(code)
		a.Code = said(code)
		for _, token := range these {
			named[token] = a
		}
	}
	mark(answers, tokens, named)
	return fair(answers)
}

// meizuCode is what a code says of a whole request.
func meizuCode(code code) Answer {
	switch code {
	case "200":
		return Answer{Outcome: Sent}
	case "500", "1001", "1003", "110010":
		return Answer{Outcome: Wait}
	case "110019", "110051":
		return Answer{Outcome: Quota}
	case "1006", "110000", "110001", "110009", "110031", "110033":
		return Answer{Outcome: Credentials}
	}
	return Answer{Outcome: Wrong}
}

// meizuToken is what a code says of one token. Some codes mean something else there.
func meizuToken(code string) Answer {
	switch code {
	case "110002", "110003":
		return Answer{Outcome: Dead}
	case "110010": // the owner wants no notices
		return Answer{Outcome: Wait, PerToken: true, After: 24 * time.Hour}
	case "501", "513", "519":
		return Answer{Outcome: Wait}
	case "520": // the phone folds what comes too often
		return Answer{Outcome: Sent}
	case "110011":
		return Answer{Outcome: Quota}
	}
	return Answer{Outcome: Wrong}
}
