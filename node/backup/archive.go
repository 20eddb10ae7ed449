package backup

import (
	"cmp"
	"context"
	"crypto/cipher"
	"crypto/hmac"
	"crypto/rand"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"sync"
	"time"

	"github.com/quorate/quorate/clock"
	"github.com/quorate/quorate/node/files"
)

var errNewer = errors.New("it was written by a later version: upgrade this program")

// ErrNone reports that a location has no backups, or not the requested one.
var ErrNone = errors.New("there is no backup")

// Archive is the set of backups in one location.
type Archive struct {
	location Place
	opts     Options
	cipher   cipher.AEAD // nil if the archive is not encrypted
	nameKey  []byte      // the HMAC key for chunk names
	warned   sync.Map    // the damaged files that were already reported; a restore reads each several times
}

// Options configure an Archive.
type Options struct {
	Wall clock.Wall
	// Passphrase encrypts a new archive, and opens an encrypted one.
	Passphrase string
	// Make creates the archive if the location has none.
	Make bool
	// AllowMissingShards permits creating and restoring a backup that lacks shards.
	AllowMissingShards bool
	// KeepFor is recorded in new backups: see [Manifest].
	KeepFor time.Duration
	// Cache may be shared with an earlier Archive of the same location.
	Cache *Cache
	// Say receives progress messages and warnings, such as about damage that a read has corrected.
	Say func(format string, args ...any)
}

const keyName = "key"

// Open opens an archive.
func Open(ctx context.Context, place Place, opts Options) (*Archive, error) {
	if opts.Wall == nil {
		opts.Wall = clock.System
	}
	if opts.Say == nil {
		opts.Say = func(string, ...any) {}
	}
	opts.Cache = cmp.Or(opts.Cache, new(Cache))
	a := &Archive{location: place, opts: opts}
	text, _, err := a.load(ctx, keyName)
	if errors.Is(err, fs.ErrNotExist) {
		return a, a.initialize(ctx)
	}
	var l keyFile
	if err == nil {
		err = json.Unmarshal(text, &l)
	}
	switch {
	case err != nil:
		return nil, fmt.Errorf("read the file %s: %w", keyName, err)
	case l.Salt == nil && opts.Passphrase != "":
		return nil, errors.New("these backups are not encrypted: omit the passphrase, or use another location for encrypted backups")
	case l.Salt != nil && opts.Passphrase == "":
		return nil, ErrEncrypted
	case l.Salt != nil && !hmac.Equal(a.deriveKeys(l.Salt), l.Check):
		return nil, errors.New("wrong passphrase for these backups")
	}
	return a, nil
}

func (a *Archive) initialize(ctx context.Context) error {
	switch ids, err := a.IDs(ctx); {
	case err != nil:
		return err
	case len(ids) > 0:
		return fmt.Errorf("the file %s is missing beside the backups: copy it, too", keyName)
	case !a.opts.Make:
		return ErrNone
	}
	var l keyFile
	if a.opts.Passphrase != "" {
		l.Salt = []byte(rand.Text())
		l.Check = a.deriveKeys(l.Salt)
	}
	text, _ := json.Marshal(l) // never fails
	return a.location.Put(ctx, keyName, encodeParity(text))
}

func (a *Archive) load(ctx context.Context, name string) (content []byte, repaired bool, _ error) {
	file, err := a.location.Get(ctx, name)
	if err != nil {
		return nil, false, err
	}
	return decodeParity(file)
}

// Chunk is the hash of a chunk.
type Chunk [sha256.Size]byte

const chunksDir = "chunks"

// storedChunks returns the names of the chunks in the location.
func (a *Archive) storedChunks(ctx context.Context) (map[string]bool, error) {
	names, err := a.location.List(ctx, chunksDir)
	if err != nil {
		return nil, fmt.Errorf("list the chunks: %w", err)
	}
	stored := make(map[string]bool, len(names))
	for _, name := range names {
		stored[name] = true
	}
	return stored, nil
}

func (a *Archive) chunkOf(data []byte) Chunk {
	h := hmac.New(sha256.New, a.nameKey)
	h.Write(data)
	return Chunk(h.Sum(nil))
}

func (c Chunk) name() string { return fmt.Sprintf("%s/%x/%x", chunksDir, c[:1], c[:]) }

// MarshalText implements encoding.TextMarshaler.
func (c Chunk) MarshalText() ([]byte, error) { return hex.AppendEncode(nil, c[:]), nil }

// UnmarshalText implements encoding.TextUnmarshaler.
func (c *Chunk) UnmarshalText(text []byte) error {
	sum, err := files.ParseSum(string(text))
	*c = Chunk(sum)
	return err
}
