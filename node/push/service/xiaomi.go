package service

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"strconv"
	"strings"
	"time"
	"unicode"
)

const (
	xiaomiTitle    = 49  // UTF-16 units, as for all of them
	xiaomiText     = 127 // that stands beside a template
	xiaomiVariable = 128 // of a template
	xiaomiPayload  = 4096
)

// xiaomiCredentials open Xiaomi's service.
type xiaomiCredentials struct {
	AppSecret string `json:"app_secret"`
	Package   string `json:"package"` // such as com.example.chat

	// Region is where the app was registered: china, global, india, russia, or europe.
	// Default: china.
	Region string `json:"region,omitempty"`

	// Channel and Template are what Xiaomi approved for private messages. Without both,
	// a phone gets one notice a day, or none.
	Channel  string `json:"channel_id,omitempty"`
	Template string `json:"template_id,omitempty"`
	// Variables are those of the template, each with its text, in which {title} and {text}
	// stand for those of the notice, such as {"name": "{title}", "words": "{text}"}.
	Variables map[string]string `json:"template_variables,omitempty"`
	// Blank is what a variable says when nothing is left of a text, because Xiaomi takes no
	// emoji there. Default: 新消息, a new message.
	Blank string `json:"template_blank,omitempty"`
	// Escaped escapes the app's keys once more than the form does, as Xiaomi's page asks.
	// It is for apps that expect this: others want to find JSON. Default: false.
	Escaped bool `json:"escaped_payload,omitempty"`
}

type xiaomi struct {
	*xiaomiCredentials
	*caller
	to string
}

func openXiaomi(credentials json.RawMessage, o *Options) (Service, error) {
	c, err := read[xiaomiCredentials](credentials)
	if err != nil {
		return nil, err
	}
	host, ok := map[string]string{
		"": "api.xmpush.xiaomi.com", "china": "api.xmpush.xiaomi.com", "global": "sgp-api.xmpush.global.xiaomi.com",
		"russia": "ru-api.xmpush.global.xiaomi.com", "india": "idmb-api.xmpush.global.xiaomi.com", "europe": "fr-api.xmpush.global.xiaomi.com",
	}[c.Region]
	switch {
	case !ok:
		return nil, errors.New("region must be china, global, india, russia, or europe")
	case c.Template != "" && c.Channel == "":
		return nil, errors.New("template_id needs channel_id")
	case len(c.Variables) > 9:
		return nil, errors.New("template_variables has more than 9")
	case len(c.Variables) > 0 && c.Template == "":
		return nil, errors.New("template_variables needs template_id")
	case c.Blank != "" && plain(c.Blank) == "":
		return nil, errors.New("template_blank has nothing but emoji, symbols, and blanks")
	}
	return &xiaomi{xiaomiCredentials: c, caller: o.caller(), to: o.base("xiaomi", "https://"+host) + "/v3/message/regid"}, nil
}

func (s *xiaomi) Most() int { return makerTokens }
func (s *xiaomi) Close()    { s.close() }

func (s *xiaomi) Send(ctx context.Context, n *Notice, tokens []Token) []Answer {
	form, no := s.form(n)
	if no != nil {
		return same(len(tokens), *no)
	}
	form.Set("registration_id", strings.Join(values(tokens), ","))
	form.Set("restricted_package_name", s.Package)
	r, err := s.postForm(ctx, s.to, http.Header{"Authorization": {"key=" + s.AppSecret}}, form)
	if err != nil {
		return same(len(tokens), unanswered(err))
	}
	return xiaomiAnswers(r, tokens)
}

// form is the notice without its tokens. The app's own words are fields of the form.
func (s *xiaomi) form(n *Notice) (url.Values, *Answer) {
	longest := 10 * 24 * time.Hour
	if s.Channel == "" {
		longest = 24 * time.Hour // of public messages
	}
	ttl := life(n, s.wall(), time.Second, longest)
	form := url.Values{"pass_through": {"0"}, "time_to_live": {strconv.FormatInt(ttl.Milliseconds(), 10)}}
	if payload := dataText(n); len(payload) > xiaomiPayload {
		return nil, &Answer{Outcome: Size, Detail: fmt.Sprintf("%d bytes of data, of at most %d", len(payload), xiaomiPayload)}
	} else if s.Escaped {
		form.Set("payload", url.QueryEscape(payload))
	} else {
		form.Set("payload", payload)
	}
	if n.Silent {
		form.Set("pass_through", "1") // Xiaomi has announced to stop these
	} else {
		s.show(form, n)
	}
	for name, value := range n.Own {
		form.Set(name, asText(value))
	}
	return form, nil
}

