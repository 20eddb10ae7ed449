package reclaim

import (
	"bytes"
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"sync/atomic"

	"github.com/quorate/quorate/cluster"
)

// Position is an index in a shard's Raft log.
type Position struct {
	cluster.Life
	Index uint64 `json:"index"`
}

// indexIn returns a shard's index among positions, or 0.
func indexIn(positions []Position, life cluster.Life) uint64 {
	if i := slices.IndexFunc(positions, func(p Position) bool { return p.Life == life }); i >= 0 {
		return positions[i].Index
	}
	return 0
}

const noteVersion = 1

// note is what a node remembers across restarts. Its slices are replaced, never changed.
type note struct {
	Version int `json:"v"`
	// Peak is about the most live bytes that the state has had since the last large deletion.
	Peak uint64 `json:"peak,omitempty"`
	// Rounds is how many rounds still follow up on that deletion.
	Rounds int `json:"rounds,omitempty"`
	// Cuts are where the logs should begin, once nothing needs the entries before.
	Cuts []Position `json:"cuts,omitempty"`
	// CompactLog is set from before a truncation until its space is free.
	CompactLog bool `json:"compact_log,omitempty"`

	Backups Backups `json:"backups,omitempty"`
	// Inherited is how far an older version wrote the logs. It recorded no backups, so one may lie anywhere before.
	Inherited []Position `json:"inherited,omitempty"`
}

// noteStore keeps the note in the log store, so that it is lost and copied with the logs.
type noteStore struct {
	save    func([]byte) error
	current atomic.Pointer[note]
	saved   chan []byte // cap 1: whoever has taken the text may change the note
}

// newNoteStore decodes a stored note. Without a readable one, it begins with the given one.
func newNoteStore(text []byte, otherwise *note, save func([]byte) error) *noteStore {
	s := &noteStore{save: save, saved: make(chan []byte, 1)}
	n := new(note)
	if json.Unmarshal(text, n) != nil || n.Version != noteVersion {
		n = otherwise
	}
	s.current.Store(n)
	s.saved <- text
	return s
}

func (s *noteStore) get() *note { return s.current.Load() }

// update writes only if the note has changed.
func (s *noteStore) update(change func(*note)) error {
	saved := <-s.saved
	defer func() { s.saved <- saved }()
	n := *s.get()
	n.Version, n.Backups = noteVersion, Backups{}
	maps.Copy(n.Backups, s.get().Backups)
	change(&n)
	text, err := json.Marshal(&n)
	if err == nil && !bytes.Equal(text, saved) {
		err = s.save(text)
	}
	if err != nil {
		return fmt.Errorf("store the progress of reclaiming: %w", err)
	}
	saved = text
	s.current.Store(&n)
	return nil
}
