package files

import (
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"time"

	"github.com/quorate/quorate/wire"
)

// Open implements Store.
func (c *Cluster) Open(ctx context.Context, at Place, content Content) (io.ReadSeekCloser, error) {
	if content.Bucket != "" {
		return nil, fmt.Errorf("%w: %s: this node has no files.s3", ErrBucket, content.Bucket) // it is not absent: this node is not configured as it was
	}
	if err := c.gets.enter(at.App); err != nil {
		return nil, err
	}
	r := &reader{c: c, ctx: ctx, app: at.App, content: content, left: slices.Clone(c.nodes.Of(at))}
	if i := slices.Index(r.left, c.nodes.Self()); i > 0 { // the shortest way first
		r.left[0], r.left[i] = r.left[i], r.left[0]
	}
	r.left = append(r.left, c.nodes.Others(at)...)
	if err := r.next(); err != nil {
		return nil, errors.Join(err, r.Close())
	}
	return r, nil
}

// reader reads a file from one copy after another, until one of them has all of it.
type reader struct {
	c       *Cluster
	ctx     context.Context //nolint:containedctx // it is the reader's life, as Open says
	app     wire.AppID
	content Content
	left    []wire.NodeID // that were not tried
	from    io.ReadCloser // the copy that is read
	here    bool          // it is this node's
	begin   func(at int64) (io.ReadCloser, error)
	at      int64
	closed  bool
}

// next goes on with the next copy that there is.
func (r *reader) next() error {
	var errs []error
	for len(r.left) > 0 && r.ctx.Err() == nil {
		node := r.left[0]
		r.left = r.left[1:]
		r.begin = func(at int64) (io.ReadCloser, error) { return r.c.get(r.ctx, node, r.content, at) }
		if r.here = node == r.c.nodes.Self(); r.here {
			r.begin = func(at int64) (io.ReadCloser, error) {
				here, err := r.c.openHere(r.content)
				if err != nil {
					return nil, err
				}
				here.at = at
				return here, nil
			}
		}
		from, err := r.begin(r.at)
		if err == nil {
			r.from = from
			return nil
		}
		errs = append(errs, err)
	}
	return errors.Join(append(errs, ErrAbsent)...)
}

// Read implements io.Reader.
func (r *reader) Read(p []byte) (int, error) {
	if r.at >= r.content.Size {
		return 0, io.EOF
	}
	for {
		if err := r.resume(); err != nil {
			return 0, err
		}
		n, err := r.from.Read(p)
		r.at += int64(n)
		if n > 0 {
			return n, nil // an error comes again
		}
		if err != nil {
			r.stop()
			r.begin = nil
			if r.here {
				_ = r.c.damaged(r.content, err) // another copy takes its place
			}
		}
	}
}

// resume opens the copy again after a Seek, or the next one after a failure.
func (r *reader) resume() error {
	if r.from != nil {
		return nil
	}
	if r.begin != nil {
		if from, err := r.begin(r.at); err == nil {
			r.from = from
			return nil
		}
	}
	return r.next()
}

// Seek implements io.Seeker.
func (r *reader) Seek(offset int64, whence int) (int64, error) {
	switch whence {
	case io.SeekCurrent:
		offset += r.at
	case io.SeekEnd:
		offset += r.content.Size
	}
	if offset < 0 {
		return 0, errors.New("files: a place before the beginning")
	}
	if offset != r.at {
		r.at = offset
		r.stop()
	}
	return offset, nil
}

func (r *reader) stop() {
	if r.from != nil {
		_ = r.from.Close()
		r.from = nil
	}
}

// Close implements io.Closer.
func (r *reader) Close() error {
	if !r.closed {
		r.closed = true
		r.stop()
		r.c.gets.leave(r.app)
	}
	return nil
}

// get reads the copy of another node. It returns when the first piece is there.
func (c *Cluster) get(ctx context.Context, node wire.NodeID, content Content, from int64) (io.ReadCloser, error) {
	s, err := c.nodes.Open(ctx, node, request{want: wantGet, content: content, from: from}.encode())
	if err != nil {
		return nil, err
	}
	f := &fetched{s: s, stop: context.AfterFunc(ctx, func() { _ = s.Close() })}
	if f.piece, f.err = f.recv(); f.err != nil && !errors.Is(f.err, io.EOF) {
		return nil, errors.Join(f.err, f.Close())
	}
	return f, nil
}

// fetched is a copy that comes from another node.
type fetched struct {
	s     Stream
	stop  func() bool
	piece []byte
	err   error
}

func (f *fetched) recv() ([]byte, error) {
	late := time.AfterFunc(stalled, func() { _ = f.s.Close() })
	defer late.Stop()
	m, err := f.s.Recv()
	switch {
	case errors.Is(err, io.EOF):
		return nil, io.ErrUnexpectedEOF // its end has a message of its own
	case err != nil:
		return nil, err
	case len(m) > 1 && m[0] == pieceBytes:
		return m[1:], nil
	case len(m) == 1 && m[0] == pieceEnd:
		return nil, io.EOF
	case len(m) > 0 && m[0] == pieceFailed:
		return nil, reasonOf(m)
	default:
		return nil, errMessage
	}
}

// Read implements io.Reader.
func (f *fetched) Read(p []byte) (int, error) {
	if len(f.piece) == 0 && f.err == nil {
		f.piece, f.err = f.recv()
	}
	if len(f.piece) == 0 {
		return 0, f.err
	}
	n := copy(p, f.piece)
	f.piece = f.piece[n:]
	return n, nil
}

// Close implements io.Closer.
func (f *fetched) Close() error {
	f.stop()
	return f.s.Close()
}
