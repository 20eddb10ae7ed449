package main

import (
	"slices"
	"strings"
	"testing"

	"github.com/quorate/quorate/client"
	"github.com/quorate/quorate/wire"
)

func TestTurnsAlternateFromTheUser(t *testing.T) {
	var messages []client.Message
	for _, said := range []string{"bot:cut off", "ann:", "bot:so is this", "ann:a", "ben:b", "bot:c", "ann:", "bot:d", "ann:e", "bot:", "ann:f"} {
		from, text, _ := strings.Cut(said, ":")
		messages = append(messages, client.Message{From: wire.UserID(from), ContentType: "text/plain", Body: []byte(text)})
	}
	slices.Reverse(messages)
	want := []turn{{"user", "a\n\nb"}, {"assistant", "c\n\nd"}, {"user", "e\n\nf"}}
	if got := (bot{user: "bot"}).turns(messages); !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}
