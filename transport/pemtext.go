package transport

import (
	"bytes"
	"encoding/pem"
	"fmt"
	"unicode"

	"github.com/quorate/quorate/internal/bom"
)

// readPEM returns the PEM blocks in text. It tolerates the indentation and byte-order marks that editors and pasting
// add, even a mark between two concatenated files. It returns an error for a corrupt block.
//
// The standard library's decoder silently skips a block that is indented, follows a byte-order mark or is corrupt. A
// skipped CA certificate would be noticed only when a node is refused.
func readPEM(text []byte) ([]*pem.Block, error) {
	var blocks []*pem.Block
	var current []byte // the block so far
	first, n := 0, 0   // line numbers of the block's start and of the current line
	finish := func() error {
		block, _ := pem.Decode(current)
		if block == nil && current != nil {
			return fmt.Errorf("the PEM block that begins in line %d is damaged or not complete", first)
		}
		if block != nil {
			blocks = append(blocks, block)
		}
		return nil
	}
	for line := range bytes.Lines(bom.Decode(text)) {
		n++
		line = bytes.TrimFunc(line, func(r rune) bool { return unicode.IsSpace(r) || r == '\ufeff' })
		if bytes.HasPrefix(line, []byte("-----BEGIN ")) {
			if err := finish(); err != nil {
				return nil, err
			}
			current, first = []byte{}, n
		}
		if current != nil {
			current = append(append(current, line...), '\n')
		}
	}
	return blocks, finish()
}
