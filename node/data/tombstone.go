package data

import (
	"context"

	"github.com/quorate/quorate/node/ask"
	"github.com/quorate/quorate/shard/document"
	"github.com/quorate/quorate/shard/kernel"
)

// Tombstones is implemented by a [Store] that records which imported objects were deleted. Creating
// such an object with [document.SecretProvenance] fails with ErrExists. All nodes must read format level 15.
type Tombstones interface {
	// Tombstone returns an object's tombstone, or nil if it has none.
	Tombstone(ctx context.Context, at Place) (*document.Tombstone, error)
	// SetTombstone does what [document.SetTombstone] describes.
	SetTombstone(ctx context.Context, at Place, version uint64, to *document.Tombstone) error
}

var _ Tombstones = (*Shards)(nil)

// Tombstone reports whether an object that is missing was imported and then deleted, here or in its source.
func Tombstone(ctx context.Context, store Store, at Place) (bool, error) {
	tombstones, ok := store.(Tombstones)
	if !ok {
		return false, nil
	}
	t, err := tombstones.Tombstone(ctx, at)
	return t != nil, err
}

// Tombstone implements Tombstones.
func (s *Shards) Tombstone(ctx context.Context, at Place) (*document.Tombstone, error) {
	a, err := s.log.Ask(ctx, at.App, "", at.root(), &ask.Request{AppRequest: ask.AppRequest{Tombstone: &ask.Tombstone{Class: at.Class, ID: at.ID}}})
	if err != nil {
		return nil, err
	}
	return a.Tombstone, nil
}

// SetTombstone implements Tombstones.
func (s *Shards) SetTombstone(ctx context.Context, at Place, version uint64, to *document.Tombstone) error {
	_, err := s.change(ctx, &change{at: at, by: Asker{Node: true}, ifVersion: version, command: func(*Asker, uint64) kernel.Command {
		return &document.SetTombstone{Class: at.Class, ID: at.ID, If: version, To: to}
	}})
	return err
}
