package filestore

import (
	"log/slog"

	"github.com/quorate/quorate/clock"
	"github.com/quorate/quorate/node/files"
)

// Stores are the file stores of a node. The caller runs their background jobs.
type Stores struct {
	// Store takes new files. It is Bucket if there is one, else Disks.
	files.Store

	// Disks stores files on the nodes' own disks.
	Disks *files.Cluster
	// Steward repairs, checks and collects the files on this node's disk.
	Steward *files.Steward
	// Bucket is nil unless S3 is configured.
	Bucket *files.S3
}

// Options configure [New].
type Options struct {
	// Shelf is the directory of files on this node's disk.
	Shelf   *files.Shelf
	Nodes   files.Nodes
	Objects files.Objects
	// S3 is not used if its URL is empty.
	S3 files.S3Options
	// Cluster is the name under which files in the bucket are claimed.
	Cluster string
	// Generation is that of the node's store.
	Generation uint32
	Wall       clock.Wall
	Logger     *slog.Logger
}

// New creates the file stores of a node.
func New(opts Options) (Stores, error) {
	disks := files.NewCluster(opts.Shelf, opts.Nodes, opts.Logger)
	s := Stores{Store: disks, Disks: disks, Steward: files.NewSteward(disks, opts.Objects, opts.Wall, opts.Generation)}
	if opts.S3.URL != "" {
		bucket, err := files.NewS3(disks, opts.S3)
		if err != nil {
			return Stores{}, err
		}
		bucket.SetCluster(opts.Cluster)
		s.Store, s.Bucket = bucket, bucket
	}
	return s, nil
}
