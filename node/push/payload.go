package push

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/quorate/quorate/node/push/announcement"
	"github.com/quorate/quorate/node/push/service"
)

// longest is how long a service may try to reach a device.
const longest = 7 * 24 * time.Hour

// object is a JSON object.
type object map[string]json.RawMessage

// content is what devices are to show, in the words of LeanMessage's push data.
type content struct {
	route

	words     object
	overrides Overrides // of the sender; they win over the words
	channel   string    // of notifications on Android; empty: that of the credentials

	sender *senderData // nil: the words are the app's
}

// route is what push data say about how Apple's devices are reached.
type route struct {
	sandbox bool   // only devices with builds that come from Xcode
	team    string // of Apple's developers; empty: that of the device
	topic   string // the bundle id of devices that say none; empty: that of the credentials
}

// The keys that have a meaning in push data beside those that a device shows.
const (
	keyProfile = "_profile"
	keyTeam    = "_apns_team_id"
	keyChannel = "_notificationChannel"
)

// parts are the keys of what is for some kinds alone, in the order in which they count.
//
//nolint:gochecknoglobals // a table
var parts = map[string][]string{
	"apns":    {"ios"},
	"fcm":     {"fcm", "android"},
	"harmony": {"harmony", "hms", "android"},
	"honor":   {"honor", "android"},
	"huawei":  {"hms", "android"},
	"meizu":   {"mz", "android"},
	"oppo":    {"oppo", "android"},
	"vivo":    {"vivo", "android"},
	"xiaomi":  {"mi", "android"},
	"webpush": {"web"},
}

// errContent is why something is no push data.
var errContent = errors.New("push data are a text, or a JSON object")

// parse reads push data: a JSON object, or a text that is shown as it is.
func parse(data []byte) (*content, error) {
	data = bytes.TrimSpace(data)
	c := &content{words: object{}}
	var text string
	switch {
	case len(data) == 0:
		return nil, errContent
	case data[0] == '{':
		if json.Unmarshal(data, &c.words) != nil || len(c.words) == 0 {
			return nil, errContent
		}
	case json.Unmarshal(data, &text) == nil:
		if strings.HasPrefix(strings.TrimSpace(text), "{") {
			return parse([]byte(text)) // a client has encoded it twice
		}
		if text == "" {
			return nil, errContent
		}
		c.words["alert"] = data
	default:
		alert, err := json.Marshal(string(data))
		if err != nil {
			return nil, errContent
		}
		c.words["alert"] = alert
	}
	c.sandbox, c.team, c.channel = c.words.text(keyProfile) == "dev", c.words.text(keyTeam), c.words.text(keyChannel)
	return c, nil
}

func (o object) text(key string) string {
	var text string
	_ = json.Unmarshal(o[key], &text) // else it is none
	return text
}

func (o object) isTrue(key string) bool {
	value := string(o[key])
	return value == "true" || value == "1"
}

// of returns what a kind of service is to send.
func (c *content) of(kind string) object {
	for _, part := range parts[kind] {
		var own object
		if json.Unmarshal(c.words[part], &own) == nil && own != nil {
			return own
		}
	}
	return c.words
}

func (o object) isSilent() bool {
	return o.isTrue("silent") || o["alert"] == nil && o.isTrue("content-available")
}

// obey takes what an announcement says beside its push data.
func (c *content) obey(o *announcement.Order) {
	c.sandbox, c.team, c.topic, c.channel = c.sandbox || o.Sandbox, cmp.Or(o.Team, c.team), o.Topic, cmp.Or(o.Channel, c.channel)
}

// steer returns a device as it is reached with this content. What it says of itself comes first.
func (c *route) steer(d *device) *device {
	own := d.token.Fields
	differs := c.sandbox && own["environment"] == "" || c.topic != "" && own["topic"] == "" || c.team != "" && c.team != d.team
	if d.kind != "apns" || !differs {
		return d
	}
	other := *d
	other.token.Fields = map[string]string{"topic": c.topic}
	if c.sandbox {
		other.token.Fields["environment"] = development
	}
	maps.Copy(other.token.Fields, own)
	other.steered = true
	return &other
}

