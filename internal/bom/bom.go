// Package bom converts text with a byte-order mark, or in UTF-16, to plain UTF-8.
//
// This package is the part of package textfile that the Go client needs for certificates. It uses only the standard
// library. So programs that import the client do not download golang.org/x/text or link that module's tables.
package bom

import (
	"bytes"
	"encoding/binary"
	"unicode/utf16"
	"unicode/utf8"
)

// Decode returns text in UTF-8, without a byte-order mark. The input counts as UTF-16 if it starts with a UTF-16
// byte-order mark, or if exactly one of its first two bytes is zero. Any other input, valid or not, only loses a
// leading UTF-8 byte-order mark. In that case the result shares the input's memory.
func Decode(text []byte) []byte {
	switch {
	case len(text) < 2:
		return text
	case text[0] == 0xff && text[1] == 0xfe:
		return fromUTF16(text[2:], binary.LittleEndian)
	case text[0] == 0xfe && text[1] == 0xff:
		return fromUTF16(text[2:], binary.BigEndian)
	case text[0] != 0 && text[1] == 0:
		return fromUTF16(text, binary.LittleEndian)
	case text[0] == 0 && text[1] != 0:
		return fromUTF16(text, binary.BigEndian)
	default:
		return bytes.TrimPrefix(text, []byte("\ufeff"))
	}
}

// fromUTF16 writes U+FFFD for invalid surrogates and for a trailing odd byte.
func fromUTF16(text []byte, order binary.ByteOrder) []byte {
	decoded := make([]byte, 0, len(text))
	for ; len(text) >= 2; text = text[2:] {
		r := rune(order.Uint16(text))
		if utf16.IsSurrogate(r) && len(text) >= 4 && order.Uint16(text[2:])&0xfc00 == 0xdc00 { // a low surrogate follows
			text = text[2:]
			r = utf16.DecodeRune(r, rune(order.Uint16(text)))
		}
		decoded = utf8.AppendRune(decoded, r)
	}
	if len(text) == 1 {
		decoded = utf8.AppendRune(decoded, utf8.RuneError)
	}
	return decoded
}
