package identity

import (
	"bytes"
	"crypto/rand"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"slices"
	"strings"

	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/quorate/quorate/internal/smallfile"
	"github.com/quorate/quorate/raftlog"
	"github.com/quorate/quorate/wire"
)

const (
	fileName     = "store.json" // in the node's directory
	secondDir    = "meta"       // where in it there is another one
	fileVersion  = 1
	maxFileBytes = 1 << 20
	idBytes      = 8
)

// Identity names the store in a node's directory, as store.json has it.
type Identity struct {
	Version    int         `json:"v"`
	Cluster    string      `json:"cluster"`
	Node       wire.NodeID `json:"node"`
	Store      string      `json:"store"`      // made at random, once
	Generation uint32      `json:"generation"` // 1 is the node's first store; each lost disk makes it one more

	// First are the stores of the cluster's first nodes, once founding has begun.
	// A store that came later has them from the node that let it in.
	First map[wire.NodeID]string `json:"first,omitempty"`

	// InUse is written before raft runs for the first time. From then on missing
	// data are lost data.
	InUse bool `json:"in_use,omitempty"`

	// GaveUp are the nodes that the operator has given up for ever, as said at the
	// last start. They may have come back since, so it is done once.
	GaveUp []wire.NodeID `json:"gave_up,omitempty"`
}

// New returns the identity of a new store.
func New(cluster string, node wire.NodeID, generation uint32) Identity {
	id := make([]byte, idBytes)
	_, _ = rand.Read(id) // never fails
	return Identity{Version: fileVersion, Cluster: cluster, Node: node, Store: hex.EncodeToString(id), Generation: generation}
}

// Directory is what a node finds where it keeps its data.
type Directory struct {
	Identity Identity // without a Store when there is none
	Second   Identity // the copy of it in meta, if that is of another store: the data do not belong together
	Data     []string // which of the parts are there
	Missing  []string // and which are not
}

// Whole tells whether the node has its memory. A directory from before stores
// had identities has data alone.
func (d *Directory) Whole() bool {
	return len(d.Missing) == 0 && (d.Identity.Store == "" || d.Identity.InUse)
}

// parts are the directories that a node keeps what it must not lose in.
func parts() []string { return []string{"log", "state", "meta"} }

// Look reads a node's directory. It need not be there.
func Look(fs vfs.FS, dir string) (Directory, error) {
	var d Directory
	for _, part := range parts() {
		names, err := fs.List(fs.PathJoin(dir, part))
		if err != nil && !errors.Is(err, os.ErrNotExist) {
			return d, fmt.Errorf("look for data: %w", err)
		}
		names = slices.DeleteFunc(names, func(name string) bool {
			return strings.HasPrefix(name, fileName) || strings.HasPrefix(name, marksName) || strings.HasPrefix(name, sumsName)
		})
		if len(names) > 0 {
			d.Data = append(d.Data, part)
		} else {
			d.Missing = append(d.Missing, part)
		}
	}
	var err error
	if d.Identity, err = read(fs, dir); err != nil {
		return d, err
	}
	second, err := read(fs, fs.PathJoin(dir, secondDir))
	switch {
	case err != nil:
		return d, err
	case d.Identity.Store == "": // copies of a directory may lack store.json
		d.Identity = second
	case second.Store != d.Identity.Store:
		d.Second = second
	}
	return d, nil
}

// read returns the identity in a directory. It has no Store when there is none.
func read(fs vfs.FS, dir string) (id Identity, err error) {
	path := fs.PathJoin(dir, fileName)
	data, err := readFile(fs, path)
	if errors.Is(err, os.ErrNotExist) {
		return id, nil
	}
	if err == nil {
		id, err = decode(data)
	}
	if _, damaged := errors.AsType[*json.SyntaxError](err); damaged {
		return Identity{}, fmt.Errorf("%s is damaged (%w): move it away and start the node again, which finds elsewhere what it said", path, err)
	}
	if err != nil {
		return Identity{}, fmt.Errorf("read %s: %w", path, err)
	}
	return id, nil
}

func readFile(fs vfs.FS, path string) ([]byte, error) { return smallfile.Read(fs, path, maxFileBytes) }

func decode(data []byte) (Identity, error) {
	var id Identity
	if len(data) > maxFileBytes {
		return id, fmt.Errorf("it has more than %d bytes", maxFileBytes)
	}
	var head struct {
		Version int `json:"v"`
	}
	if err := json.Unmarshal(data, &head); err != nil {
		return id, err
	}
	if head.Version != fileVersion {
		return id, fmt.Errorf("its version is %d, this program reads %d", head.Version, fileVersion)
	}
	d := json.NewDecoder(bytes.NewReader(data))
	d.DisallowUnknownFields()
	if err := d.Decode(&id); err != nil {
		return id, err
	}
	if id.Store == "" || id.Generation == 0 {
		return id, errors.New("it names no store")
	}
	return id, nil
}

// Save writes the identity into a directory, whole or not at all, and returns
// when it would survive a power cut. Of a store in use there is a second one in meta,
// so that data which are copied without store.json still say whose they are.
func (i Identity) Save(fs vfs.FS, dir string) error {
	data, err := json.MarshalIndent(i, "", "  ")
	if err != nil {
		return fmt.Errorf("encode %s: %w", fileName, err)
	}
	data = append(data, '\n')
	if err := smallfile.Replace(fs, dir, fileName, data); err != nil || !i.InUse {
		return err
	}
	second := fs.PathJoin(dir, secondDir)
	if err := fs.MkdirAll(second, 0o700); err != nil {
		return fmt.Errorf("make %s: %w", second, err)
	}
	if err := raftlog.SyncDir(fs, dir); err != nil { // who opens meta takes it for one that is there to stay
		return err
	}
	return smallfile.Replace(fs, second, fileName, data)
}

// PutAside moves all that a node wrote into a directory beside it, whose name it
// returns; empty when there was nothing.
func PutAside(fs vfs.FS, dir string) (string, error) {
	var found []string
	for _, name := range append(parts(), "stage", fileName) {
		if _, err := fs.Stat(fs.PathJoin(dir, name)); err == nil {
			found = append(found, name)
		}
	}
	if len(found) == 0 {
		return "", nil
	}
	var aside string
	for n := 1; ; n++ {
		aside = fs.PathJoin(dir, fmt.Sprintf("lost-%d", n))
		if _, err := fs.Stat(aside); errors.Is(err, os.ErrNotExist) {
			break
		}
	}
	if err := fs.MkdirAll(aside, 0o700); err != nil {
		return "", fmt.Errorf("make %s: %w", aside, err)
	}
	for _, name := range found {
		if err := fs.Rename(fs.PathJoin(dir, name), fs.PathJoin(aside, name)); err != nil {
			_ = fs.Remove(aside) // if nothing is in it
			return "", fmt.Errorf("put %s aside: %w", fs.PathJoin(dir, name), err)
		}
	}
	return aside, errors.Join(raftlog.SyncDir(fs, aside), raftlog.SyncDir(fs, dir))
}

// Aside returns the directories that PutAside has made.
func Aside(fs vfs.FS, dir string) (paths []string) {
	names, _ := fs.List(dir) // then there are none
	for _, name := range slices.Sorted(slices.Values(names)) {
		if strings.HasPrefix(name, "lost-") {
			paths = append(paths, fs.PathJoin(dir, name))
		}
	}
	return paths
}
