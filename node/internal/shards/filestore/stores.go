package filestore

import (
	"context"
	"log/slog"
	"time"

	"github.com/quorate/quorate/clock"
	"github.com/quorate/quorate/node/files"
	"github.com/quorate/quorate/node/internal/admin/adminapi"
	"github.com/quorate/quorate/wire"
)

// disclaimTimeout bounds [files.S3.Disclaim], so that an unresponsive bucket cannot block a restore.
const disclaimTimeout = 5 * time.Second

// Stores are the file stores of a node. The caller runs their background jobs.
type Stores struct {
	// Store receives new files. It is Bucket if one is configured, and otherwise Disks.
	files.Store

	// Disks stores files on the nodes' own disks.
	Disks *files.Cluster
	// Steward repairs, verifies and garbage-collects the files on this node's disk.
	Steward *files.Steward
	// Bucket is nil unless S3 is configured.
	Bucket *files.S3

	copies *Copies
	logger *slog.Logger
}

// Options configure [New].
type Options struct {
	// Shelf is the directory of files on this node's disk.
	Shelf   *files.Shelf
	Nodes   files.Nodes
	Objects files.Objects
	// S3 is not used if its URL is empty.
	S3 files.S3Options
	// Cluster is the name under which this cluster claims the ownership of files in the bucket. Only the cluster that
	// owns a file deletes it.
	Cluster string
	Copies  *Copies
	// Generation increases each time that the node replaces a lost disk.
	Generation uint32
	Wall       clock.Wall
	Logger     *slog.Logger
}

// New creates the file stores of a node.
func New(opts Options) (Stores, error) {
	disks := files.NewCluster(opts.Shelf, opts.Nodes, opts.Logger)
	s := Stores{Store: disks, Disks: disks, Steward: files.NewSteward(disks, opts.Objects, opts.Wall, opts.Generation), copies: opts.Copies, logger: opts.Logger}
	if opts.S3.URL != "" {
		bucket, err := files.NewS3(disks, opts.S3)
		if err != nil {
			return Stores{}, err
		}
		bucket.SetCluster(opts.Cluster)
		bucket.SetCopies(opts.Copies)
		s.Store, s.Bucket = bucket, bucket
	}
	return s, nil
}

// MarkCopy records that an app is restored from a backup of another cluster. original is that cluster's name. MarkCopy
// makes the record even if this cluster has no bucket, because a bucket might be configured later.
func (s Stores) MarkCopy(ctx context.Context, app wire.AppID, original string) error {
	if err := s.copies.mark(ctx, app); err != nil || s.Bucket == nil {
		return err
	}
	ctx, cancel := context.WithTimeout(ctx, disclaimTimeout)
	defer cancel()
	if err := s.Bucket.Disclaim(ctx, app, original); err != nil {
		s.logger.Warn("the bucket may still name this cluster as the owner of a restored app's files", "app", app, "error", err)
	}
	return nil
}

// TakeOver makes this cluster the owner of an app's files in a bucket. It wraps [files.S3.TakeOver] with errors for the
// admin API.
func (s Stores) TakeOver(ctx context.Context, app wire.AppID, bucket string) error {
	if s.Bucket == nil {
		return adminapi.Conflict("this node has no bucket for files: set files.s3 in its configuration first")
	}
	if err := s.Bucket.TakeOver(ctx, app, bucket); err != nil {
		return adminapi.Conflict("%w", err)
	}
	return nil
}
