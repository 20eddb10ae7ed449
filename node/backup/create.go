package backup

import (
	"bytes"
	"context"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"slices"
	"time"

	"github.com/cespare/xxhash/v2"

	"github.com/quorate/quorate/cluster"
	"github.com/quorate/quorate/node/files"
	"github.com/quorate/quorate/wire"
)

// Source is a cluster of which a backup is made.
type Source interface {
	// Copy returns its frames, with the entries after the given ones where its logs have them.
	// Shard 0 stands for the meta group.
	Copy(ctx context.Context, after []Shard) (io.ReadCloser, error)
	// File returns what is in a file. It fails with files.ErrAbsent if no node has it.
	File(ctx context.Context, f File) (io.ReadCloser, error)
}

const (
	// chunkBytes is how large chunks of rows are on average, and partBytes those of files.
	chunkBytes, partBytes = 256 << 10, 2 << 20
	// sayEvery is how often progress is told.
	sayEvery = 5 * time.Second
)

// creation is a backup in the making.
type creation struct {
	*Archive
	m    Manifest
	have map[string]bool // names of the chunks that the place has
	said time.Time

	hasData bool // see [Catalog.isData]
}

// Create makes a backup. It reads everything, and stores what the archive does not have yet.
func (a *Archive) Create(ctx context.Context, from Source) (*Manifest, error) {
	c := &creation{Archive: a, m: Manifest{ID: a.opts.Wall().UTC().Format(idLayout)}, have: map[string]bool{}, said: time.Now()}
	leave, err := a.enter(ctx, writing, deleting)
	if err != nil {
		return nil, err
	}
	defer leave()
	names, err := a.place.List(ctx, chunksDir)
	if err != nil {
		return nil, fmt.Errorf("list the chunks: %w", err)
	}
	for _, name := range names {
		c.have[name] = true
	}
	before, err := a.Manifest(ctx, "")
	if err != nil {
		before = new(Manifest) // one that cannot be read is all the more reason for a new one
	}
	if err := c.shards(ctx, from, before); err != nil {
		return nil, err
	}
	if err := c.checkRebuilt(ctx, before); err != nil {
		return nil, err
	}
	if err := c.files(ctx, from, before); err != nil {
		return nil, err
	}
	text, err := json.Marshal(&c.m)
	if err == nil {
		_, err = a.write(ctx, manifestsDir+"/"+c.m.ID, text)
	}
	a.warnIfIncomplete(&c.m)
	return &c.m, err
}

func (c *creation) shards(ctx context.Context, from Source, before *Manifest) error {
	var after []Shard
	for _, s := range before.Shards {
		after = append(after, Shard{Life: s.Life, Index: s.Index})
	}
	if before.Meta != nil && !before.Offline {
		after = append(after, Shard{Life: cluster.Life{Shard: wire.MetaShard}, Index: before.Meta.Index})
	}
	r, err := from.Copy(ctx, after)
	if err != nil {
		return err
	}
	defer func() { _ = r.Close() }()
	_, catalog, err := readFrame(r)
	if err == nil {
		err = json.Unmarshal(catalog, &c.m.Catalog)
	}
	if err != nil {
		return err
	}
	if before.Cluster != "" && before.Cluster != c.m.Cluster {
		return fmt.Errorf("this location holds the backups of cluster %s: use another location for those of %s", before.Cluster, c.m.Cluster)
	}
	if err := c.checkMissing(before); err != nil {
		return err
	}
	c.m.Base = before.ID
	for i := range c.m.Shards {
		if err := c.shard(ctx, r, &c.m.Shards[i]); err != nil {
			return fmt.Errorf("shard %d: %w", c.m.Shards[i].Shard, err)
		}
	}
	return nil
}

func (c *creation) shard(ctx context.Context, r io.Reader, s *Shard) error {
	var rows []byte
	for {
		kind, content, err := readFrame(r)
		switch {
		case err != nil:
		case kind == FrameEnd:
			if !bytes.Equal(content, []byte{1}) {
				c.m.Base, s.Entries = "", nil
			}
			return c.store(ctx, rows, &s.Rows)
		case kind == FrameEntries:
			err = c.store(ctx, content, &s.Entries)
		default:
			err = EachRow(content, func(key, value []byte) (err error) {
				c.noteFile(key, value)
				c.hasData = c.hasData || c.m.isData(key, value)
				// Where a chunk ends depends on that row alone, so a change makes no other chunk a new one.
				if rows = AppendRow(rows, key, value); xxhash.Sum64(key)%chunkBytes < uint64(len(key)+len(value)) || len(rows) > partBytes {
					rows, err = rows[:0], c.store(ctx, rows, &s.Rows)
				}
				return err
			})
		}
		if err != nil {
			return err
		}
	}
}

// store adds a chunk to a list, and to the archive if that lacks it.
func (c *creation) store(ctx context.Context, data []byte, list *[]Chunk) error {
	if len(data) == 0 {
		return nil
	}
	chunk := c.chunkOf(data)
	*list = append(*list, chunk)
	if c.m.Bytes += int64(len(data)); time.Since(c.said) > sayEvery {
		c.said = time.Now()
		c.opts.Say("%d MiB read, %d MiB written", c.m.Bytes>>20, c.m.Added>>20)
	}
	if c.have[chunk.name()] {
		return nil
	}
	size, err := c.write(ctx, chunk.name(), data)
	c.have[chunk.name()] = true
	c.m.Added += int64(size)
	return err
}

// noteFile notes the files that a row names, if they are on the nodes' disks.
func (c *creation) noteFile(key, value []byte) {
	for at, content := range files.InRow(key, value) {
		if content.Bucket == "" {
			c.m.Files = append(c.m.Files, File{App: at.App, ID: at.ID, Sum: Chunk(content.Sum), Size: content.Size})
		}
	}
}

// files stores the files that the backup before does not have.
func (c *creation) files(ctx context.Context, from Source, before *Manifest) error {
	known := map[Chunk][]Chunk{}
	for _, f := range before.Files {
		if !f.Lost && !slices.ContainsFunc(f.Parts, func(part Chunk) bool { return !c.have[part.name()] }) {
			known[f.Sum] = f.Parts
		}
	}
	for i := range c.m.Files {
		f := &c.m.Files[i]
		if f.Parts = known[f.Sum]; f.Parts != nil {
			c.m.Bytes += f.Size
			continue
		}
		err := c.file(ctx, from, f)
		if f.Lost = errors.Is(err, files.ErrAbsent); f.Lost {
			c.opts.Say("file %s of app %s is not in the backup: no node has it", f.ID, f.App)
		} else if err != nil {
			return fmt.Errorf("file %s of app %s: %w", f.ID, f.App, err)
		}
	}
	return nil
}

func (c *creation) file(ctx context.Context, from Source, f *File) error {
	r, err := from.File(ctx, *f)
	if err != nil {
		return err
	}
	defer func() { _ = r.Close() }()
	hash := sha256.New()
	for left := f.Size; left > 0; left -= partBytes {
		part := make([]byte, min(left, partBytes))
		if _, err := io.ReadFull(io.TeeReader(r, hash), part); err != nil {
			return err
		}
		if err := c.store(ctx, part, &f.Parts); err != nil {
			return err
		}
	}
	if Chunk(hash.Sum(nil)) != f.Sum {
		return errors.New("the data from the node does not match the object's hash")
	}
	return nil
}
