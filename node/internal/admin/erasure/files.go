package erasure

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/quorate/quorate/node/data"
	"github.com/quorate/quorate/node/files"
	"github.com/quorate/quorate/shard/document"
	"github.com/quorate/quorate/wire"
)

// On the nodes' disks a file's content is named by its hash, and objects of any user or app may
// share it. So the sweep that deletes a file's object first leaves a tombstone with the hash. A
// later sweep looks for other objects that name the content, the purge removes it if there are
// none, and then the tombstone is deleted. If an erasure fails, the next one finds its tombstones.

const (
	// tombstoneClass has an empty object for each content that awaits a purge. Its id is the hash.
	tombstoneClass = "_ErasedFile"
	// filesPerPurge bounds the hashes in one peer RPC. An erasure with more purges several times.
	filesPerPurge = 10_000
	// namingDelay is more than an upload takes from storing its content to saving its object.
	namingDelay = 15 * time.Second
)

func tombstone(app wire.AppID, sum string) data.Place {
	return data.Place{App: app, Class: tombstoneClass, ID: sum}
}

// eraseFile deletes a file's object. Content in a bucket is deleted before it.
func eraseFile(ctx context.Context, uploads files.Uploads, at data.Place) error {
	file, err := uploads.Objects.Get(ctx, at, data.Asker{Node: true})
	if err != nil {
		return err
	}
	if content, ok := files.ContentOf(file.Columns[files.ColumnContent]); ok && content.Bucket == "" {
		if err := saveTombstone(ctx, uploads.Objects, at.App, content.Sum); err != nil {
			return err
		}
	}
	return uploads.Forget(ctx, files.Place{App: at.App, ID: at.ID}, nil)
}

func saveTombstone(ctx context.Context, objects data.Store, app wire.AppID, sum files.Sum) error {
	_, err := objects.Save(ctx, &data.Save{Place: tombstone(app, sum.String()), By: data.Asker{Node: true}, Mode: data.Upsert})
	return err
}

// eraseBlob removes a part or a thumbnail of a message's file from its bucket, or marks it for the purge.
func (w *Sweeper) eraseBlob(ctx context.Context, at files.Place, content files.Content) error {
	if content.Bucket != "" {
		return w.files.Remove(ctx, at, content)
	}
	return saveTombstone(ctx, w.objects, at.App, content.Sum)
}

// noteFile records a row that is a tombstone of the app, or a file of any app with one of the
// contents in s.Files.
func (s *Sweep) noteFile(key, value []byte) {
	at, ok := document.KeyOfRow(key)
	switch {
	case ok && at.Class == tombstoneClass && at.App == s.App && len(s.Tombstones) < filesPerPurge:
		s.Tombstones = append(s.Tombstones, at.ID)
	case len(s.Files) > 0:
		for _, content := range files.InRow(key, value) {
			if _, asked := slices.BinarySearch(s.Files, content.Sum.String()); asked && !slices.Contains(s.Shared, content.Sum.String()) {
				s.Shared = append(s.Shared, content.Sum.String())
			}
		}
	}
}

// tombstonesIn returns the first hashes that sweeps have found, sorted, and whether there may be more.
func tombstonesIn(sweeps []Sweep) (sums []string, more bool) {
	for _, s := range sweeps {
		sums = append(sums, s.Tombstones...)
	}
	slices.Sort(sums)
	return sums[:min(len(sums), filesPerPurge)], len(sums) >= filesPerPurge
}

// unshared returns those of the hashes for which no sweep has found an object.
func unshared(sums []string, sweeps []Sweep) []string {
	shared := map[string]bool{}
	for _, s := range sweeps {
		for _, sum := range s.Shared {
			shared[sum] = true
		}
	}
	return slices.DeleteFunc(slices.Clone(sums), func(sum string) bool { return shared[sum] })
}

func deleteTombstones(ctx context.Context, objects data.Store, app wire.AppID, sums []string) error {
	for _, sum := range sums {
		if err := objects.Delete(ctx, tombstone(app, sum), data.Asker{Node: true}, nil); err != nil && !errors.Is(err, data.ErrNotFound) {
			return fmt.Errorf("delete the tombstone of a file: %w", err)
		}
	}
	return nil
}

// purgeFiles removes the contents that a purge request names from this node's disk.
func purgeFiles(steward *files.Steward, sweeps []Sweep) error {
	for _, s := range sweeps {
		sums := make([]files.Sum, len(s.Files))
		for i, text := range s.Files {
			var err error
			if sums[i], err = files.ParseSum(text); err != nil {
				return err
			}
		}
		if err := steward.Purge(sums, s.FilesMinAge); err != nil {
			return err
		}
	}
	return nil
}
