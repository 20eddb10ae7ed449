package files

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"slices"
	"time"

	"github.com/quorate/quorate/clock"
	"github.com/quorate/quorate/node/data"
	"github.com/quorate/quorate/shard/jsonop"
)

const (
	// UploadLife is how long after a client has said that a file comes it may begin to send it.
	UploadLife = 24 * time.Hour
	// late is how long after that what it has begun may still arrive, and more.
	late = 24 * time.Hour
	// maxEnded is how many uploads are ended before the next look at the objects.
	maxEnded = 1000
)

// NotArrived is the condition that holds for a file whose content has not come to a node.
const NotArrived = `{"` + ColumnContent + `.sha256":{"$exists":false}}`

// TooLargeError says that a file in a bucket has more bytes than its app allowed when it began.
type TooLargeError struct{ Most int64 }

func (e *TooLargeError) Error() string {
	return fmt.Sprintf("files: it has more than %d bytes", e.Most)
}

// Uploads are files of which clients have said that they come. The object is there first, and says
// until when the content may come; if it does not, the object goes.
type Uploads struct {
	Store   Store
	Objects data.Store
}

// Forget removes a file's object, and its content where nobody else would: before, so that it can be done again. On
// the nodes' own disks content goes when no object has named it for a day.
func (u Uploads) Forget(ctx context.Context, at Place, condition json.RawMessage) error {
	o, err := u.Objects.Get(ctx, at.object(), data.Asker{Node: true})
	if err != nil {
		return err
	}
	if content, ok := ContentOf(o.Columns[ColumnContent]); ok {
		if err := u.Store.Remove(ctx, at, content); err != nil {
			return err
		}
	}
	return u.Objects.Delete(ctx, at.object(), data.Asker{Node: true}, condition)
}

// Measure removes a file that went past the nodes and is larger than its app allowed then, with a
// TooLargeError. Once nobody can send it anew, that is seen to.
func (u Uploads) Measure(ctx context.Context, at Place, o *data.Object, now time.Time) error {
	content, _ := ContentOf(o.Columns[ColumnContent])
	if content.Bucket == "" || content.Size == 0 {
		return nil
	}
	from, err := u.Store.Open(ctx, at, content)
	if err != nil {
		return err
	}
	defer func() { _ = from.Close() }()
	size, err := from.Seek(0, io.SeekEnd)
	if err != nil {
		return fmt.Errorf("measure a file: %w", err)
	}
	if size > content.Size {
		return errors.Join(&TooLargeError{content.Size}, u.Forget(ctx, at, nil))
	}
	if !now.After(time.UnixMilli(o.Created).Add(UploadLife)) {
		return nil
	}
	_, err = u.Objects.Save(ctx, &data.Save{Place: at.object(), By: data.Asker{Node: true}, Changes: []data.Change{
		{Path: ColumnContent, Op: jsonop.Set, Value: Content{Bucket: content.Bucket}.Column()},
	}})
	return err
}

// End sees to a file that can come no more: if it has not come, or is too large, it is removed.
func (u Uploads) End(ctx context.Context, at Place, now time.Time) (removed bool, err error) {
	o, err := u.Objects.Get(ctx, at.object(), data.Asker{Node: true})
	if err != nil {
		return false, err
	}
	column := o.Columns[ColumnContent]
	if until := BegunUntil(column); until == 0 || !isOver(until, now) {
		return false, nil // it has come meanwhile
	}
	condition := json.RawMessage(NotArrived)
	if _, elsewhere := ContentOf(column); elsewhere {
		err = u.Measure(ctx, at, o, now)
		if large := new(*TooLargeError); errors.As(err, large) {
			return true, nil
		}
		if !errors.Is(err, ErrAbsent) {
			return false, err
		}
	}
	err = u.Forget(ctx, at, condition)
	return err == nil, err
}

func isOver(until int64, now time.Time) bool { return now.After(time.UnixMilli(until).Add(late)) }

// Begun are the objects of uploads.
type Begun interface {
	// EachBegun calls f with those of which this node leads the shard, and until when each may
	// come, until f returns false.
	EachBegun(f func(at Place, until int64) bool) error
}

// Run ends uploads from time to time, until ctx is done.
func (u Uploads) Run(ctx context.Context, begun Begun, wall clock.Wall, logger *slog.Logger) {
	for wait := firstWalk; clock.Sleep(ctx, wait) == nil; wait = walkEvery {
		ended, failed, err := u.endAll(ctx, begun, wall())
		if ended > 0 {
			logger.Info("uploads that were not finished have ended", "number", ended)
		}
		if err != nil && ctx.Err() == nil {
			logger.Warn("uploads that were not finished have not ended, later they do", "number", failed, "error", err)
		}
	}
}

// endAll ends those whose time is over, some at a time, and tells how many it could not end, and why not the
// first of them. Where a bucket is in the way, the others have their turn. Where it is the cluster, all wait.
func (u Uploads) endAll(ctx context.Context, begun Begun, now time.Time) (ended, failed int, err error) {
	inRow := 0
	u.Store = &askedOnce{Store: u.Store}
	for over := []Place{{}}; len(over) > 0; {
		var unread error
		over, unread = nextOver(ctx, begun, now, over[len(over)-1])
		err = cmp.Or(err, unread)
		for _, at := range over {
			removed, one := u.End(ctx, at, now)
			if removed {
				ended++
			}
			if removed || one == nil || errors.Is(one, data.ErrNotFound) || errors.Is(one, data.ErrCondition) {
				inRow = 0
				continue
			}
			failed++
			err = cmp.Or(err, one)
			if !errors.Is(one, ErrBucket) {
				inRow++
			}
			if inRow > maxInRow || ctx.Err() != nil {
				return ended, failed, err
			}
		}
	}
	return ended, failed, err
}

// askedOnce is a store that is not asked for the content of a bucket any more once it gave no answer: each
// question would wait for as long.
type askedOnce struct {
	Store
	silent error
}

// Open implements Store.
func (s *askedOnce) Open(ctx context.Context, at Place, c Content) (io.ReadSeekCloser, error) {
	if c.Bucket != "" && s.silent != nil {
		return nil, s.silent
	}
	from, err := s.Store.Open(ctx, at, c)
	return from, s.heard(err)
}

// Remove implements Store.
func (s *askedOnce) Remove(ctx context.Context, at Place, c Content) error {
	if c.Bucket != "" && s.silent != nil {
		return s.silent
	}
	return s.heard(s.Store.Remove(ctx, at, c))
}

func (s *askedOnce) heard(err error) error {
	if errors.Is(err, ErrSilent) {
		s.silent = err
	}
	return err
}

// nextOver returns the first ones after a place whose time is over.
func nextOver(ctx context.Context, begun Begun, now time.Time, after Place) (over []Place, err error) {
	cut := func() {
		slices.SortFunc(over, Place.compare)
		over = over[:min(len(over), maxEnded)]
	}
	err = begun.EachBegun(func(at Place, until int64) bool {
		if isOver(until, now) && at.compare(after) > 0 {
			over = append(over, at)
		}
		if len(over) == 2*maxEnded {
			cut()
		}
		return ctx.Err() == nil
	})
	cut()
	return over, err
}
