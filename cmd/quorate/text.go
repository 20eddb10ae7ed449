package main

import (
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"strings"
	"time"
	"unicode"
	"unicode/utf8"

	"github.com/quorate/quorate/client"
	"github.com/quorate/quorate/wire"
)

// isUnsafe reports whether r is a control character, a line or paragraph separator, or a bidirectional control. These
// can send commands to a terminal, or reorder the displayed text.
func isUnsafe(r rune) bool {
	switch {
	case unicode.IsControl(r), r == '\u2028', r == '\u2029':
		return true
	case r == '\u061c', r == '\u200e', r == '\u200f', r >= '\u202a' && r <= '\u202e', r >= '\u2066' && r <= '\u2069':
		return true
	default:
		return false
	}
}

// safe sanitizes untrusted text for a terminal. It replaces each unsafe character with U+FFFD, except for the
// characters in the parameter `allowed`.
func safe(text, allowed string) string {
	return strings.Map(func(r rune) rune {
		if isUnsafe(r) && !strings.ContainsRune(allowed, r) {
			return utf8.RuneError
		}
		return r
	}, text)
}

// sanitizingWriter wraps a command's output, and replaces unsafe characters other than line breaks and tabs. Untrusted
// text that may contain line breaks or tabs still needs [oneLine]. Each write must hold whole characters.
type sanitizingWriter struct{ w io.Writer }

// Write implements io.Writer.
func (t sanitizingWriter) Write(p []byte) (int, error) {
	if _, err := io.WriteString(t.w, safe(string(p), "\n\t")); err != nil {
		return 0, err
	}
	return len(p), nil
}

// jsonLines wraps the output of a JSON encoder, and escapes the unsafe characters that the encoder leaves unescaped.
// Each write must be one line.
type jsonLines struct{ w io.Writer }

// Write implements io.Writer.
func (j jsonLines) Write(p []byte) (int, error) {
	if _, err := j.w.Write(append(escapeUnsafe(bytes.TrimSuffix(p, []byte("\n"))), '\n')); err != nil {
		return 0, err
	}
	return len(p), nil
}

// oneLine sanitizes untrusted text for use within a single line.
func oneLine(text string) string { return safe(text, "") }

// indented sanitizes untrusted multi-line text. It indents all lines after the first, so that no line can pass for
// another user's message.
func indented(text string) string {
	text = strings.ReplaceAll(strings.ReplaceAll(text, "\r\n", "\n"), "\r", "\n")
	return strings.ReplaceAll(safe(text, "\n\t"), "\n", "\n    ")
}

// formatLocalTime formats t in the local time zone, with the UTC offset.
func formatLocalTime(t time.Time) string { return t.Local().Format("2006-01-02 15:04:05 -07:00") }

// typeNames maps the message types of LeanMessage SDKs to their printed names.
//
//nolint:gochecknoglobals // a lookup table
var typeNames = map[int64]string{
	wire.TypeImage: "image", wire.TypeAudio: "audio", wire.TypeVideo: "video", wire.TypeLocation: "location", wire.TypeFile: "file",
}

// shownText returns a human-readable form of a message's body.
func shownText(m *client.Message) string {
	if m.Recalled {
		return "(recalled)"
	}
	if text, ok := m.Text(); ok {
		return text
	}
	t, ok := wire.ParseTyped(m.Body)
	switch {
	case ok && wire.IsPlain(m.ContentType):
		return typedText(&t)
	case utf8.Valid(m.Body):
		return fmt.Sprintf("[%s] %s", m.ContentType, m.Body)
	case m.ContentType == "":
		return fmt.Sprintf("[%d bytes]", len(m.Body))
	default:
		return fmt.Sprintf("[%s, %d bytes]", m.ContentType, len(m.Body))
	}
}

func typedText(t *wire.Typed) string {
	name, known := typeNames[t.Type]
	if !known {
		name = fmt.Sprintf("type %d", t.Type)
	}
	parts := []string{"[" + name + "]"}
	if t.Type == wire.TypeLocation {
		parts = append(parts, fmt.Sprintf("%g, %g", t.Location.Latitude, t.Location.Longitude))
	}
	for _, part := range []string{t.File.Meta.Name, t.Text, t.File.URL} {
		if part != "" {
			parts = append(parts, part)
		}
	}
	return strings.Join(parts, " ")
}

// messageJSON is the --json form of a message.
type messageJSON struct {
	Conversation string          `json:"conversation"`
	Seq          uint64          `json:"seq"`
	ID           string          `json:"id"`
	From         string          `json:"from"`
	Timestamp    int64           `json:"timestamp"` // milliseconds since 1970
	Text         string          `json:"text"`      // the unmodified body, if it is UTF-8
	Offset       uint64          `json:"offset"`
	ContentType  string          `json:"content_type,omitempty"`
	Edited       bool            `json:"edited,omitempty"`
	Editor       string          `json:"editor,omitempty"` // the last editor, if not the sender
	Recalled     bool            `json:"recalled,omitempty"`
	Typed        json.RawMessage `json:"typed,omitempty"` // the body, if it is a typed LeanMessage message such as an image; the key _lctext holds the text
	Bytes        []byte          `json:"bytes,omitempty"` // the body, if it is not UTF-8
	Files        []string        `json:"files,omitempty"` // the ids of the message's uploaded files
}

func jsonOf(m *client.Message) messageJSON {
	out := messageJSON{
		Conversation: string(m.Conversation), Seq: uint64(m.Seq), ID: string(m.ID), From: string(m.From),
		Timestamp: m.Time.UnixMilli(), Offset: uint64(m.Offset), ContentType: m.ContentType,
		Edited: !m.Edited.IsZero(), Editor: string(m.Editor), Recalled: m.Recalled, Files: fileIDs(m.Elements),
	}
	out.Text, out.Typed, out.Bytes = wire.ForPrograms(m.ContentType, m.Body)
	return out
}

func (e *env) printMessage(m client.Message, asJSON bool) error {
	if asJSON {
		return e.printJSON(jsonOf(&m))
	}
	text := indented(shownText(&m))
	if ids := fileIDs(m.Elements); len(ids) > 0 {
		text += " (file " + oneLine(strings.Join(ids, ", ")) + ")"
	}
	switch {
	case m.Recalled:
	case m.Editor != "":
		text += " (edited by " + oneLine(string(m.Editor)) + ")"
	case !m.Edited.IsZero():
		text += " (edited)"
	}
	_, err := fmt.Fprintf(e.stdout, "%d  %s  %s: %s\n", m.Seq, formatLocalTime(m.Time), oneLine(string(m.From)), text)
	return err
}

func (e *env) printJSON(v any) error {
	b, err := json.Marshal(v)
	if err != nil {
		return fmt.Errorf("encode the output: %w", err)
	}
	_, err = e.stdout.Write(append(escapeUnsafe(b), '\n'))
	return err
}

// escapeUnsafe replaces unsafe characters in compact JSON with \uXXXX escapes, because JSON may go to a terminal too.
// Such characters occur only inside strings, so the result is equivalent.
func escapeUnsafe(text []byte) []byte {
	out := make([]byte, 0, len(text)+1)
	for _, r := range string(text) {
		if isUnsafe(r) {
			out = fmt.Appendf(out, `\u%04x`, r)
		} else {
			out = utf8.AppendRune(out, r)
		}
	}
	return out
}
