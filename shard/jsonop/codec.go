package jsonop

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"math"
	"slices"
	"strconv"
)

// Decode decodes one JSON value as nil, a bool, a string, a json.Number, a []any or a map[string]any. Numbers keep
// their exact digits. If a key is repeated, the last value wins.
func Decode(b []byte) (any, error) {
	d := json.NewDecoder(bytes.NewReader(b))
	d.UseNumber()
	var v any
	if err := d.Decode(&v); err != nil {
		return nil, fmt.Errorf("decode JSON: %w", err)
	}
	if _, err := d.Token(); !errors.Is(err, io.EOF) {
		return nil, fmt.Errorf("decode JSON: something follows the value")
	}
	return v, nil
}

// Encode encodes a value of the types that Decode returns. The output has sorted keys, no whitespace and no HTML
// escaping.
func Encode(v any) ([]byte, error) {
	var b bytes.Buffer
	e := json.NewEncoder(&b)
	e.SetEscapeHTML(false)
	if err := e.Encode(v); err != nil {
		return nil, fmt.Errorf("encode JSON: %w", err)
	}
	return bytes.TrimSuffix(b.Bytes(), []byte("\n")), nil
}

// AppendKey appends a comparison key for v. Two values have the same key exactly when they are equal. Numbers are
// compared by value, however they are written, with two limits. A number that is not written as an int64 is rounded to
// a float64. From a magnitude of 2^53 on, such a number never equals one that is written as an int64.
func AppendKey(b []byte, v any) []byte {
	switch v := v.(type) {
	case nil:
		return append(b, 'n')
	case bool:
		return strconv.AppendBool(b, v)
	case string:
		return appendTextKey(b, v)
	case json.Number:
		return append(append(append(b, '#'), numberKey(string(v))...), ';')
	case []any:
		b = append(b, '[')
		for _, e := range v {
			b = AppendKey(b, e)
		}
		return append(b, ']')
	case map[string]any:
		b = append(b, '{')
		names := make([]string, 0, 8) // on the stack for most objects
		for name := range v {
			names = append(names, name)
		}
		slices.Sort(names)
		for _, name := range names {
			b = AppendKey(appendTextKey(b, name), v[name])
		}
		return append(b, '}')
	default:
		return b
	}
}

func appendTextKey(b []byte, text string) []byte {
	return append(append(strconv.AppendInt(append(b, '"'), int64(len(text)), 10), ':'), text...)
}

// maxExact is the magnitude up to which a float64 represents every integer exactly.
const maxExact = 1 << 53

func numberKey(text string) string {
	if n, err := strconv.ParseInt(text, 10, 64); err == nil {
		return strconv.FormatInt(n, 10)
	}
	f, err := strconv.ParseFloat(text, 64)
	switch {
	case err != nil:
		return text
	case f == math.Trunc(f) && math.Abs(f) < maxExact:
		return strconv.FormatInt(int64(f), 10)
	default:
		return strconv.FormatFloat(f, 'g', -1, 64)
	}
}
