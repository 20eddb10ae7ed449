package files

import (
	"cmp"
	"context"
	"errors"
	"io"
	"time"

	"github.com/quorate/quorate/node/data"
	"github.com/quorate/quorate/wire"
)

// Place is where a file belongs: which nodes have it follows from the object that
// names it.
type Place struct {
	App wire.AppID
	ID  string // of the object
}

// Why a file was not stored or cannot be read.
var (
	ErrAbsent = errors.New("files: no node that answers has this content")
	ErrTooFew = errors.New("files: too few nodes can store it now")
	ErrFull   = errors.New("files: the disk is full")
	ErrBusy   = errors.New("files: too many files are on their way at once")
	ErrBucket = errors.New("files: the bucket cannot be used")
	ErrSilent = errors.New("files: the store does not answer") // beside ErrBucket
	ErrShare  = errors.New("files: too many files of this app are on their way at once")
)

// Store is where the bytes of files are.
type Store interface {
	// Put stores all that r has. Once it returns, the content survives the loss of a
	// node. What has been read of r when it fails is gone.
	Put(ctx context.Context, at Place, r io.Reader) (Content, error)
	// Open returns a reader of what was stored at a place. It ends with ctx.
	Open(ctx context.Context, at Place, c Content) (io.ReadSeekCloser, error)

	// Begin returns the URL to which a client sends a file by itself, and what its object
	// says of the content from the beginning. Without a URL the file goes to a node, which
	// calls Put.
	Begin(ctx context.Context, at Place, life time.Duration) (url string, c Content, err error)
	// Link returns the URL from which a client gets a file by itself, for some minutes.
	// Without one a node calls Open.
	Link(ctx context.Context, at Place, c Content, how Served) (url string, err error)
	// Remove removes what no object names any more, where no [Steward] does it.
	Remove(ctx context.Context, at Place, c Content) error
}

// Served is how a file is handed to a client.
type Served struct {
	Method            string // GET or HEAD
	Type, Disposition string // the headers that say what it is
}

func (at Place) key() string { return string(at.App) + "/" + at.ID }

func (at Place) object() data.Place { return data.Place{App: at.App, Class: Class, ID: at.ID} }

func (at Place) compare(other Place) int {
	return cmp.Or(cmp.Compare(at.App, other.App), cmp.Compare(at.ID, other.ID))
}
