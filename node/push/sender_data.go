package push

import (
	"cmp"
	"context"
	"encoding/json"
	"maps"
	"slices"
	"strings"

	"github.com/quorate/quorate/node/push/service"
	"github.com/quorate/quorate/wire"
)

// keyPayload is where LeanCloud's SDK for FCM looks for the app's keys.
const keyPayload = "payload"

// senderData restricts the push data of a user's message.
type senderData struct {
	verified bool     // see [Settings.VerifiedSender]
	template *content // with verified: the app's notification for the message; nil: it has none
}

// fromSender returns a message's own push data as far as its sender may set them.
func (a *App) fromSender(ctx context.Context, m subject, c *content) (_ *content, err error) {
	if m.From == "" {
		return c, nil
	}
	if c.sender = (&senderData{verified: a.settings.Load().VerifiedSender}); !c.sender.verified {
		return c, nil
	}
	if c.overrides.Title, err = a.verifiedName(ctx, m.From); err != nil {
		return nil, err
	}
	c.sender.template, err = a.render(ctx, m, Overrides{})
	if c.channel = ""; c.sender.template != nil {
		c.channel = c.sender.template.channel
	}
	return c, err
}

// verifiedName returns the name in a user's profile, else their id. A nickname would be their own choice
// even where the app writes the profiles.
func (a *App) verifiedName(ctx context.Context, user wire.UserID) (string, error) {
	name, err := a.host.ProfileName(ctx, a.id, user)
	return service.Shorten(cmp.Or(name, string(user)), maxNameBytes), err
}

// restrict returns the words for a kind of service, without those that are not the sender's to set.
func (s *senderData) restrict(kind string, words object) object {
	words = maps.Clone(words)
	maps.DeleteFunc(words, func(key string, _ json.RawMessage) bool {
		return isReserved(key) || s.verified && steersDevice(kind, key)
	})
	if inner, err := parse(words[keyPayload]); err == nil && slices.ContainsFunc(slices.Collect(maps.Keys(inner.words)), isReserved) {
		delete(words, keyPayload)
	}
	if pushType := words.text("apns-push-type"); pushType != "alert" && pushType != "background" {
		delete(words, "apns-push-type") // "voip" would be a call
	}
	if !s.verified {
		return words
	}
	if alert := (object{}); json.Unmarshal(words["alert"], &alert) == nil {
		words["alert"] = quote(alert.text("body")) // without titles and localized keys
	}
	if s.template != nil {
		for key, value := range s.template.of(kind) {
			if !isOurs(key) || key == keyChannel {
				words[key] = value
			}
		}
	}
	return words
}

// isReserved reports whether apps take a key as the cluster's word. Some decoders ignore the case of keys.
func isReserved(key string) bool {
	return strings.EqualFold(key, "call") || strings.EqualFold(key, "withdraw")
}

// steersDevice reports whether a key decides how a notification is presented, which other one it replaces, or what a tap opens.
func steersDevice(kind, key string) bool {
	return slices.Contains(makers[kind], key) || slices.Contains([]string{
		"aps", "category", "thread-id", "collapse-id", "interruption-level", "url-args", "target-content-id", keyChannel, keyPayload,
	}, key)
}
