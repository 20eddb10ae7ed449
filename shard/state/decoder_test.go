package state

import (
	"fmt"
	"slices"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/quorate/quorate/shard/kernel"
)

// TestDecodersAgree cuts commands anywhere: the decoder of apply, which uses
// its memory again, and the check say what DecodeCommand says.
func TestDecodersAgree(t *testing.T) {
	d := kernel.NewDecoder(new(subjects).New)
	for _, c := range slices.Concat(conversationCommands(), userCommands(), chatCommands()) {
		for _, h := range goldenHeaders() {
			whole := kernel.EncodeCommand(nil, h, c)
			for n := range len(whole) + 2 {
				b := append(slices.Clip(whole), 0)[:n]
				h1, c1, err1 := DecodeCommand(b)
				h2, c2, err2 := d.Command(b)
				if fmt.Sprint(err1) != fmt.Sprint(err2) {
					t.Fatalf("%T cut to %d bytes: %v and, in apply, %v", c, n, err1, err2)
				}
				if err := CheckCommand(b); fmt.Sprint(err1) != fmt.Sprint(err) {
					t.Fatalf("%T cut to %d bytes: %v and, checked, %v", c, n, err1, err)
				}
				if err1 != nil {
					continue
				}
				if diff := cmp.Diff(c1, c2, unexported()); diff != "" || h1 != *h2 {
					t.Fatalf("%+v and, in apply, %+v (-one +other):\n%s", h1, *h2, diff)
				}
			}
		}
	}
}

// TestCheckIsCheap is why there is a check beside the decoder.
func TestCheckIsCheap(t *testing.T) {
	h := kernel.Header{App: "app", Actor: "ann", Token: kernel.Token{N: 1}, Origin: kernel.Origin{Node: "n1"}}
	b := kernel.EncodeCommand(nil, h, &SendMessage{Conversation: "tea", Body: []byte("hello"), ContentType: "text"})
	n := testing.AllocsPerRun(100, func() {
		if err := CheckCommand(b); err != nil {
			t.Fatal(err)
		}
	})
	if n > 0 {
		t.Errorf("%v allocations", n)
	}
}

func BenchmarkCheckCommand(b *testing.B) {
	h := kernel.Header{App: "app-of-24-characters-abc", Actor: "ann", Token: kernel.Token{N: 1}, Origin: kernel.Origin{Node: "n1"}}
	cmd := kernel.EncodeCommand(nil, h, &SendMessage{Conversation: "tea", Body: []byte("hello"), ContentType: "text"})
	b.Run("check", func(b *testing.B) {
		b.ReportAllocs()
		for b.Loop() {
			_ = CheckCommand(cmd)
		}
	})
	b.Run("decode", func(b *testing.B) {
		b.ReportAllocs()
		for b.Loop() {
			_, _, _ = DecodeCommand(cmd)
		}
	})
}
