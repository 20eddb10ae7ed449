package main

import (
	"bufio"
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"strings"
)

const maxLineBytes = 1 << 20

// model is a client of an OpenAI-compatible chat completions API.
type model struct{ endpoint, name, key string }

// turn is one message of the dialog. Its role is "user" or "assistant".
type turn struct {
	Role    string `json:"role"`
	Content string `json:"content"`
}

// chunk is the data of one server-sent event. A chunk that only reports token usage has no Choices.
type chunk struct {
	Choices []struct {
		Delta        struct{ Content, Refusal string } `json:"delta"`
		FinishReason string                            `json:"finish_reason"`
	} `json:"choices"`
	Error any `json:"error"`
}

// complete requests the next turn from the model. It sends each piece of text to the channel named tokens as soon as
// the piece arrives.
func (m model) complete(ctx context.Context, turns []turn, tokens chan<- string) error {
	body, _ := json.Marshal(map[string]any{"model": m.name, "messages": turns, "stream": true}) // strings always encode
	req, err := http.NewRequestWithContext(ctx, http.MethodPost, strings.TrimSuffix(m.endpoint, "/")+"/chat/completions", bytes.NewReader(body))
	if err != nil {
		return fmt.Errorf("ask the model: %w", err)
	}
	req.Header.Set("Content-Type", "application/json")
	if m.key != "" {
		req.Header.Set("Authorization", "Bearer "+m.key)
	}
	resp, err := http.DefaultClient.Do(req)
	if err != nil {
		return fmt.Errorf("ask the model: %w", err)
	}
	defer func() { _ = resp.Body.Close() }()
	if resp.StatusCode != http.StatusOK {
		why, _ := io.ReadAll(io.LimitReader(resp.Body, 1024)) // best effort: the status code is enough
		return fmt.Errorf("ask the model: %s: %s", resp.Status, why)
	}
	return readChunks(ctx, resp.Body, tokens)
}

func readChunks(ctx context.Context, events io.Reader, tokens chan<- string) error {
	lines := bufio.NewScanner(events)
	lines.Buffer(nil, maxLineBytes)
	for lines.Scan() {
		data, ok := strings.CutPrefix(lines.Text(), "data:")
		if data = strings.TrimSpace(data); !ok || data == "" {
			continue
		}
		if data == "[DONE]" {
			return nil
		}
		var c chunk
		if err := json.Unmarshal([]byte(data), &c); err != nil || c.Error != nil {
			return fmt.Errorf("the model sends %.200s", data)
		}
		for _, choice := range c.Choices {
			select {
			case tokens <- choice.Delta.Content + choice.Delta.Refusal:
			case <-ctx.Done():
				return context.Cause(ctx)
			}
			if choice.FinishReason != "" {
				return nil
			}
		}
	}
	return fmt.Errorf("read the model's answer: %w", cmp.Or(lines.Err(), io.ErrUnexpectedEOF))
}
