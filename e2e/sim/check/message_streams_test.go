package check

import (
	"testing"

	"github.com/quorate/quorate/e2e/sim/history"
	"github.com/quorate/quorate/wire"
)

func TestMessageStreams(t *testing.T) {
	gets := func(seqs ...wire.Seq) func(*salon) {
		return func(s *salon) {
			s.ben.Stream = &history.MessageStream{}
			for _, seq := range seqs {
				s.ben.Stream.Messages = append(s.ben.Stream.Messages, history.Streamed{Conversation: group, Seq: seq})
			}
		}
	}
	judgeSalons(t, []salonCase{
		{"all", "", gets(1, 2, 3)},
		{"all but a hidden one", "", gets(1, 2)},
		{"one is missing", "A34", gets(1, 3)},
		{"one comes twice", "A34", gets(1, 2, 2, 3)},
		{"out of order", "A34", gets(2, 1, 3)},
		{"one was never sent", "A34", gets(1, 2, 3, 4)},
	})
}
