package identity

import (
	"encoding/json"
	"errors"
	"fmt"
	"os"

	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/quorate/quorate/cluster"
	"github.com/quorate/quorate/internal/smallfile"
)

const (
	companyName    = "nodes.json"
	companyVersion = 1
)

// Company are the cluster's nodes as one of them has last seen them. It asks them at its start,
// before it can read the meta group: those in its configuration may all have been replaced.
type Company struct {
	Version int            `json:"v"`
	Index   uint64         `json:"index"` // of the table that they are from
	Nodes   []cluster.Node `json:"nodes"`
}

// ReadCompany reads the list in a node's directory; without one it is empty.
func ReadCompany(fs vfs.FS, dir string) (*Company, error) {
	path := fs.PathJoin(dir, companyName)
	c := new(Company)
	data, err := readFile(fs, path)
	if err == nil {
		err = json.Unmarshal(data, c)
	}
	if err != nil && !errors.Is(err, os.ErrNotExist) {
		return new(Company), fmt.Errorf("read %s: %w", path, err)
	}
	return c, nil
}

// Save writes the list into a node's directory, whole or not at all.
func (c Company) Save(fs vfs.FS, dir string) error {
	c.Version = companyVersion
	data, err := json.MarshalIndent(c, "", "  ")
	if err != nil {
		return fmt.Errorf("encode %s: %w", companyName, err)
	}
	return smallfile.Replace(fs, dir, companyName, append(data, '\n'))
}
