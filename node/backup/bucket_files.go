package backup

import (
	"cmp"
	"context"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"slices"

	"github.com/quorate/quorate/node/files"
)

// maxBucketFailures is how many files of one bucket may be unreadable before a backup stops asking for the others.
const maxBucketFailures = 3

func (f *File) place() files.Place { return files.Place{App: f.App, ID: f.ID} }

// CheckFiles fails if a backup was made without some files, because a bucket could not be read.
func (m *Manifest) CheckFiles() error {
	if m.BucketError == "" {
		return nil
	}
	return fmt.Errorf("backup %s was made, but lacks files in a bucket: %s", m.ID, m.BucketError)
}

// copyBucketFiles stores the files in buckets whose rows have changed since the previous backup. The parameter known
// has that backup's files.
//
// A bucket that fails must not prevent the backup of all messages. So an unreadable file keeps its content from the
// previous backup, or is marked as lost, and [Manifest.CheckFiles] reports it.
func (c *creation) copyBucketFiles(ctx context.Context, from Source, known map[files.Place]File) error {
	failures := map[string]int{}
	for i := range c.m.Files {
		f := &c.m.Files[i]
		if f.Bucket == "" {
			continue
		}
		old, had := known[f.place()]
		if unchanged := had && old.Row == f.Row && f.Row != 0; !unchanged && failures[f.Bucket] < maxBucketFailures {
			switch copied, err := c.copyBucketFile(ctx, from, f, failures); {
			case err != nil:
				return fmt.Errorf("file %s of app %s: %w", f.ID, f.App, err)
			case copied:
				continue
			}
		}
		if had {
			f.Sum, f.Size, f.Parts, f.Row = old.Sum, old.Size, old.Parts, old.Row
			c.m.Bytes += f.Size
		}
		f.Lost = !had
	}
	c.reportLost()
	return nil
}

// reportLost counts the files that their buckets have not supplied, and drops those that were not uploaded yet.
func (c *creation) reportLost() {
	c.m.Files = slices.DeleteFunc(c.m.Files, func(f File) bool { return f.Lost && f.Bucket != "" && f.Row == 0 })
	lost := 0
	for _, f := range c.m.Files {
		if f.Lost && f.Bucket != "" {
			lost++
		}
	}
	if lost > 0 {
		c.opts.Say("%d files are not in the backup, because they could not be read from their bucket", lost)
	}
}

// copyBucketFile stores one file, and reports whether the bucket has supplied it. It counts the bucket's failures.
func (c *creation) copyBucketFile(ctx context.Context, from Source, f *File, failures map[string]int) (copied bool, _ error) {
	r, err := from.File(ctx, *f)
	if err != nil {
		if !errors.Is(err, files.ErrAbsent) {
			failures[f.Bucket]++
			c.m.BucketError = cmp.Or(c.m.BucketError, err.Error())
		}
		return false, ctx.Err()
	}
	defer func() { _ = r.Close() }()
	if err := binary.Read(r, binary.BigEndian, &f.Size); err != nil {
		return false, err
	}
	f.Sum, err = c.storeParts(ctx, r, f)
	return true, err
}

// FilePlan says what a restore does with a file that was in a bucket.
type FilePlan struct {
	// Present means that the bucket still has the file.
	Present bool `json:"present,omitempty"`
	// Bucket receives the file otherwise. If it is empty, the nodes' disks do: the cluster has no bucket, or shares it
	// with the original cluster.
	Bucket string `json:"bucket,omitempty"`
}

// restoreFile stores a file unless its bucket still has it, and notes whether its row has to name another store.
func (r *restoration) restoreFile(ctx context.Context, f File) (stored bool, _ error) {
	if f.Bucket != "" {
		plan, err := r.to.PlanFile(ctx, f)
		if err != nil || plan.Present {
			return false, err
		}
		if plan.Bucket == "" {
			r.done.FromBucketToDisks++
		}
		if plan.Bucket != f.Bucket {
			r.moved[f.place()] = files.Content{Sum: files.Sum(f.Sum), Size: f.Size, Bucket: plan.Bucket}
		}
		f.Bucket = plan.Bucket
	}
	return true, r.to.Store(ctx, f, func(w io.Writer) error { return r.writeFile(ctx, w, f.Parts) })
}
