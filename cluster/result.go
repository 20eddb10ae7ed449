package cluster

import (
	"encoding/json"
	"fmt"
)

// Refusal is the reason why a command was rejected. If the command was committed, all replicas agree on it.
type Refusal string

// The refusals. An empty Refusal means that the command succeeded.
const (
	RefusedExists   Refusal = "exists"    // the cluster is already set up with another id
	RefusedNotReady Refusal = "not_ready" // the cluster is not set up yet
	RefusedNotFound Refusal = "not_found" // the shard, node, app or other target does not exist
	RefusedConflict Refusal = "conflict"  // the state has changed: reread the table
	RefusedInvalid  Refusal = "invalid"   // the command is invalid, so a retry cannot succeed
	RefusedLimit    Refusal = "limit"     // a limit would be exceeded
)

// Result is the outcome of a command.
type Result struct {
	Index   uint64  `json:"index"`             // the command's index in the raft log
	Refusal Refusal `json:"refusal,omitempty"` // empty on success
	Text    string  `json:"text,omitempty"`    // human-readable explanation
}

// RefusedError wraps a refusal as an error, for callers that handle refusals and failures alike.
type RefusedError struct {
	Refusal Refusal
	Text    string
}

func (e *RefusedError) Error() string { return fmt.Sprintf("refused: %s: %s", e.Refusal, e.Text) }

// Err returns a [*RefusedError] when the command was refused, or nil.
func (r Result) Err() error {
	if r.Refusal == "" {
		return nil
	}
	return &RefusedError{Refusal: r.Refusal, Text: r.Text}
}

func refuse(why Refusal, format string, args ...any) Result {
	return Result{Refusal: why, Text: fmt.Sprintf(format, args...)}
}

func encodeResult(r Result) ([]byte, error) { return json.Marshal(r) }

// decodeResult decodes another node's response. Unlike decodeCommand, it ignores unknown fields, because a result is
// never stored.
func decodeResult(data []byte) (Result, error) {
	var r Result
	if err := json.Unmarshal(data, &r); err != nil {
		return Result{}, fmt.Errorf("decode the meta leader's answer: %w", err)
	}
	return r, nil
}
