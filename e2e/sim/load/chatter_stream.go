package load

import (
	"context"

	"github.com/quorate/quorate/e2e/sim/history"
)

// openStream resumes the device's message stream, and reads it in the background until sign-out.
func (h *chatter) openStream(ctx context.Context) error {
	stream, err := h.q.Messages(ctx, h.cursor)
	if err != nil {
		return err
	}
	if h.cursor == "" {
		h.cursor, h.stream.Began = stream.Cursor(), h.workload.crew.rec.Now()
	}
	h.reader.Go(func() {
		for {
			batch, err := stream.Next(context.WithoutCancel(ctx))
			if err != nil {
				return // the checker reports any missing messages
			}
			h.mu.Lock()
			h.cursor, h.stream.Gap = batch.Cursor, h.stream.Gap || batch.Gap
			for i := range batch.Messages {
				h.stream.Messages = append(h.stream.Messages, history.Streamed{Conversation: batch.Messages[i].Conversation, Seq: batch.Messages[i].Seq})
			}
			h.mu.Unlock()
		}
	})
	return nil
}
