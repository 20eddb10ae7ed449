//go:build e2e

package e2e

import (
	"bytes"
	"context"
	"fmt"
	"math/rand/v2"
	"slices"
	"sync"
	"testing"
	"time"

	"github.com/quorate/quorate/client"
)

// The load is 200 sends a second, whatever the responses do, to random ones of so many old conversations.
const shardLoadEvery, shardLoadChats = 5 * time.Millisecond, 4000

// shardLoad sends to conversations whose messages stay.
type shardLoad struct {
	t     *testing.T
	users *shardUsers
	chats []*filledChat
	stop  func()

	mu    sync.Mutex
	took  []time.Duration // since the last take, from when each send was due
	acked map[*filledChat]map[int]string
}

func (u *shardUsers) load(t *testing.T) *shardLoad {
	l := &shardLoad{t: t, users: u, acked: map[*filledChat]map[int]string{}}
	rng := rand.New(rand.NewPCG(3, 4))
	for _, i := range rng.Perm(len(u.data.chats)) {
		if c := &u.data.chats[i]; !c.expires && c.writer != searcher && len(l.chats) < shardLoadChats {
			l.chats, l.acked[c] = append(l.chats, c), map[int]string{}
		}
	}
	ctx, cancel := context.WithCancel(t.Context())
	var sends sync.WaitGroup
	sends.Go(func() {
		for i, began := 0, time.Now(); ctx.Err() == nil; i++ {
			c, due := l.chats[rng.IntN(len(l.chats))], began.Add(time.Duration(i)*shardLoadEvery)
			time.Sleep(time.Until(due))
			sends.Go(func() { l.send(c, fmt.Sprint("message ", i), due) })
		}
	})
	l.stop = sync.OnceFunc(func() {
		cancel()
		sends.Wait()
	})
	return l
}

func (l *shardLoad) send(c *filledChat, text string, due time.Time) {
	ctx, cancel := context.WithTimeout(l.t.Context(), time.Minute)
	defer cancel()
	sent, err := l.users.conversation(c).Send(ctx, client.Draft{Body: []byte(text)})
	if err != nil {
		l.t.Errorf("send %q: %v", text, err)
		return
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	l.took, l.acked[c][int(sent.Seq)] = append(l.took, time.Since(due)), text
}

// take returns the latencies since the last call.
func (l *shardLoad) take() (took []time.Duration) {
	l.mu.Lock()
	defer l.mu.Unlock()
	took, l.took = l.took, nil
	return took
}

// check ends the load. Its conversations must have exactly their old messages and the acknowledged ones.
// It returns how many it has compared, and how many conversations differ.
func (l *shardLoad) check() (messages int, wrong int) {
	l.stop()
	atOnce(len(l.chats), 16, func(i int) {
		c := l.chats[i]
		got := sure(l.users.conversation(c).History(l.t.Context(), client.Range{OldestFirst: true, Limit: 1000, Strong: true})).Messages
		var want [][]byte
		for n := 1; n <= c.texts+c.blobs; n++ {
			want = append(want, l.users.data.message(c, n).Body)
		}
		for range l.acked[c] {
			want = append(want, []byte(l.acked[c][len(want)+1]))
		}
		l.mu.Lock()
		defer l.mu.Unlock()
		if messages += len(want); !slices.EqualFunc(got, want, func(m client.Message, body []byte) bool { return bytes.Equal(m.Body, body) }) {
			wrong++
			l.t.Errorf("%s has %d messages, and they are not the %d that were sent", c.id, len(got), len(want))
		}
	})
	return messages, wrong
}
