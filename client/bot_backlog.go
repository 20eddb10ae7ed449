package client

import (
	"encoding/json"
	"maps"
	"slices"

	"github.com/quorate/quorate/wire"
)

const (
	// maxBotRuns is how many runs a bot keeps before it pauses its stream.
	maxBotRuns = 10_000
	// maxBotBytes bounds the waiting messages that a bot keeps in memory. It reads the others again.
	maxBotBytes = 4 << 20
)

// botRun is consecutive messages of a conversation that wait for a bot.
type botRun struct {
	Conversation wire.ConversationID `json:"conversation"`
	From         wire.Seq            `json:"from"`
	Upto         wire.Seq            `json:"upto"`
	Notify       bool                `json:"notify"`
}

// botPosition is what a bot saves, in the same JSON as the TypeScript client.
type botPosition struct {
	Cursor  string   `json:"cursor"`
	Waiting []botRun `json:"waiting"`
}

type botMessageKey struct {
	conversation wire.ConversationID
	seq          wire.Seq
}

// botBacklog is the messages before a stream's cursor that are not handled yet. Because it is saved with
// the cursor, a slow conversation holds back neither the stream nor the position.
type botBacklog struct {
	cursor string
	chats  map[wire.ConversationID][]botRun
	runs   int
	ready  []wire.ConversationID // the chats that no handler has, in the order of their turns

	cache map[botMessageKey]*Message
	bytes int
}

func newBotBacklog(position string) (*botBacklog, error) {
	b := &botBacklog{chats: map[wire.ConversationID][]botRun{}, cache: map[botMessageKey]*Message{}}
	if position == "" {
		return b, nil
	}
	var p botPosition
	err := json.Unmarshal([]byte(position), &p)
	if err != nil || p.Cursor == "" || slices.ContainsFunc(p.Waiting, func(r botRun) bool { return r.Conversation == "" || r.From == 0 || r.From > r.Upto }) {
		return nil, wire.Errorf(wire.CodeInvalid, opBot, "the position is malformed: pass the last saved one unchanged, or none to begin now")
	}
	b.cursor = p.Cursor
	for _, r := range p.Waiting {
		b.addRun(r)
	}
	return b, nil
}

func (b *botBacklog) position() (string, error) {
	p := botPosition{Cursor: b.cursor, Waiting: make([]botRun, 0, b.runs)}
	for _, id := range slices.Sorted(maps.Keys(b.chats)) {
		p.Waiting = append(p.Waiting, b.chats[id]...)
	}
	encoded, err := json.Marshal(p)
	return string(encoded), err
}

func botSize(m *Message) int { return 2*len(m.Body) + len(m.Custom) + messageOverhead }

func (b *botBacklog) add(m Message) {
	b.addRun(botRun{m.Conversation, m.Seq, m.Seq, m.Notify})
	if size := botSize(&m); b.bytes+size <= maxBotBytes {
		b.cache[botMessageKey{m.Conversation, m.Seq}], b.bytes = &m, b.bytes+size
	}
}

func (b *botBacklog) addRun(r botRun) {
	runs := b.chats[r.Conversation]
	if len(runs) == 0 {
		b.ready = append(b.ready, r.Conversation)
	} else if last := &runs[len(runs)-1]; last.Upto+1 == r.From && last.Notify == r.Notify {
		last.Upto = r.Upto
		return
	}
	b.chats[r.Conversation] = append(runs, r)
	b.runs++
}

// take returns the run that begins with the next chat's first message, and that message if it is in memory.
func (b *botBacklog) take() (botRun, *Message) {
	r := b.chats[b.ready[0]][0]
	b.ready = b.ready[1:]
	return r, b.cache[botMessageKey{r.Conversation, r.From}]
}

// finish removes the first message of a chat that was taken.
func (b *botBacklog) finish(id wire.ConversationID) {
	runs := b.chats[id]
	if key := (botMessageKey{id, runs[0].From}); b.cache[key] != nil {
		b.bytes -= botSize(b.cache[key])
		delete(b.cache, key)
	}
	if runs[0].From++; runs[0].From > runs[0].Upto {
		runs, b.runs = runs[1:], b.runs-1
	}
	if len(runs) == 0 {
		delete(b.chats, id)
	} else {
		b.chats[id], b.ready = runs, append(b.ready, id)
	}
}
