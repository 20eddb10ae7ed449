package raftlog

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"math/rand/v2"
	"slices"
	"time"

	"github.com/cockroachdb/pebble/v2"
	"github.com/cockroachdb/pebble/v2/sstable"
	"github.com/cockroachdb/pebble/v2/sstable/block"
	"github.com/cockroachdb/pebble/v2/sstable/block/blockkind"
	"github.com/cockroachdb/pebble/v2/sstable/colblk"
)

const (
	// usageSamples is the number of rows to sample. It gives a standard error of at most 3% of the store's size.
	usageSamples = 256
	// minSampleStride is the least number of bytes that one sample stands for.
	minSampleStride = 128 << 10
	// sampleWork is the CPU time that each sample charges to [Stores.Pacer], which throttles background work.
	sampleWork = 200 * time.Microsecond
	// sampleBuffers is the size of the buffer pool. An iterator holds several blocks at once: two index blocks, and a
	// data block before and after decompression.
	sampleBuffers = 5
)

// StateUsage estimates what the tables of the state store hold, in bytes.
type StateUsage struct {
	Disk    uint64
	Deleted uint64 // the part of Disk that holds deleted rows, or the old values of shortened rows
	Live    uint64 // the current rows, before compression
}

// StateUsage reads a sample of the rows on disk, and compares each with its current value. It writes nothing, and must
// return before Close is called.
//
// Pebble's own estimates are not accurate enough. They miss deletions that are still in memory, rows in level 0, and
// rows that were emptied, such as a recalled message.
func (s *Stores) StateUsage(ctx context.Context) (StateUsage, error) {
	return s.usageOf(ctx, []byte{0}, aboveAllKeys())
}

// usageOf is like StateUsage, but covers only the keys from first to last.
func (s *Stores) usageOf(ctx context.Context, first, last []byte) (_ StateUsage, err error) {
	current, err := s.state.NewIter(nil) // the open iterator also keeps the tables from being deleted
	if err != nil {
		return StateUsage{}, err
	}
	defer func() { err = errors.Join(err, current.Close()) }()
	levels, err := s.state.SSTables(pebble.WithKeyRangeFilter(first, last), pebble.WithApproximateSpanBytes())
	if err != nil {
		return StateUsage{}, fmt.Errorf("list the tables of the state store: %w", err)
	}
	tables := slices.Concat(levels...)
	p := sampler{
		current: current, first: first, last: last, pace: s.pacer.Wait,
		random: rand.New(rand.NewPCG(1, 1)), // the same store must give the same estimate
	}
	p.buffers.Init(sampleBuffers)
	defer p.buffers.Release()
	for i := range tables {
		p.usage.Disk += tables[i].ApproximateSpanBytes
	}
	p.stride = max(p.usage.Disk/usageSamples, minSampleStride)
	var unsampled uint64
	for i := range tables {
		t := &tables[i]
		if unsampled += t.ApproximateSpanBytes; unsampled < p.stride {
			continue
		}
		path := s.fs.PathJoin(s.fs.PathDir(s.stageDir), s.stateMonitor.name, t.BackingSSTNum.String()+".sst")
		f, err := s.fs.Open(path)
		if err == nil {
			err = readTable(ctx, s, f, func(r *sstable.Reader) error { return p.sampleTable(ctx, r, t, unsampled/p.stride) })
		}
		if err != nil && !errors.Is(err, fs.ErrNotExist) { // a table that is newer than the iterator may be gone
			return StateUsage{}, fmt.Errorf("sample %s: %w", path, err)
		}
		unsampled %= p.stride
	}
	return p.usage, nil
}

// sampler picks rows with a probability in proportion to their size on the disk.
type sampler struct {
	current     *pebble.Iterator // reads the current value of a sampled row
	first, last []byte
	pace        func(context.Context, time.Duration) error
	random      *rand.Rand
	stride      uint64 // the bytes that each sample stands for
	usage       StateUsage
	buffers     block.BufferPool
}

// dataBlock describes one data block of a table. Its keys are in the range (after, last].
type dataBlock struct {
	after, last []byte
	size        uint64
}

