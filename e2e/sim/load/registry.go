package load

import (
	"math/rand/v2"
	"slices"
	"sync"

	"github.com/quorate/quorate/client"
	"github.com/quorate/quorate/wire"
)

// conversation is a conversation that clients may use.
type conversation struct {
	id   wire.ConversationID
	kind client.Kind
}

// ackedMessage identifies an acknowledged message.
type ackedMessage struct {
	in   wire.ConversationID
	id   wire.MessageID
	seq  wire.Seq
	from wire.UserID
}

// maxRemembered is the number of recent messages per conversation that are kept as targets for edits and recalls.
const maxRemembered = 24

// registry lists the known conversations and their recent messages. Clients share it directly, without going through
// the cluster.
type registry struct {
	mu struct {
		sync.Mutex
		conversations []conversation
		messages      map[wire.ConversationID][]ackedMessage
	}
}

func newRegistry() *registry {
	b := &registry{}
	b.mu.messages = map[wire.ConversationID][]ackedMessage{}
	return b
}

func (b *registry) add(c conversation) {
	b.mu.Lock()
	defer b.mu.Unlock()
	for _, old := range b.mu.conversations {
		if old.id == c.id {
			return
		}
	}
	b.mu.conversations = append(b.mu.conversations, c)
}

// all returns the conversations in the order in which they were added.
func (b *registry) all() []conversation {
	b.mu.Lock()
	defer b.mu.Unlock()
	return slices.Clip(b.mu.conversations)
}

// pick returns a random conversation. At least half of the time it returns the first one, called the hot conversation.
func (b *registry) pick(rng *rand.Rand) conversation {
	all := b.all()
	if rng.IntN(2) == 0 {
		return all[0]
	}
	return all[rng.IntN(len(all))]
}

func (b *registry) addMessage(s ackedMessage) {
	b.mu.Lock()
	defer b.mu.Unlock()
	list := append(b.mu.messages[s.in], s)
	if len(list) > maxRemembered {
		list = list[1:]
	}
	b.mu.messages[s.in] = list
}

// message returns a random recent message that was sent by the given user, or by anyone if by is empty.
func (b *registry) message(rng *rand.Rand, in wire.ConversationID, by wire.UserID) (ackedMessage, bool) {
	b.mu.Lock()
	defer b.mu.Unlock()
	var some []ackedMessage
	for _, s := range b.mu.messages[in] {
		if by == "" || s.from == by {
			some = append(some, s)
		}
	}
	if len(some) == 0 {
		return ackedMessage{}, false
	}
	return some[rng.IntN(len(some))], true
}
