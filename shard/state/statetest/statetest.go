// Package statetest gives tests a real shard state in memory, without Raft. Each command is applied at once, as on a
// single replica.
package statetest

import (
	"fmt"
	"testing"

	"github.com/cockroachdb/pebble/v2"
	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/quorate/quorate/shard/kernel"
	"github.com/quorate/quorate/shard/state"
	"github.com/quorate/quorate/wire"
)

// State is the state of a shard that owns all slots. Only one goroutine at a time may change it. Queries may run
// concurrently.
type State struct {
	*state.State

	// Level is the format level (the version of the stored formats) that new entries use. Open sets it to the newest.
	Level uint32

	index uint64 // index of the last entry
}

// Open returns an empty state. It is closed when the test ends, after any cleanup functions that are registered later.
func Open(t testing.TB, opts state.Options) *State {
	t.Helper()
	// With Pebble's default format, the table writer keeps channels in a pool. A channel that was created in a synctest
	// bubble would stay in that pool, and would crash the process when a later test flushes. Use the newest format to
	// avoid that.
	db, err := pebble.Open("", &pebble.Options{FS: vfs.NewMem(), DisableWAL: true, Logger: silentLogger{}, FormatMajorVersion: pebble.FormatNewest})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = db.Close() })
	st, err := state.Open(db, wire.SlotRange{Last: wire.Slots - 1}, opts)
	if err != nil {
		t.Fatal(err)
	}
	return &State{State: st, Level: kernel.MaxLevel}
}

// Do applies a command as the next Raft entry. The stamp is the entry's time, in milliseconds since 1970. If the
// command is refused, Result.Refusal says why, and the error is nil.
func (s *State) Do(stamp int64, h kernel.Header, c kernel.Command) (kernel.Result, error) {
	return s.DoEncoded(stamp, kernel.EncodeCommand(nil, h, c))
}

// DoEncoded applies an encoded command as the next entry.
func (s *State) DoEncoded(stamp int64, command []byte) (kernel.Result, error) {
	s.index++
	results, err := s.Apply([]kernel.LogEntry{{Index: s.index, Term: 1, Data: kernel.AppendEntryAt(nil, s.Level, stamp, [][]byte{command})}})
	if err != nil {
		return kernel.Result{}, err
	}
	return results[0][0], nil
}

// MustDo applies a command as the next entry, and fails the test on an error or a refusal.
func (s *State) MustDo(t testing.TB, stamp int64, h kernel.Header, c kernel.Command) kernel.Result {
	t.Helper()
	r, err := s.Do(stamp, h, c)
	if err != nil {
		t.Fatal(err)
	}
	if r.Refusal != kernel.None {
		t.Fatalf("%T: %v", c, r.Refusal)
	}
	return r
}

// silentLogger is a Pebble logger that discards messages, and panics on fatal errors.
type silentLogger struct{}

func (silentLogger) Infof(string, ...any)           {}
func (silentLogger) Errorf(string, ...any)          {}
func (silentLogger) Fatalf(format string, a ...any) { panic(fmt.Sprintf(format, a...)) }
