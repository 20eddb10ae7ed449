package state

import (
	"compress/gzip"
	"encoding/json"
	"os"
	"testing"

	"github.com/quorate/quorate/shard/kernel"
	"github.com/quorate/quorate/wire"
)

// TestChainGolden guards the chain itself: replicas of two versions compare
// theirs, so it must not change.
func TestChainGolden(t *testing.T) {
	s := newScript(t)
	s.do(t, kernel.Header{Actor: "ann"}, &CreateConversation{ID: "tea", Preset: PresetBasic, Members: []wire.UserID{"bob"}})
	s.do(t, kernel.Header{Actor: "ann", Token: kernel.Token{N: 1}}, &SendMessage{Conversation: "tea", Body: []byte("one")})
	s.do(t, kernel.Header{Actor: "bob", Token: kernel.Token{Random: "r"}}, &SendMessage{Conversation: "tea", Body: []byte("two")})
	const want = uint64(0xd4c0064973e60e9)
	if got := s.state.Record().Chain; got != want {
		t.Errorf("the chain is %#x, want %#x", got, want)
	}
}

// TestReleasedLogKeepsItsChain applies random entries of all kinds that the release 88eceed
// knew, and compares after each with the chain that the release had.
func TestReleasedLogKeepsItsChain(t *testing.T) {
	f, err := os.Open("testdata/log-88eceed.jsonl.gz")
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = f.Close() }()
	text, err := gzip.NewReader(f)
	if err != nil {
		t.Fatal(err)
	}
	s := newScript(t)
	lines := json.NewDecoder(text)
	for lines.More() {
		var e struct {
			kernel.LogEntry

			Chain uint64
		}
		if err := lines.Decode(&e); err != nil {
			t.Fatal(err)
		}
		if _, err := s.state.Apply([]kernel.LogEntry{e.LogEntry}); err != nil {
			t.Fatal(err)
		}
		if got := s.state.Record().Chain; got != e.Chain {
			t.Fatalf("after entry %d the chain is %#x, and was %#x: %q", e.Index, got, e.Chain, e.Data)
		}
	}
	if at := s.state.Record().Applied; at != 800 {
		t.Errorf("%d entries, want 800", at)
	}
}
