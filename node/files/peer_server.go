package files

import (
	"context"
	"errors"
	"io"

	"github.com/quorate/quorate/wire"
)

// Serve answers a stream that another node's Cluster has opened. It returns when the
// stream can be closed.
func (c *Cluster) Serve(ctx context.Context, from wire.NodeID, body []byte, s Stream) {
	r, err := decodeRequest(body)
	if err == nil && r.want == wantPut {
		err = c.receive(s)
	} else if err == nil {
		err = c.send(ctx, r, s)
	}
	if err != nil {
		_ = s.Send(failed(err)) // who asked has gone if this fails
	}
	if err != nil && !errors.Is(err, ErrAbsent) && !errors.Is(err, io.EOF) && ctx.Err() == nil {
		c.logger.Warn("a file was not handed to another node, or taken from it", "peer", from, "error", err)
	}
}

// receive takes a copy.
func (c *Cluster) receive(s Stream) error {
	if !take(c.received) {
		return ErrBusy
	}
	defer func() { <-c.received }()
	a, err := c.shelf.begin()
	if err != nil {
		return err
	}
	defer a.abort()
	for {
		m, err := s.Recv()
		switch {
		case err != nil:
			return err
		case len(m) > 0 && m[0] == pieceBytes:
			if _, err := a.Write(m[1:]); err != nil {
				return err
			}
		case len(m) > 0 && m[0] == pieceEnd:
			content, err := decodeContent(m[1:])
			if err == nil {
				err = a.commit(content)
			}
			if err == nil {
				err = s.Send([]byte{pieceDone})
			}
			return err
		default:
			return errMessage
		}
	}
}

// send hands a copy out, from some byte on.
func (c *Cluster) send(ctx context.Context, r request, s Stream) error {
	if !take(c.served) {
		return ErrBusy
	}
	defer func() { <-c.served }()
	copied, err := c.openHere(r.content)
	if err != nil {
		return err
	}
	defer func() { _ = copied.Close() }()
	copied.at = r.from
	piece := make([]byte, 1+readBytes)
	piece[0] = pieceBytes
	for ctx.Err() == nil {
		n, err := copied.Read(piece[1:])
		if errors.Is(err, io.EOF) {
			return s.Send([]byte{pieceEnd})
		}
		if err != nil {
			return c.damaged(r.content, err)
		}
		if err := s.Send(piece[:1+n]); err != nil {
			return err
		}
	}
	return nil
}

// openHere opens this node's own copy.
func (c *Cluster) openHere(content Content) (*blockReader, error) {
	r, err := c.shelf.open(content)
	if err != nil {
		return nil, c.damaged(content, err)
	}
	return r, nil
}
