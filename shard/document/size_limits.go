package document

import (
	"bytes"
	"fmt"

	"github.com/quorate/quorate/shard/kernel"
)

// The size limits of a [Save] whose field Large is set. Each size includes both names and values.
const (
	// MaxObjectBytes bounds the total size of an object's columns (its visible fields).
	MaxObjectBytes = 1 << 20
	// MaxSecretBytes bounds the total size of an object's secrets (its hidden fields). An import stores 8 bytes there
	// for each object that a many-to-many relation refers to.
	MaxSecretBytes = 384 << 10
	// MaxSaveBytes bounds [Save.Size]. It allows for the largest object, plus the encoding overhead of the changes.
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

// CheckSize returns a refusal if the save does not fit into a command. The caller must not propose a refused save.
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

// Preview is a dry run of the save on an object with the given columns and secrets, each sorted by name. It returns the
// refusal, if there is one. It checks neither permissions nor unique values.
func (c *Save) Preview(columns, secrets []Column) kernel.Result {
	return c.change(&Document{Columns: columns, Secrets: secrets})
}

// checkObject refuses an object that is too large. If Large is not set, checkObject uses the original limits and error
// message of format level 4, so that old Raft logs replay identically.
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
	for _, column := range columns {
		size += len(column.Name) + len(column.Value)
	}
	return size
}

// Parts estimates how many values and containers a JSON text has, as a measure of the cost of decoding it. A JSON
// object is counted twice.
func Parts(text []byte) uint64 {
	return uint64(bytes.Count(text, []byte(",")) + 2*bytes.Count(text, []byte("{")))
}
