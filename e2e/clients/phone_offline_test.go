//go:build e2e

package clients

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/quorate/quorate/client"
	"github.com/quorate/quorate/wire/pb"
)

// connectingKeepsViews stores several pages of both views, and starts again with one page.
func connectingKeepsViews(t *testing.T, p *phone) {
	const chats, pageSize = 12, 5
	p.newChats(t, chats-1)
	edited, recalled := p.say(t, "to edit", ""), p.say(t, "to recall", "")
	fill(t, p.talk, numbered("old", 40))
	p.start(t, pageSize)
	p.loadAll(t, chats)
	p.awaitFresh(t)
	showsAllOffline := func() {
		p.restartOffline(t, pageSize)
		p.shows(t, p.storedTexts(t)...)
		eventually(t, chats, func() int { return len(p.do(t, command{Op: "rows"}).Texts) })
	}
	showsAllOffline()

	must(t, p.talk.Edit(t.Context(), edited, client.Text("edited")))
	must(t, p.talk.Recall(t.Context(), recalled))
	fill(t, p.talk, numbered("missed", 3*pageSize))
	p.network.restore()
	eventually(t, false, func() bool {
		view, list := p.do(t, command{Op: "timeline"}), p.do(t, command{Op: "rows"})
		equal(t, true, slices.ContainsFunc(view.Messages, func(m message) bool { return m.ID == edited }))
		equal(t, chats, len(list.Texts))
		return view.Stale || list.Stale
	})
	p.awaitFresh(t)
	showsAllOffline()
}

// previewIsStored has messages arrive while only the list is open. It never reconnects, which would also refresh the store.
func previewIsStored(t *testing.T, p *phone) {
	p.say(t, "which gate?", "")
	p.start(t, 10)
	p.awaitFresh(t)
	p.do(t, command{Op: "closeTimeline"})
	settled(t, writeDelay, p.network.downloaded.Load) // closing may refresh the store too
	p.say(t, "let me look", "")
	p.say(t, "gate 14", "")
	eventually(t, []string{string(p.talk.ID()) + "|3|false|false||gate 14"}, func() []string { return p.do(t, command{Op: "rows"}).Texts })
	eventually(t, true, func() bool { return p.store.has("let me look") })
	eventually(t, []string{"which gate?", "let me look", "gate 14"}, func() []string {
		p.network.delay(allFrames)
		defer p.network.restore()
		p.do(t, command{Op: "open", Size: 10})
		defer p.do(t, command{Op: "closeTimeline"})
		eventually(t, true, func() bool { return len(p.screen(t)) > 0 })
		return p.screen(t)
	})
}

// sentMessageStays delays the log entry of one message, and the acknowledgement of another.
func sentMessageStays(t *testing.T, p *phone) {
	p.start(t, 10)
	p.awaitFresh(t)
	var texts []string
	var queued time.Time
	showsOnce := func() {
		const handOverTimeout = 10 * time.Second // then an outbox may stop waiting for the timeline
		if shown := p.screen(t); len(shown) != len(texts)-1 || time.Since(queued) < handOverTimeout {
			equal(t, texts, shown)
		}
	}
	queue := func(text string, delayed func(*pb.ServerFrame) bool) {
		texts, queued = append(texts, text), time.Now()
		p.network.delay(delayed)
		p.do(t, command{Op: "queue", Texts: []string{text}})
	}
	reachesTimeline := func() {
		eventually(t, texts, func() []string {
			showsOnce()
			return textsOf(p.do(t, command{Op: "timeline"}).Messages)
		})
		equal(t, texts, p.screen(t))
	}
	queue("acknowledged first", eventFrames)
	eventually(t, texts, func() []string { return p.storedTexts(t) })
	settled(t, writeDelay, p.network.downloaded.Load) // the outbox has had time to act on the acknowledgement
	showsOnce()
	p.network.restore()
	reachesTimeline()

	queue("pushed first", responseFrames)
	reachesTimeline()
	p.network.restore()
	p.flush(t)
	equal(t, texts, p.screen(t))
}