func (s *xiaomi) show(form url.Values, n *Notice) {
	title, text := shown(n)
	form.Set("title", cut(title, xiaomiTitle, units))
	form.Set("description", cut(text, xiaomiText, units))
	form.Set("notify_type", "-1")
	form.Set("notify_id", strconv.Itoa(number(n)))
	form.Set("extra.notify_effect", "1") // a click starts the app
	if channel := cmp.Or(n.Channel, s.Channel); channel != "" {
		form.Set("extra.channel_id", channel)
	}
	if sound := n.androidSound(); sound != "" {
		form.Set("extra.sound_uri", "android.resource://"+s.Package+"/raw/"+sound)
	}
	if s.Template == "" {
		return
	}
	form.Set("extra.template_id", s.Template)
	variables := filled(s.Variables, title, text)
	for name, words := range variables {
		variables[name] = cut(cmp.Or(plain(words), s.Blank, "新消息"), xiaomiVariable, units)
	}
	encoded, _ := encode(variables) // texts can be encoded
	form.Set("extra.template_param", string(encoded))
}

// plain leaves out what Xiaomi takes in no variable of a template: emoji and other symbols, what
// joins and colours them, and what Unicode has not assigned.
func plain(text string) string {
	text = strings.Map(func(r rune) rune {
		switch {
		case unicode.IsSpace(r):
			return ' '
		case unicode.In(r, unicode.So, unicode.Variation_Selector), r >= 0x1F3FB && r <= 0x1F3FF,
			!unicode.In(r, unicode.L, unicode.M, unicode.N, unicode.P, unicode.S, unicode.Z):
			return -1
		}
		return r
	}, text)
	return strings.Join(strings.Fields(text), " ")
}

// xiaomiAnswers reads the verdict.
func xiaomiAnswers(r *reply, tokens []Token) []Answer {
	var verdict struct {
		Code        code            `json:"code"`
		Description string          `json:"description"`
		Reason      string          `json:"reason"`
		Data        json.RawMessage `json:"data"`
	}
	if json.Unmarshal(r.body, &verdict) != nil || verdict.Code == "" || r.status >= 500 {
		return blanket(len(tokens), byStatus(r))
	}
	a := r.judged(xiaomiCode(verdict.Code), verdict.Code, strings.TrimSpace(verdict.Reason+" "+verdict.Description))
	answers := blanket(len(tokens), a)
	if a.Outcome != Sent {
		return answers
	}
	var data struct {
		Bad string `json:"bad_regids"`
	}
	if json.Unmarshal(verdict.Data, &data) == nil && data.Bad != "" {
		// Only others' programs tell of this list, so there is doubt.
		named := map[string]Answer{}
		for token := range strings.SplitSeq(data.Bad, ",") {
			named[token] = Answer{Outcome: Dead, Doubtful: true, Code: "bad_regids"}
		}
		mark(answers, tokens, named)
	}
	return answers
}

func xiaomiCode(code code) Answer {
	switch code {
	case "0":
		return Answer{Outcome: Sent}
	case "66007":
		return Answer{Outcome: Dead}
	case "10029", "20301":
		return Answer{Outcome: Dead, Doubtful: true}
	case "10034", "200001":
		return Answer{Outcome: Quota}
	case "10018", "65009":
		return Answer{Outcome: Size}
	case "65003": // the phone is not there now
		return Answer{Outcome: Wait, PerToken: true}
	case "1", "10001", "10002", "10003", "10009", "10010", "10011", "20607", "26003", "65029",
		"10022", "10023", "10024", "10027", "10028", "22101", "26004", "200002":
		return Answer{Outcome: Wait}
	case "21301", "21302", "21303", "22000", "22006", "22007", "22008", "22022", "10004", "10005", "10014",
		"10026", "10031", "10033", "10036", "26006", "27001":
		return Answer{Outcome: Credentials}
	}
	return Answer{Outcome: Wrong}
}
