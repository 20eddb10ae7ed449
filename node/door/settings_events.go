package door

import (
	"time"

	"github.com/quorate/quorate/node/events"
)

const eventsPrefix = "events."

// events lists the settings about the app's server that is told what happens.
func (s *Settings) events() []setting {
	before := &s.Events.Before
	patience := duration("", &before.Patience, bounds{"3s", 100 * time.Millisecond, 8 * time.Second}, "Timeout for the server in events.before.")
	patience.Name = eventsPrefix + "before.timeout"
	return []setting{
		webhook(eventsPrefix+"before", &before.URL, "URL of the before-hook, which is called before a message or conversation is stored or changed. Its requests are signed with events.secret."),
		patience,
		choice(eventsPrefix+"before.down", &before.Down, []string{HookDownPass, HookDownRefuse}, "What happens to a request when the server in events.before gives no valid response in time."),
		webhook(eventsPrefix+"webhook", &s.Events.URL, "URL of the webhook that receives the events of conversations."),
		checked(Setting{
			Name: eventsPrefix + "secret", Default: "none", Values: "whsec_ and the base64 of 24 to 64 random bytes",
			Help: "The secret that signs events, as specified by Standard Webhooks. It is never shown.",
		}, &s.Events.Secret, events.CheckSecret),
		checked(Setting{
			Name: eventsPrefix + "types", Default: "all", Values: "event types, separated by spaces",
			Help: "The event types that are delivered to events.webhook. The word all stands for the events of conversations, and people for the events about people, which are off by default.",
		}, &s.Events.Types, events.CheckTypes),
	}
}
