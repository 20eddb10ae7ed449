package main

import (
	"context"
	"errors"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/quorate/quorate/client"
	"github.com/quorate/quorate/wire"
)

const (
	contextMessages = 20 // how many recent messages the model sees
	answerTimeout   = 10 * time.Minute
	// flushEvery is how often new text is appended to the streamed answer. The tokens that arrive between two flushes
	// are appended as one batch.
	flushEvery = 50 * time.Millisecond
	// keepAliveEvery is how often the bot appends empty text when the model sends nothing. The response to an append
	// shows whether a reader has stopped the stream.
	keepAliveEvery = time.Second
)

type bot struct {
	client *client.Client
	user   wire.UserID
	only   wire.ConversationID // empty: all chats
	model  model
}

// publicText returns the text of a message, or "" for a targeted message, which only some members are allowed to see.
// The model must not see targeted messages, because its answer could reveal them, and all members see that answer.
func publicText(m *client.Message) string {
	if text, ok := m.Text(); ok && len(m.Targets) == 0 {
		return text
	}
	return ""
}

// isQuestion reports whether the bot should answer m. It excludes streamed messages, because bots stream their answers.
// Otherwise two bots would answer each other forever.
func (b bot) isQuestion(m *client.Message) bool {
	return (b.only == "" || m.Conversation == b.only) && publicText(m) != "" && m.StreamEnd == 0
}

func (b bot) answer(ctx context.Context, question client.Message) error {
	if !b.isQuestion(&question) {
		return nil
	}
	in := b.client.Conversation(question.Conversation)
	page, err := in.History(ctx, client.Range{FromSeq: question.Seq, Limit: contextMessages})
	if err != nil {
		return err
	}
	stream, err := in.Stream(ctx, client.Draft{ClientID: string(question.ID), ReplyTo: question.ID, Thread: question.Thread})
	if err != nil || stream.Ended {
		return err
	}
	if err = b.relay(ctx, b.turns(page.Messages), stream); err == nil || wire.CodeOf(err) == wire.CodeGone { // gone: a reader stopped the stream
		return nil
	}
	return errors.Join(err, in.Message(stream.ID).Stop(ctx))
}

// turns converts messages, newest first, into the turns of a dialog for the model. The first turn is the user's, and
// the roles alternate. The chat templates of some models refuse any other order.
func (b bot) turns(messages []client.Message) (turns []turn) {
	for _, m := range slices.Backward(messages) {
		t := turn{Role: "user", Content: publicText(&m)}
		if m.From == b.user {
			t.Role = "assistant"
		}
		switch last := len(turns) - 1; {
		case t.Content == "", last < 0 && m.From == b.user:
		case last >= 0 && turns[last].Role == t.Role:
			turns[last].Content += "\n\n" + t.Content
		default:
			turns = append(turns, t)
		}
	}
	return turns
}

// relay copies the model's answer into a streamed message. When relay returns, the request to the model is canceled.
func (b bot) relay(ctx context.Context, turns []turn, stream *client.Stream) error {
	var reader sync.WaitGroup
	defer reader.Wait()
	ctx, cancel := context.WithTimeout(ctx, answerTimeout)
	defer cancel()
	tokens, done := make(chan string), make(chan error, 1)
	reader.Go(func() { done <- b.model.complete(ctx, turns, tokens) })

	flush := time.NewTicker(flushEvery)
	defer flush.Stop()
	var pending strings.Builder
	for last := time.Now(); ; {
		select {
		case token := <-tokens:
			pending.WriteString(token)
		case err := <-done:
			if err != nil {
				pending.WriteString("\n[The model did not finish its answer.]")
			}
			return errors.Join(err, stream.End(ctx, pending.String()))
		case now := <-flush.C:
			if pending.Len() == 0 && now.Sub(last) < keepAliveEvery {
				continue
			}
			if err := stream.Append(ctx, pending.String()); err != nil {
				return err
			}
			pending.Reset()
			last = now
		}
	}
}
