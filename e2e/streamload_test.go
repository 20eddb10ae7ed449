//go:build e2e

package e2e

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/client"
	"github.com/quorate/quorate/wire"
)

const (
	loadStreams  = 500
	loadBots     = 6 // connections that the writers share; each reader has its own
	pieceEvery   = 50 * time.Millisecond
	pieceBytes   = 12
	steadyPieces = 400 // of a stream, before the kill
	loadPieces   = 700
)

// loadedStream is one stream, and what its reader has seen.
type loadedStream struct {
	text   string
	writer *client.Stream
	first  time.Time       // when the first piece is due
	delays []time.Duration // of each piece, from when it was due until the reader's timeline had it
}

func (s *loadedStream) due(piece int) time.Time {
	return s.first.Add(time.Duration(piece) * pieceEvery)
}

// write makes one request for each piece. After the kill, it sends overdue pieces together, as a bot would.
func (s *loadedStream) write(ctx context.Context) error {
	for i := 0; i < loadPieces; {
		next := i + 1
		for i >= steadyPieces && next < loadPieces && time.Now().After(s.due(next)) {
			next++
		}
		time.Sleep(time.Until(s.due(i))) // the pace of the load
		if err := s.writer.Append(ctx, s.text[i*pieceBytes:next*pieceBytes]); err != nil {
			return err
		}
		i = next
	}
	return nil
}

// read checks each state of a timeline until it has the whole text. The stream stays open, so that its
// last log entry cannot hide a gap.
func (s *loadedStream) read(ctx context.Context, timeline *client.Timeline) error {
	ctx, stop := context.WithCancelCause(ctx)
	defer stop(nil)
	err := timeline.Run(ctx, func() {
		messages, _ := timeline.Messages()
		body := messages[0].Body
		if len(body) < len(s.delays)*pieceBytes || string(body) != s.text[:min(len(body), len(s.text))] {
			stop(fmt.Errorf("a gap or a repeat after piece %d", len(s.delays)))
		}
		for len(s.delays) < len(body)/pieceBytes {
			s.delays = append(s.delays, time.Since(s.due(len(s.delays))))
		}
		if len(body) == len(s.text) {
			stop(nil)
		}
	})
	if errors.Is(context.Cause(ctx), context.Canceled) {
		return nil
	}
	return err
}

// busiestLeader returns the node that leads the most shards.
func (c costs) busiestLeader() int {
	var status struct{ Shards []struct{ Leader string } }
	sure(0, json.Unmarshal([]byte(c.Run(nil, "cluster", "status", "--json")), &status))
	led := make([]int, len(c.Nodes))
	for _, s := range status.Shards {
		led[slices.IndexFunc(c.Nodes, func(n Process) bool { return n.Name == s.Leader })]++
	}
	c.t.Logf("the nodes lead %v shards", led)
	return slices.Index(led, slices.Max(led))
}

// TestStreamLoad measures 500 streams at 20 appends a second, and kills a leader under that load.
func TestStreamLoad(t *testing.T) {
	if os.Getenv("QUORATE_COSTS") == "" {
		t.Skip("a measurement: run make stream-load")
	}
	c := costs{Start(t), new(atomic.Int64)}
	ctx, cancel := context.WithTimeout(t.Context(), 2*time.Minute)
	defer cancel()
	dial := func(user string) *client.Client {
		q := c.dial(user, client.Handlers{})
		t.Cleanup(func() { _ = q.Close() })
		return q
	}
	var bots []*client.Client
	for i := range loadBots {
		bots = append(bots, dial(fmt.Sprint("bot", i)))
	}
	streams, timelines := make([]loadedStream, loadStreams), make([]*client.Timeline, loadStreams)
	for i := range streams {
		bot, reader := bots[i/len(c.Nodes)%loadBots], dial(fmt.Sprint("reader", i))
		id := sure(bot.Create(ctx, client.NewConversation{Members: []wire.UserID{reader.User()}})).ID
		var text []byte
		for piece := range loadPieces {
			text = fmt.Appendf(text, "%04d茶%04d ", i, piece)
		}
		streams[i], timelines[i] = loadedStream{text: string(text), writer: sure(bot.Conversation(id).Stream(ctx, client.Draft{}))}, reader.Timeline(id, 0)
	}
	victim, used, begin := c.busiestLeader(), c.processor(), time.Now().Add(2*time.Second)
	var all sync.WaitGroup
	failures := make([]error, 2*loadStreams)
	for i := range streams {
		s := &streams[i]
		s.first = begin.Add(pieceEvery * time.Duration(i) / loadStreams)
		all.Go(func() { failures[2*i] = s.write(ctx) })
		all.Go(func() { failures[2*i+1] = s.read(ctx, timelines[i]) })
	}
	const untilKill = steadyPieces*pieceEvery + time.Second // the steady pieces have arrived
	time.Sleep(time.Until(begin.Add(untilKill)))
	t.Logf("the nodes use %.2f cores", float64(c.processor()-used)/float64(untilKill))
	c.Kill(victim)
	all.Wait()
	if err := cmp.Or(failures...); err != nil {
		t.Fatal(err)
	}
	report := func(phase string, from, to int) time.Duration {
		var delays []time.Duration
		for _, s := range streams {
			delays = append(delays, s.delays[from:to]...)
		}
		t.Logf("%s: %d pieces, p50 %v, p99 %v, max %v", phase, len(delays), quantile(delays, 0.5), quantile(delays, 0.99), slices.Max(delays))
		return quantile(delays, 0.99)
	}
	if report("three nodes", 0, steadyPieces) >= 200*time.Millisecond {
		t.Error("the p99 is not below 200 ms")
	}
	report("around the kill", steadyPieces, loadPieces-100)
	report("two nodes", loadPieces-100, loadPieces)
}
