package main

import (
	_ "embed" // the picture

	"github.com/quorate/quorate/web"
)

// The ids of the sample users, who are characters of old novels, and of their group.
const (
	sampleAlice     = "sample-alice"
	sampleHatter    = "sample-hatter"
	sampleWukong    = "sample-wukong"
	sampleAssistant = "sample-assistant"
	sampleGroup     = "sample-tea-party"
)

//go:embed dev_sample.jpg
var samplePicture []byte

// sampleMessage is one message of a sample chat.
type sampleMessage struct {
	from, text string
	quote      string // of the previous message, which this one answers
	inThread   bool   // of the previous message that is in none
	streamed   bool   // as Markdown
	picture    []byte // a JPEG
	reactions  []sampleReaction
}

type sampleReaction struct{ from, emoji string }

func sampleUsers() []web.User {
	return []web.User{{ID: sampleAlice, Name: "Alice"}, {ID: sampleHatter, Name: "Mad Hatter"}, {ID: sampleWukong, Name: "孙悟空"}}
}

func sampleGroupChat() []sampleMessage {
	return []sampleMessage{
		{from: sampleHatter, text: "Tea is at six on Friday. We have green, oolong and black."},
		{from: sampleAlice, text: "Assistant, how long does each of those steep?"},
		{from: sampleAssistant, streamed: true, reactions: []sampleReaction{{sampleAlice, "🙏"}}, text: `Use about **2 g of leaves** per cup:

| Tea | Water | Time |
|---|---|---|
| Green | 80 °C | 2 min |
| Oolong | 90 °C | 3 min |
| Black | 100 °C | 4 min |

Warm the pot first, and check it for *dormice*.`},
		{
			from: sampleAlice, text: "The table is ready in the garden.", picture: samplePicture,
			reactions: []sampleReaction{{sampleHatter, "❤️"}, {sampleWukong, "❤️"}, {sampleHatter, "🎩"}},
		},
		{from: sampleHatter, text: "Splendid! Who is bringing what?"},
		{from: sampleAlice, inThread: true, text: "Jam tarts, if the Queen can spare them."},
		{from: sampleWukong, inThread: true, text: "Peaches. Don't ask where I got them 🍑"},
		{from: sampleHatter, inThread: true, text: "Then I'll see to the bread and butter."},
		{from: sampleWukong, text: "我六点准时到，一个筋斗的事！", reactions: []sampleReaction{{sampleAlice, "👍"}, {sampleHatter, "👍"}}},
		{from: sampleAlice, quote: "我六点准时到", text: "See you at six, then!"},
	}
}

// sampleDirectChats returns what sample users write to each new user.
func sampleDirectChats() [][]sampleMessage {
	return [][]sampleMessage{
		{{from: sampleAssistant, streamed: true, text: "These chats are **samples**, so nobody in them will answer. Things to try:\n\n" +
			"1. Sign in under another name in a second tab, and chat with yourself.\n" +
			"2. Send a photo, react to it, or reply in a thread.\n" +
			"3. Kill a node, and keep chatting. This shows which nodes are up:\n\n" +
			"```sh\nquorate cluster status\n```\n\nTo build your own app, start with `docs/tutorial.md`."}},
		{
			{from: sampleWukong, text: "你好！周五的茶会你来吗？"},
			{from: sampleWukong, text: "我从花果山带了些新茶，给你留一罐 🍵"},
		},
		{
			{from: sampleAlice, text: "Welcome! You are in our tea party group now."},
			{from: sampleAlice, text: "If the Hatter asks you a riddle, just say you give up."},
		},
	}
}