// notice returns what a kind of service is to send. The number at the app's icon is the caller's if
// it is counted.
func (c *content) notice(kind string) *service.Notice {
	words := c.of(kind)
	if c.sender != nil {
		words = c.sender.restrict(kind, words)
	}
	n := &service.Notice{Title: words.text("title"), Text: words.text("alert"), Sound: words.text("sound"), Data: object{}}
	var alert object
	if json.Unmarshal(words["alert"], &alert) == nil && alert != nil {
		n.Title, n.Text = alert.text("title"), alert.text("body")
	}
	n.Silent, n.Channel = words.isSilent(), cmp.Or(words.text(keyChannel), c.channel)
	n.More = words.text(columnBadge) == increment
	var badge int
	if json.Unmarshal(words[columnBadge], &badge) == nil && words[columnBadge] != nil {
		n.Badge = &badge
	}
	for key, value := range words {
		if !isOurs(key) {
			n.Data[key] = value
		}
	}
	c.overrides.apply(n)
	switch {
	case kind == "apns":
		n.Own = appleWords(words, alert, n.Data)
		c.overrides.applyToApple(n.Own)
	case kind == "fcm" && n.Data[keyPayload] == nil:
		n.Data[keyPayload], _ = json.Marshal(n.Data) // never fails
	default:
		if n.Own = makerWords(kind, n.Data); c.overrides.Sound != "" {
			delete(n.Own, "extra.sound_uri")
		}
	}
	return n
}

// isOurs tells whether a key says how to show a notice, and for whom.
func isOurs(key string) bool {
	for _, all := range parts {
		if slices.Contains(all, key) {
			return true
		}
	}
	return slices.Contains([]string{"alert", "title", "sound", columnBadge, "silent", "content-available", keyProfile, keyTeam, keyChannel}, key)
}

// makers are the keys of push data that go to a maker's service, and not to the app.
//
//nolint:gochecknoglobals // a table
var makers = map[string][]string{
	"huawei": {"target_user_type"},
	"honor":  {"targetUserType"},
	"oppo":   {"click_action_type", "click_action_activity", "click_action_url", "action_parameters"},
	"vivo":   {"pushMode", "skipType", "skipContent"},
	"xiaomi": {"notify_type", "extra.notify_effect", "extra.intent_uri", "extra.web_uri", "extra.sound_uri", "extra.notify_foreground"},
	"meizu":  {"clickTypeInfo", "advanceInfo"},
}

// makerWords takes them out of the app's own keys.
func makerWords(kind string, own object) object {
	all := object{}
	for _, key := range makers[kind] {
		if value, ok := own[key]; ok {
			all[key] = value
			delete(own, key)
		}
	}
	return all
}

// appleWords takes what Apple has words for out of the app's own keys.
func appleWords(words, alert, own object) object {
	aps, all := object{}, object{}
	if native := (object{}); json.Unmarshal(own["aps"], &native) == nil && native != nil {
		aps = native
	}
	delete(own, "aps")
	for _, key := range []string{"category", "thread-id", "mutable-content", "interruption-level", "relevance-score", "url-args", "target-content-id"} {
		if value, ok := own[key]; ok {
			aps[key] = value
			delete(own, key)
		}
	}
	if len(alert) > 0 {
		aps["alert"] = words["alert"]
	}
	if len(words["sound"]) > 0 && words["sound"][0] == '{' {
		aps["sound"] = words["sound"]
	}
	if words.isTrue("content-available") {
		aps["content-available"] = json.RawMessage("1")
	}
	for key, header := range map[string]string{"collapse-id": "apns-collapse-id", "apns-priority": "apns-priority", "apns-push-type": "apns-push-type"} {
		if value, ok := own[key]; ok {
			all[header] = value
			delete(own, key)
		}
	}
	if len(aps) > 0 {
		all["aps"], _ = json.Marshal(aps) // never fails
	}
	return all
}

// content is what is shown of a message; nil: nothing. What no device could show counts as if it
// were not there, and so does what a sender has written against the word lists.
func (a *App) content(ctx context.Context, m subject, ofHook []byte) (*content, error) {
	if c, err := parse(ofHook); err == nil {
		return c, nil
	}
	c, err := parse(m.Push)
	if err != nil {
		return a.render(ctx, m, Overrides{})
	}
	o, overrides := overridesIn(c)
	words, _ := json.Marshal(c.words) // they were JSON
	if overrides {
		words, _ = json.Marshal([]string{o.Title, o.Description})
	}
	switch allowed, err := a.host.Allows(ctx, a.id, words); {
	case err != nil:
		return nil, err
	case !allowed:
		o.Title, o.Description = "", ""
	case !overrides:
		return a.fromSender(ctx, m, c)
	}
	if o.Title+o.Description != "" && m.From != "" && a.settings.Load().VerifiedSender {
		if o.Title, err = a.verifiedName(ctx, m.From); err != nil {
			return nil, err
		}
	}
	return a.render(ctx, m, o)
}
