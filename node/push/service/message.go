package service

import (
	"bytes"
	"encoding/json"
	"reflect"
	"strings"
	"time"
)

// overlay writes an app's own words over a message, which is made of maps: inside objects
// that both have field by field, and elsewhere whole. A null takes a field away.
func overlay(message map[string]any, own map[string]json.RawMessage) {
	for name, value := range own {
		value = bytes.TrimSpace(value)
		if bytes.Equal(value, []byte("null")) {
			delete(message, name)
			continue
		}
		under, both := message[name].(map[string]any)
		inside := map[string]json.RawMessage{}
		if both && json.Unmarshal(value, &inside) == nil {
			overlay(under, inside)
			continue
		}
		message[name] = value
	}
}

// plainNotice is a notice for a receiver that has no format of its own: a service worker, or a server of the app.
type plainNotice struct {
	ID       string                     `json:"id,omitempty" help:"the same for each repetition, so that it shows only once"`
	Group    string                     `json:"group,omitempty" help:"what belongs together on the screen, such as a conversation"`
	Title    string                     `json:"title,omitempty" help:"the title"`
	Text     string                     `json:"text,omitempty" help:"the text"`
	Sound    string                     `json:"sound,omitempty" help:"the sound to play"`
	Channel  string                     `json:"channel,omitempty" help:"the notification channel on Android"`
	Withdraw []string                   `json:"withdraw,omitempty" help:"in push.withdraw: the ids of the notifications to remove"`
	Silent   bool                       `json:"silent,omitempty" help:"it is for the app alone, and shows nothing"`
	Badge    *int                       `json:"badge,omitempty" help:"the number on the app's icon"`
	More     bool                       `json:"more,omitempty" help:"without a badge: add one to the number on the app's icon"`
	Data     map[string]json.RawMessage `json:"data,omitempty" help:"the app's own keys"`
	Until    string                     `json:"until,omitempty" help:"the time after which it is not worth showing, as in RFC 3339"`
}

// words returns the fields of a [plainNotice] that are set, with the app's own words over them.
func words(n *Notice) map[string]any {
	plain := plainNotice{
		ID: n.ID, Group: n.Group, Title: n.Title, Text: n.Text, Sound: n.Sound, Channel: n.Channel,
		Silent: n.Silent, Badge: n.Badge, More: n.More && n.Badge == nil,
	}
	if len(n.Withdraws) > 0 {
		plain.Withdraw = n.Withdraws
	}
	if len(n.Data) > 0 {
		plain.Data = n.Data
	}
	if !n.Until.IsZero() {
		plain.Until = n.Until.UTC().Format(time.RFC3339Nano)
	}
	words := map[string]any{}
	for field, value := range reflect.ValueOf(plain).Fields() {
		if name, _, _ := strings.Cut(field.Tag.Get("json"), ","); !value.IsZero() {
			words[name] = value.Interface()
		}
	}
	overlay(words, n.Own)
	return words
}

// withdrawIn tells an app which notices to take from the screen, if any.
func (n *Notice) withdrawIn(keys map[string]any) {
	if len(n.Withdraws) > 0 {
		ids, _ := encode(n.Withdraws) // texts can be encoded
		keys["withdraw"] = json.RawMessage(ids)
	}
}

// setTexts writes those texts into an object that are not empty.
func setTexts(into map[string]any, values map[string]string) {
	for name, value := range values {
		if value != "" {
			into[name] = value
		}
	}
}

// asText returns a JSON value as services have it that take texts alone: a text as it is, and
// anything else as JSON.
func asText(value json.RawMessage) string {
	var text string
	if json.Unmarshal(value, &text) == nil {
		return text
	}
	return string(value)
}

// left returns how many seconds a notice is worth delivering, if a service keeps it that long.
func (n *Notice) left(now time.Time, longest time.Duration) int64 {
	if n.Until.IsZero() {
		return int64(longest / time.Second)
	}
	return int64(min(max(n.Until.Sub(now), 0), longest) / time.Second)
}

// each answers for one token after the other.
func each(tokens []Token, send func(Token) Answer) []Answer {
	answers := make([]Answer, len(tokens))
	for i, to := range tokens {
		answers[i] = send(to)
	}
	return answers
}
