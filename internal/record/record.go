// Package record formats the records in an export of a user's data as JSON that a person can read. Fields keep their
// order, empty fields are left out, and times and bytes become text.
package record

import (
	"bytes"
	"encoding/json"
	"fmt"
	"reflect"
	"time"
	"unicode/utf8"
)

// Record is a JSON object, as alternating names and values. A value is another Record, or anything that
// package json encodes.
type Record []any

// Of returns a record whose first field is "type", with the value kind. The further fields are given as alternating
// names and values.
func Of(kind string, fields ...any) Record { return append(Record{"type", kind}, fields...) }

// With returns the record with more fields.
func (r Record) With(fields ...any) Record { return append(r, fields...) }

// Time formats milliseconds since 1970 in UTC. It is empty for 0.
func Time(millis int64) string {
	if millis == 0 {
		return ""
	}
	return time.UnixMilli(millis).UTC().Format("2006-01-02T15:04:05.000Z")
}

// Bytes returns the value under which b appears in a record. Valid JSON is embedded unchanged, other UTF-8 text becomes
// a string, and anything else becomes {"base64": …}.
func Bytes(b []byte) any {
	switch {
	case len(b) == 0:
		return nil
	case !utf8.Valid(b):
		return Record{"base64", b}
	case json.Valid(b):
		return json.RawMessage(b)
	default:
		return string(b)
	}
}

// Encode returns the record with one field on each line, indented as an element of a list. Nested Records are indented
// too. Other values stay compact, because a user can store deeply nested JSON. With indentation, the size of such JSON
// would grow quadratically with its depth.
func (r Record) Encode() ([]byte, error) {
	var out bytes.Buffer
	err := r.write(&out, "  ")
	return out.Bytes(), err
}

func (r Record) write(out *bytes.Buffer, indent string) error {
	out.WriteByte('{')
	separator := "\n"
	for i := 0; i < len(r); i += 2 {
		if isEmpty(r[i+1]) {
			continue
		}
		out.WriteString(separator + indent + "  ")
		separator = ",\n"
		_ = writeValue(out, r[i], "") // cannot fail: the name is a string
		out.WriteString(": ")
		if err := writeValue(out, r[i+1], indent+"  "); err != nil {
			return fmt.Errorf("encode the field %s: %w", r[i], err)
		}
	}
	out.WriteString("\n" + indent + "}")
	return nil
}

func writeValue(out *bytes.Buffer, value any, indent string) error {
	if nested, ok := value.(Record); ok {
		return nested.write(out, indent)
	}
	encoder := json.NewEncoder(out)
	encoder.SetEscapeHTML(false)
	if err := encoder.Encode(value); err != nil {
		return err
	}
	out.Truncate(out.Len() - 1) // the encoder's newline
	return nil
}

func isEmpty(value any) bool {
	v := reflect.ValueOf(value)
	return !v.IsValid() || v.IsZero() || (v.Kind() == reflect.Slice || v.Kind() == reflect.Map) && v.Len() == 0
}
