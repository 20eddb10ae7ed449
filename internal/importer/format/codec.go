package format

import (
	"encoding/json"
	"errors"
	"reflect"
)

// Parse decodes and checks one line.
func Parse(line []byte) (Record, error) {
	var head struct{ Type string }
	if err := json.Unmarshal(line, &head); err != nil {
		return nil, err
	}
	for _, t := range Types {
		if t.Name == head.Type {
			r := t.New()
			return r, json.Unmarshal(line, r)
		}
	}
	return nil, errors.New("unknown type")
}

// TypeOf returns the position of a record's type in [Types].
func TypeOf(r Record) int {
	for i, t := range Types {
		if reflect.TypeOf(t.New()) == reflect.TypeOf(r) {
			return i
		}
	}
	panic("format: a record's type is missing from Types")
}

// Append appends a record as a line, without the line break.
func Append(b []byte, r Record) ([]byte, error) {
	text, err := json.Marshal(r)
	if err != nil {
		return nil, err
	}
	return append(append(b, `{"type":"`+Types[TypeOf(r)].Name+`",`...), text[1:]...), nil
}
