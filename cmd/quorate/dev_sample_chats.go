package main

import "github.com/quorate/quorate/web"

// The ids of the sample users, who are characters of old novels, and of their chats.
const (
	sampleAlice     = "sample-alice"
	sampleHatter    = "sample-hatter"
	sampleWukong    = "sample-wukong"
	sampleAssistant = "sample-assistant"
	sampleGroup     = "sample-tea-party"
	sampleCommunity = "sample-wonderland"
	sampleRoom      = "sample-croquet"
	sampleAccount   = "sample-post"
)

// sampleIDPrefix is the prefix of the ClientID (the sender's own id for a message) of all generated messages.
const sampleIDPrefix = "sample-"

// sampleGreeting follows the mention with which a new user is welcomed to the sample group.
const sampleGreeting = "there you are! Say hello to everybody."

const sampleBrewing = `Use about **2 g of leaves** per cup:

| Tea | Water | Time |
|---|---|---|
| Green | 80 °C | 2 min |
| Oolong | 90 °C | 3 min |
| Black | 100 °C | 4 min |

Warm the pot first, and check it for *dormice*.`

// sampleMessage is one message of a sample chat.
type sampleMessage struct {
	from, text string
	quote      string // if set, this is a reply that quotes the previous message
	inThread   bool   // posted in the thread of the last top-level message
	streamed   bool   // sent as a Markdown stream
	pinned     bool
	files      []sampleFile
	options    []string       // if set, this is a poll and text is its question
	votes      map[string]int // the index of the option that each user votes for
	reactions  []sampleReaction
}

type sampleReaction struct{ from, emoji string }

func sampleUsers() []web.User {
	return []web.User{{ID: sampleAlice, Name: "Alice"}, {ID: sampleHatter, Name: "Mad Hatter"}, {ID: sampleWukong, Name: "孙悟空"}}
}

func sampleGroupChat() []sampleMessage {
	return []sampleMessage{
		{from: sampleHatter, text: "Tea is at six on Friday. We have green, oolong and black.", pinned: true},
		{from: sampleAlice, text: "Assistant, how long does each of those steep?"},
		{from: sampleAssistant, streamed: true, reactions: []sampleReaction{{sampleAlice, "🙏"}}, text: sampleBrewing},
		{from: sampleHatter, text: "Splendid! Who is bringing what?"},
		{from: sampleAlice, inThread: true, text: "Jam tarts, if the Queen can spare them."},
		{from: sampleWukong, inThread: true, text: "Peaches. Don't ask where I got them 🍑"},
		{from: sampleHatter, inThread: true, text: "Then I'll see to the bread and butter."},
		{from: sampleWukong, text: "我六点准时到，一个筋斗的事！", reactions: []sampleReaction{{sampleAlice, "👍"}, {sampleHatter, "👍"}}},
		{from: sampleHatter, quote: "我六点准时到", text: "See you at six, then!"},
		{
			from: sampleAlice, text: "The table is ready in the garden.",
			files:     []sampleFile{samplePhoto("cup.jpg", 60, 300, 240), samplePhoto("teapot.jpg", 240, 100, 420), samplePhoto("sun.jpg", 620, 20, 280)},
			reactions: []sampleReaction{{sampleHatter, "❤️"}, {sampleWukong, "❤️"}, {sampleHatter, "🎩"}},
		},
		{from: sampleHatter, files: []sampleFile{{"twinkle.wav", sampleTune}}},
		{
			from: sampleWukong, text: "Which tea shall we pour first?", options: []string{"Dragon Well 龙井", "Earl Grey"},
			votes: map[string]int{sampleWukong: 0, sampleAlice: 0, sampleHatter: 1},
		},
	}
}

// sampleChat is a conversation that all users share.
type sampleChat struct {
	id, name, emoji string
	preset          string // the policy preset; empty for an official account, where only the app posts
	listed          bool   // shown in the app's public directory of conversations
	script          []sampleMessage
	topics          []sampleChat // the sub-conversations of a community
}

func sampleChats() []sampleChat {
	return []sampleChat{
		{id: sampleAccount, name: "Wonderland Post", emoji: "📯", listed: true, script: []sampleMessage{
			{text: "The Queen's tarts have been found. The trial is off."},
			{text: "This is an official account: only the app's back end posts here."},
		}},
		{id: sampleRoom, name: "Croquet final", emoji: "🦩", preset: "PRESET_LIVE", listed: true, script: []sampleMessage{
			{from: sampleHatter, text: "We are live from the Queen's croquet ground!"},
			{from: sampleAlice, text: "My hedgehog has just walked off."},
			{from: sampleWukong, text: "加油！Send Alice a like ❤️"},
		}},
		{
			id: sampleCommunity, name: "Wonderland", emoji: "🍄", preset: "PRESET_COMMUNITY", listed: true,
			script: []sampleMessage{
				{from: sampleAlice, text: "This is a community. Choose one of its topics above.", reactions: []sampleReaction{{sampleWukong, "👍"}}},
				{from: sampleHatter, text: "Riddles is mine. Answers are optional.", reactions: []sampleReaction{{sampleAlice, "😂"}}},
				{from: sampleWukong, text: "And in Travel I am looking for company on the way west."},
				{from: sampleAlice, text: "Each topic has its own unread count, so follow only what you like."},
			},
			topics: []sampleChat{
				{name: "Riddles", script: []sampleMessage{
					{from: sampleHatter, text: "Why is a raven like a writing-desk?"},
					{from: sampleAlice, text: "I give up. What's the answer?"},
					{from: sampleHatter, text: "I haven't the slightest idea.", reactions: []sampleReaction{{sampleWukong, "😂"}}},
				}},
				{name: "Travel", script: []sampleMessage{{from: sampleWukong, text: "Heading west on Monday. There is room for one more on my cloud."}}},
			},
		},
		{id: sampleGroup, name: "Tea party", emoji: "🫖", preset: "PRESET_WORK", script: sampleGroupChat()},
	}
}

// sampleDirectChats returns the direct messages that the sample users send to each new user.
func sampleDirectChats(l sampleLanguage) [][]sampleMessage {
	return [][]sampleMessage{
		{{from: sampleAssistant, streamed: true, text: l.text(assistantHello) + l.text(assistantTopics)}},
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
