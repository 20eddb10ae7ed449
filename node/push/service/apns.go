package service

import (
	"context"
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/sha256"
	"encoding/base64"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"net/http"
	"strconv"
	"strings"
	"time"

	"github.com/golang-jwt/jwt/v5"
)

const (
	apnsProduction  = "https://api.push.apple.com"
	apnsSandbox     = "https://api.sandbox.push.apple.com"
	apnsMaxBytes    = 4096
	apnsMaxVoIP     = 5120
	apnsMaxCollapse = 64                  // bytes of an id for what replaces each other
	apnsLongest     = 30 * 24 * time.Hour // that Apple keeps a notification
	apnsLongestVoIP = 5 * time.Second     // a late VoIP push would ring for a call that is over
	apnsLogin       = 55 * time.Minute    // renewed after 50; Apple takes new ones after 20, and none after 60
	apnsTrouble     = 15 * time.Minute    // that Apple wants to be left alone when it is in trouble
)

// apnsCredentials are for Apple's devices.
type apnsCredentials struct {
	// Key is the text of the file AuthKey_….p8 that Apple gives out, with its first and last line.
	Key    string `json:"key"`
	KeyID  string `json:"key_id"`
	TeamID string `json:"team_id"`
	// Topic is the bundle id of the app. The field "topic" of a token wins.
	Topic string `json:"topic"`
	// Sandbox is for builds that come from Xcode. The field "environment" of a token wins, with
	// "production" or "development".
	Sandbox bool `json:"sandbox,omitempty"`
}

type apns struct {
	*apnsCredentials

	options *Options
	login   *login
	links   map[bool]*link // by whether it is the sandbox: Apple ties a connection to one team and its keys
}

func openAPNs(credentials json.RawMessage, o *Options) (Service, error) {
	c, err := read[apnsCredentials](credentials)
	if err != nil {
		return nil, err
	}
	key, err := jwt.ParseECPrivateKeyFromPEM([]byte(c.Key))
	if err != nil || key.Curve != elliptic.P256() {
		return nil, errors.New("key must be the text of a .p8 file, from -----BEGIN PRIVATE KEY----- on")
	}
	a := &apns{apnsCredentials: c, options: o, links: map[bool]*link{}}
	a.login = newLogin(func(context.Context) (string, time.Duration, *Answer) { return a.sign(key) })
	for sandbox, base := range map[bool]string{false: o.base("apns", apnsProduction), true: o.base("apns.sandbox", apnsSandbox)} {
		if a.links[sandbox], err = newLink(o, base); err != nil {
			return nil, err
		}
	}
	return a, nil
}

func (*apns) Most() int { return 1 }

func (a *apns) Close() {
	for _, l := range a.links {
		l.close()
	}
}

func (a *apns) Send(ctx context.Context, n *Notice, tokens []Token) []Answer {
	return each(tokens, func(to Token) Answer {
		if _, err := hex.DecodeString(to.Value); err != nil || to.Value == "" {
			return Answer{Outcome: Dead, Detail: "Apple's tokens are hexadecimal"}
		}
		header, body, refusal := a.request(n, to)
		if refusal != nil {
			return *refusal
		}
		l := a.links[a.isSandbox(to)]
		var answer Answer
		failed := a.login.use(ctx, func(token string) bool {
			header.Set("Authorization", "bearer "+token)
			r, err := l.post(ctx, "/3/device/"+to.Value, header, body)
			if err != nil {
				answer = unanswered(err)
				if pause, ok := errors.AsType[*pauseError](err); ok {
					answer.After = pause.left
				}
				return true
			}
			answer = apnsAnswer(r)
			return answer.Code != "ExpiredProviderToken"
		})
		if failed != nil {
			return *failed
		}
		return answer
	})
}

func (a *apns) isSandbox(to Token) bool {
	if environment := to.Fields["environment"]; environment != "" {
		return environment == "development"
	}
	return a.Sandbox
}

func (a *apns) sign(key *ecdsa.PrivateKey) (string, time.Duration, *Answer) {
	t := jwt.NewWithClaims(jwt.SigningMethodES256, jwt.MapClaims{"iss": a.TeamID, "iat": a.options.Wall().Unix()})
	t.Header["kid"] = a.KeyID
	text, err := t.SignedString(key)
	if err != nil {
		return "", 0, &Answer{Outcome: Credentials, Detail: "the key cannot sign"}
	}
	return text, apnsLogin, nil
}

