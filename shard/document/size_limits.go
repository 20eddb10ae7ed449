package document

import (
	"bytes"
	"fmt"

	"github.com/quorate/quorate/shard/kernel"
)

// The size limits of a [Save] with Large. Sizes are those of names and stored values together.
const (
	// MaxObjectBytes bounds the columns of an object.
	MaxObjectBytes = 1 << 20
	// MaxSecretBytes bounds its secrets. An import keeps 8 bytes there for each member of a relation.
	MaxSecretBytes = 384 << 10
	// MaxSaveBytes bounds [Save.Size]: the largest object, and the framing of its changes.
	MaxSaveBytes = MaxObjectBytes + MaxSecretBytes + 32<<10

	// maxSmallSave bounds the size of a save without Large. Earlier releases accept commands of up to 192 KiB.
	maxSmallSave = 176 << 10
)

// Size returns the approximate size of the command in bytes.
func (c *Save) Size() int {
	size := sizeOf(c.Secrets)
	for i := range c.Changes {
		size += len(c.Changes[i].Path) + len(c.Changes[i].Value) + 8
	}
	return size
}

// CheckSize refuses a save that does not fit into a command. The caller must not propose it.
func (c *Save) CheckSize() kernel.Result {
	switch size := c.Size(); {
	case len(c.Changes) > maxChanges:
		return kernel.Refuse(kernel.Limit, fmt.Sprintf("an object has at most %d columns, and one save at most %d operations", maxColumns, maxChanges))
	case size > MaxSaveBytes:
		return kernel.Refuse(kernel.Limit, tooLarge)
	case size > maxSmallSave && !c.Large:
		return kernel.Refuse(kernel.Limit, "an object has at most 128 KiB until all nodes are upgraded")
	default:
		return kernel.Result{}
	}
}

// Preview returns the refusal that the changes would get on an object with these columns and
// secrets, each sorted by name. It checks neither rights nor unique values.
func (c *Save) Preview(columns, secrets []Column) kernel.Result {
	return c.change(&Document{Columns: columns, Secrets: secrets})
}

// checkObject refuses an object that is too large. Without Large, it uses the limits and the message of format level 4,
// so that old logs replay identically.
func (c *Save) checkObject(d *Document) kernel.Result {
	columns, secrets := sizeOf(d.Columns), sizeOf(d.Secrets)
	tooMany := len(d.Columns) > maxColumns || len(d.Secrets) > maxColumns
	switch {
	case !c.Large && (tooMany || columns+secrets > MaxBytes):
		return kernel.Refuse(kernel.Limit, "an object has at most 128 KiB and 1000 columns")
	case tooMany:
		return kernel.Refuse(kernel.Limit, fmt.Sprintf("an object has at most %d columns: keep related values in one column", maxColumns))
	case columns > MaxObjectBytes:
		return kernel.Refuse(kernel.Limit, tooLarge)
	case secrets > MaxSecretBytes:
		return kernel.Refuse(kernel.Limit, fmt.Sprintf("what the server keeps about an object has at most %d KiB", MaxSecretBytes>>10))
	default:
		return kernel.Result{}
	}
}

const tooLarge = "an object has at most 1 MiB: keep large values in files, and large relations in a class of their own"

func sizeOf(columns []Column) (size int) {
	for _, one := range columns {
		size += len(one.Name) + len(one.Value)
	}
	return size
}

// Parts estimates how many values and containers a JSON text has. An object counts twice.
func Parts(text []byte) uint64 {
	return uint64(bytes.Count(text, []byte(",")) + 2*bytes.Count(text, []byte("{")))
}
