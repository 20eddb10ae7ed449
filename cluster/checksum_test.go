package cluster

import (
	"bytes"
	"errors"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/hashicorp/raft"

	"github.com/quorate/quorate/raftlog"
)

// TestFlippedByteInTheLog flips bytes in and around an entry: it is read as it was written, or the file is named.
func TestFlippedByteInTheLog(t *testing.T) {
	dir := t.TempDir()
	path, b := filepath.Join(dir, "raft.db"), openBolt(t, dir)
	want := raft.Log{Index: 2, Term: 3, Data: []byte("the command")}
	unsummed := b.store.StoreLog(&raft.Log{Index: 1, Term: 1})
	if err := errors.Join(unsummed, b.Stores().Log.StoreLog(&want), b.Close(), openBolt(t, dir).Close()); err != nil {
		t.Fatal(err)
	}
	whole, _ := os.ReadFile(path)
	named := 0
	for offset := -20; offset < 50; offset++ {
		data := bytes.Clone(whole)
		for _, at := range regexp.MustCompile("the command").FindAllIndex(whole, -1) {
			data[at[0]+offset] ^= 1
		}
		if err := os.WriteFile(path, data, 0o600); err != nil {
			t.Fatal(err)
		}
		b, err := OpenBolt(dir, BoltOptions{})
		if e, ok := errors.AsType[*raftlog.DamageError](err); ok && e.Path == path {
			named++
			continue
		}
		if err != nil {
			t.Fatal(err)
		}
		var got raft.Log
		if err := errors.Join(b.Stores().Log.GetLog(2, &got), b.Close()); err != nil || got.Term != want.Term || !bytes.Equal(got.Data, want.Data) {
			t.Errorf("after a flip at %d: %+v, %v", offset, got, err)
		}
	}
	if named < len(want.Data) {
		t.Errorf("%d flips were named", named)
	}
}

func TestFlippedByteInASnapshot(t *testing.T) {
	dir := t.TempDir()
	b := openBolt(t, dir)
	_, net := raft.NewInmemTransport("n1")
	sink, err := b.Stores().Snapshots.Create(1, 142, 3, raft.Configuration{}, 1, net)
	if err != nil {
		t.Fatal(err)
	}
	if _, err := sink.Write([]byte("{}")); errors.Join(err, sink.Close(), b.Close(), openBolt(t, dir).Close()) != nil {
		t.Fatal("no snapshot")
	}
	for _, name := range []string{"state.bin", "meta.json"} {
		path := filepath.Join(dir, "snapshots", sink.ID(), name)
		whole, _ := os.ReadFile(path)
		for i := range whole {
			data := bytes.Clone(whole)
			data[i] ^= 1
			_ = os.WriteFile(path, data, 0o600) // else nothing is named
			if _, err := OpenBolt(dir, BoltOptions{}); !raftlog.IsDamage(err) || !strings.Contains(err.Error(), path) {
				t.Fatalf("byte %d of %s: %v", i, name, err)
			}
		}
	}
}
