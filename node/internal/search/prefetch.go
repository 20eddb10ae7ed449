package search

import (
	"sync/atomic"

	"github.com/quorate/quorate/node/internal/tasks"
	"github.com/quorate/quorate/shard/kernel"
	"github.com/quorate/quorate/shard/state"
	"github.com/quorate/quorate/wire"
)

// Each conversation that is not in memory costs several reads from the disk, and a scan waits for one
// after another. So a scan that meets coldConversations of them reads the newest parts of the others concurrently.
const (
	coldConversations = 8
	prefetchers       = 8
	prefetchBlocks    = 32
	maxPrefetchBytes  = 32 << 20
)

func (s *scan) prefetch(left remainders) {
	var cold []position
	for _, r := range left {
		if len(cold) < conversationsPerQuery && s.index.get(conversationKey{s.app, r.ID()}, r.newest.Seq, s.reloads) == nil {
			cold = append(cold, r.newest)
		}
	}
	var read atomic.Int64
	tasks.ForEach(min(prefetchers, len(cold)), prefetchers, func(worker int) {
		view, err := s.state.View()
		if err != nil {
			return // the scan meets the error itself, if it needs those rows
		}
		defer func() { _ = view.Close() }()
		for i := worker; i < len(cold) && read.Load() < min(maxPrefetchBytes, s.index.cache.limit/2); i += prefetchers {
			read.Add(s.prefetchFrom(view, cold[i]))
		}
	})
}

// prefetchFrom loads the stored filters before a position, and returns their size.
func (s *scan) prefetchFrom(view *kernel.View, at position) (bytes int64) {
	c, refusal := state.OpenSearchable(view, state.Reader{App: s.app, Conversation: at.Conversation})
	if refusal != kernel.None {
		return 0
	}
	newest := state.SearchBlockOf(at.Seq)
	if last, _ := c.Last(); newest.Upto > last {
		c.Digest(newest) // it has no filter, so its messages are needed in the store's cache
	}
	oldest := newest.From - min(newest.From-1, prefetchBlocks*blockMessages)
	c.Filters(state.SeqRange{From: oldest, Upto: newest.From}, func(first wire.Seq, data []byte) {
		if b := decodeBlock(first, data); b != nil && view.Failed() == nil {
			b.reloads, bytes = s.reloads, bytes+b.bytes()
			s.index.put(conversationKey{s.app, at.Conversation}, b, view.Record().Applied)
		}
	})
	return bytes
}
