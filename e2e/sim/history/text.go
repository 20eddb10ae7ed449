package history

import (
	"fmt"
	"strings"

	"github.com/quorate/quorate/wire"
)

// Everybody appears in the mentions of a message that mentions all members.
const Everybody wire.UserID = "*"

// filler is the padding character.
const filler = "x"

// Pad appends a space and n filler characters to text.
func Pad(text string, n int) string { return text + " " + strings.Repeat(filler, n) }

// Text abbreviates a message body for the history, by replacing the padding from Pad with its length. A body with
// corrupted padding is returned unchanged, so it no longer matches the original. Text is idempotent.
func Text(body []byte) string {
	text, pad, found := strings.Cut(string(body), " ")
	if !found || strings.Trim(pad, filler) != "" {
		return string(body)
	}
	return fmt.Sprintf("%s+%d", text, len(pad))
}