// sampleTable adds the given number of samples from one table to the estimate.
func (p *sampler) sampleTable(ctx context.Context, r *sstable.Reader, t *pebble.SSTableInfo, samples uint64) error {
	properties, err := r.ReadPropertiesBlock(ctx, nil)
	if err != nil {
		return err
	}
	expansion := float64(properties.RawKeySize+properties.RawValueSize) / float64(max(properties.DataSize, 1))
	blocks, err := dataBlocks(ctx, r)
	if err != nil {
		return err
	}
	outside := func(b dataBlock, first, last []byte) bool {
		return bytes.Compare(b.last, first) < 0 || bytes.Compare(b.after, last) >= 0
	}
	blocks = slices.DeleteFunc(blocks, func(b dataBlock) bool { // after an install, a table may be only part of its file
		return outside(b, p.first, p.last) || outside(b, t.Smallest.UserKey, t.Largest.UserKey)
	})
	var total, skippedBytes uint64
	for _, b := range blocks {
		total += b.size
	}
	rows, err := r.NewPointIter(ctx, sstable.IterOptions{
		Env:            sstable.ReadEnv{Block: block.ReadEnv{BufferPool: &p.buffers}},
		ReaderProvider: sstable.MakeTrivialReaderProvider(r), BlobContext: sstable.AssertNoBlobHandles,
	})
	if err != nil {
		return err
	}
	for i := uint64(0); i < samples && total > 0 && err == nil; i++ {
		for at := (i*total + p.random.Uint64N(total)) / samples; skippedBytes+blocks[0].size <= at; {
			skippedBytes, blocks = skippedBytes+blocks[0].size, blocks[1:]
		}
		err = errors.Join(p.sampleBlock(rows, blocks[0], expansion), p.pace(ctx, sampleWork))
	}
	return errors.Join(err, rows.Close())
}

// sampleBlock picks one random row of a block, and adds it to the estimate as live or deleted. The parameter expansion
// is the table's compression ratio. Tombstones and overwritten rows are not added at all: every busy store has many of
// them, and ordinary compactions remove them. The exception is a row whose new value is less than half as long as the
// old one. The difference counts as deleted.
func (p *sampler) sampleBlock(rows sstable.Iterator, b dataBlock, expansion float64) error {
	var key, value []byte
	seen, isRow := 0, false
	for kv := rows.SeekGE(slices.Concat(b.after, []byte{0}), 0); kv != nil && bytes.Compare(kv.K.UserKey, b.last) <= 0; kv = rows.Next() {
		v, _, err := kv.Value(nil)
		if err != nil {
			return err
		}
		size := len(kv.K.UserKey) + len(v)
		if seen += size; p.random.IntN(seen) < size {
			key, value = append(key[:0], kv.K.UserKey...), append(value[:0], v...)
			isRow = kv.Kind() == pebble.InternalKeyKindSet || kv.Kind() == pebble.InternalKeyKindSetWithDelete
		}
	}
	if !isRow {
		return rows.Error()
	}
	if !p.current.SeekPrefixGE(key) {
		p.usage.Deleted += p.stride
		return p.current.Error()
	}
	currentValue, err := p.current.ValueAndErr()
	if bytes.Equal(currentValue, value) {
		p.usage.Live += uint64(float64(p.stride) * expansion)
	} else if len(currentValue) < len(value)/2 {
		p.usage.Deleted += uint64(float64(p.stride) * float64(len(value)-len(currentValue)) / float64(len(key)+len(value)))
	}
	return err
}

// dataBlocks lists the data blocks of a table by reading its index. It supports only the columnar index layout, which
// [pebbleFormat] uses.
func dataBlocks(ctx context.Context, r *sstable.Reader) (blocks []dataBlock, _ error) {
	layout, err := r.Layout()
	if err != nil || !layout.Format.BlockColumnar() {
		return nil, err
	}
	var after []byte
	for _, handle := range layout.Index {
		buffer, err := r.BlockReader().Read(ctx, block.NoReadEnv, nil, handle, blockkind.Index, func(*block.Metadata, []byte) error { return nil })
		if err != nil {
			return nil, err
		}
		var index colblk.IndexIter
		err = index.Init(r.Comparer, buffer.BlockData(), sstable.NoTransforms)
		for ok := err == nil && index.First(); ok; ok = index.Next() {
			last := bytes.Clone(index.Separator())
			blocks, after = append(blocks, dataBlock{after, last, layout.Data[len(blocks)].Length}), last
		}
		buffer.Release()
		if err != nil {
			return nil, err
		}
	}
	return blocks, nil
}