// request is what Apple gets, or why it gets nothing. An app's own words are those of the
// payload, and the headers apns-push-type, apns-priority, apns-topic and apns-collapse-id.
func (a *apns) request(n *Notice, to Token) (http.Header, []byte, *Answer) {
	words := map[string]string{"apns-push-type": "alert", "apns-priority": "10", "apns-topic": a.Topic, "apns-collapse-id": apnsCollapse(n.ID)}
	if n.Silent {
		words["apns-push-type"], words["apns-priority"] = apnsSilent(n), "5"
	}
	if topic := to.Fields["topic"]; topic != "" {
		words["apns-topic"] = topic
	}
	longest := apnsLongest
	if to.Fields[FieldVoIP] != "" {
		words["apns-push-type"], words["apns-topic"], longest = "voip", words["apns-topic"]+".voip", apnsLongestVoIP
	}
	own := maps.Clone(n.Own)
	header := http.Header{}
	for name, value := range words {
		if other, ok := own[name]; ok {
			value = asText(other)
			delete(own, name)
		}
		if !printable(value) {
			return nil, nil, &Answer{Outcome: Wrong, Detail: name + " contains characters that are not allowed in a header"}
		}
		if value != "" {
			header.Set(name, value)
		}
	}
	now := a.options.Wall()
	header.Set("apns-expiration", strconv.FormatInt(now.Unix()+n.left(now, longest), 10))
	if n.ID != "" && len(n.Withdraws) == 0 {
		header.Set("apns-id", apnsID(n.ID, to.Value))
	}
	most := apnsMaxBytes
	if header.Get("apns-push-type") == "voip" {
		most = apnsMaxVoIP
	}
	body, err := encode(apnsPayload(n, own))
	if err != nil {
		return nil, nil, &Answer{Outcome: Wrong, Detail: "the app's own words are no JSON"}
	}
	if len(body) > most {
		return nil, nil, &Answer{Outcome: Size, Detail: fmt.Sprintf("%d bytes, and Apple takes %d", len(body), most)}
	}
	return header, body, nil
}

func apnsPayload(n *Notice, own map[string]json.RawMessage) map[string]any {
	payload := map[string]any{}
	for key, value := range n.Data {
		payload[key] = value
	}
	n.withdrawIn(payload)
	aps := apnsWords(n)
	if !n.Silent {
		alert := map[string]any{}
		setTexts(alert, map[string]string{"title": n.Title, "body": n.Text})
		aps["alert"] = alert
	}
	payload["aps"] = aps
	overlay(payload, own)
	return payload
}

// apnsSilent is the type of a silent notice. One that sets the number at the icon back is an alert to Apple.
func apnsSilent(n *Notice) string {
	if len(n.Withdraws) > 0 && n.Badge != nil {
		return "alert"
	}
	return "background"
}

// apnsWords are what Apple's own part of the payload has beside title and text.
func apnsWords(n *Notice) map[string]any {
	if n.Silent && apnsSilent(n) == "alert" {
		return map[string]any{"content-available": 1, "badge": *n.Badge}
	}
	if n.Silent {
		return map[string]any{"content-available": 1}
	}
	aps := map[string]any{}
	setTexts(aps, map[string]string{"sound": n.Sound, "thread-id": n.Group})
	if n.Badge != nil {
		aps["badge"] = *n.Badge
	}
	return aps
}

// apnsCollapse makes an id that fits into the header: what has the same one shows once.
func apnsCollapse(id string) string {
	if len(id) <= apnsMaxCollapse && printable(id) {
		return id
	}
	sum := sha256.Sum256([]byte(id))
	return base64.RawURLEncoding.EncodeToString(sum[:])
}

func printable(text string) bool {
	return strings.IndexFunc(text, func(r rune) bool { return r <= ' ' || r > '~' }) < 0
}

// apnsID makes a UUID that is the same whenever a notice is sent again to a device.
func apnsID(notice, device string) string {
	sum := sha256.Sum256([]byte(notice + "\x00" + device))
	sum[6], sum[8] = sum[6]&0x0f|0x80, sum[8]&0x3f|0x80 // version 8: made of what one likes
	return fmt.Sprintf("%x-%x-%x-%x-%x", sum[:4], sum[4:6], sum[6:8], sum[8:10], sum[10:16])
}

func apnsAnswer(r *reply) Answer {
	if r.status == http.StatusOK {
		return Answer{Outcome: Sent}
	}
	var refusal struct {
		Reason string `json:"reason"`
		Since  int64  `json:"timestamp"` // in milliseconds
	}
	_ = json.Unmarshal(r.body, &refusal) // the status counts then
	a := Answer{Outcome: r.outcome(), Code: detail(refusal.Reason), After: r.after}
	switch refusal.Reason {
	case "Unregistered", "ExpiredToken":
		a.Outcome = Dead
		if refusal.Since > 0 {
			a.Died = time.UnixMilli(refusal.Since)
		}
	case "BadDeviceToken", "DeviceTokenNotForTopic":
		a.Outcome, a.Doubtful = Dead, true
	case "TopicDisallowed":
		a.Outcome = Credentials
	case "ExpiredProviderToken":
		a.Detail = "the clock of this machine may be wrong"
	case "TooManyRequests":
		a.PerToken = true
	case "IdleTimeout":
		a.Outcome = Wait
	case "InternalServerError", "ServiceUnavailable":
		a.After = max(a.After, apnsTrouble)
	}
	return a
}