// offlineActions does one of each kind, and some that depend on their order. Meanwhile another device recalls an edited message.
func offlineActions(t *testing.T, p *phone) {
	p.start(t, 10)
	var own []message
	for _, text := range []string{"doomed", "typo", "regretted"} {
		own = append(own, p.do(t, command{Op: "send", Texts: []string{text}}).Messages...)
	}
	spam, joke := p.say(t, "spam", ""), p.say(t, "joke", "")
	p.awaitFresh(t)
	eventually(t, []string{string(p.talk.ID()) + "|2|false|false||joke"}, func() []string { return p.do(t, command{Op: "rows"}).Texts })
	p.network.cut()
	for _, c := range []command{
		{Op: "queueEdit", Message: own[0].ID, Text: "refused"},
		{Op: "queueEdit", Message: own[1].ID, Text: "another typo"},
		{Op: "queueEdit", Message: own[1].ID, Text: "fixed"},
		{Op: "queueRecall", Message: own[2].ID},
		{Op: "queueHide", Message: spam},
		{Op: "queueReact", Message: joke, Text: "👎", On: true},
		{Op: "queueReact", Message: joke, Text: "👎"},
		{Op: "queueReact", Message: joke, Text: "👍", On: true},
		{Op: "queueRead", Size: 5},
		{Op: "queuePin", On: true},
		{Op: "queueMute", On: true},
		{Op: "queueDraft", Text: "ha"},
		{Op: "queueDraft", Text: "haha"},
	} {
		p.do(t, c)
	}
	want := []string{"refused false []", "fixed false []", " true []", "joke false [👍 1 true]", string(p.talk.ID()) + "|0|true|true|haha|joke"}
	shown := func() []string {
		return append(summaries(p.do(t, command{Op: "timeline"}).Messages), p.do(t, command{Op: "rows"}).Texts...)
	}
	eventually(t, want, shown)
	p.restartOffline(t, 10)
	eventually(t, want, shown)
	equal(t, nil, p.do(t, command{Op: "problems"}).Texts)

	must(t, p.self.Conversation(p.talk.ID()).Recall(t.Context(), own[0].ID))
	want[0] = " true []"
	p.network.restore()
	eventually(t, want, func() []string { return append(summaries(p.freshMessages(t, p.talk.ID())), p.freshRows(t)...) })
	p.awaitFresh(t)
	eventually(t, 1, func() int { return len(p.do(t, command{Op: "problems"}).Texts) })

	p.do(t, command{Op: "queueRecall", Message: joke}) // it is the peer's, so only undoing it brings it back
	eventually(t, 2, func() int { return len(p.do(t, command{Op: "problems"}).Texts) })
	eventually(t, want, shown)
}

// offlineEdits edits each message three times, each time from what the screen shows. Another device edits the first.
func offlineEdits(t *testing.T, p *phone) {
	p.start(t, 10)
	texts := []string{"contested", "uncontested", "recalled"}
	for _, text := range texts {
		p.do(t, command{Op: "send", Texts: []string{text}})
	}
	p.awaitFresh(t)
	own := p.freshMessages(t, p.talk.ID())
	p.network.cut()
	for i, m := range own {
		for range 3 {
			texts[i] += "!"
			p.do(t, command{Op: "queueEdit", Message: m.ID, Text: texts[i], On: true})
			p.shows(t, texts...)
		}
	}
	p.do(t, command{Op: "queueRecall", Message: own[2].ID}) // an edit that it overtook would be refused
	p.restartOffline(t, 10)
	must(t, p.self.Conversation(p.talk.ID()).Edit(t.Context(), own[0].ID, client.Text("from the laptop")))
	p.network.restore()
	p.do(t, command{Op: "flush"})
	equal(t, []string{"from the laptop", "uncontested!!!", ""}, textsOf(p.freshMessages(t, p.talk.ID())))
	p.awaitFresh(t)
	eventually(t, 3, func() int { return len(p.do(t, command{Op: "problems"}).Texts) })
}

// summaries returns what actions change in messages.
func summaries(messages []message) (all []string) {
	for _, m := range messages {
		all = append(all, fmt.Sprintf("%s %t %v", m.Body, m.Recalled, m.Reactions))
	}
	return all
}
