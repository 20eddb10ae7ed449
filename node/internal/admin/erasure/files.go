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

// On the nodes' disks, file content is addressed by its hash, and objects of any user or app may share it. So the sweep
// that deletes a file's object first leaves a tombstone with the hash. A later sweep looks for other objects that
// reference the content. If there are none, the purge removes the content. Finally the tombstone is deleted. If an
// erasure fails, the next one finds its tombstones.

const (
	// tombstoneClass holds one empty object for each content hash that awaits a purge. The object's id is the hash.
	tombstoneClass = "_ErasedFile"
	// filesPerPurge limits the hashes in one peer RPC. An erasure with more files runs several purges.
	filesPerPurge = 10_000
	// uploadGracePeriod exceeds the time between an upload storing its content and saving its object.
	uploadGracePeriod = 15 * time.Second
)

func tombstone(app wire.AppID, sum string) data.Place {
	return data.Place{App: app, Class: tombstoneClass, ID: sum}
}

// eraseFile deletes a file's object. It first deletes content in a bucket, or leaves a tombstone for content on the
// nodes' disks.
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

// noteFile adds a row to s.Tombstones if it is one of the app's tombstones. If the row, in any app, references content
// in s.Files, it adds the hash to s.Shared.
func (s *Sweep) noteFile(key, value []byte) {
	at, ok := document.KeyOfRow(key)
	switch {
	case ok && at.Class == tombstoneClass && at.App == s.App && len(s.Tombstones) < filesPerPurge:
		s.Tombstones = append(s.Tombstones, at.ID)
	case len(s.Files) > 0:
		for _, content := range files.InRow(key, value) {
			if _, requested := slices.BinarySearch(s.Files, content.Sum.String()); requested && !slices.Contains(s.Shared, content.Sum.String()) {
				s.Shared = append(s.Shared, content.Sum.String())
			}
		}
	}
}

// tombstonesIn returns up to filesPerPurge of the hashes that the sweeps found, sorted, and whether there may be more.
func tombstonesIn(sweeps []Sweep) (sums []string, more bool) {
	for _, s := range sweeps {
		sums = append(sums, s.Tombstones...)
	}
	slices.Sort(sums)
	return sums[:min(len(sums), filesPerPurge)], len(sums) >= filesPerPurge
}

// unshared returns the hashes that no sweep found referenced by an object.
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
