package leandoc

import (
	"crypto/md5"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/quorate/quorate/shard/jsonop"
	"github.com/quorate/quorate/shard/state"
	"github.com/quorate/quorate/wire"
	"github.com/quorate/quorate/wire/jsontext"
)

// ErrAttributes is the cause when attributes cannot be stored as they stand.
var ErrAttributes = errors.New("leandoc: invalid attributes")

// Attributes is what a client gives a new conversation.
type Attributes struct {
	Name       string
	Properties []state.Property
}

// The limits of a conversation. The state refuses what is beyond them, too, but
// not by name.
const (
	MaxColumns     = 100
	MaxColumnName  = 128      // bytes
	MaxColumnBytes = 16 << 10 // of all columns together, with what they are called
)

// ParseAttributes reads a document of columns. Those that clients may not set
// are left out. An operation in the place of a value is done with nothing.
func ParseAttributes(text []byte) (Attributes, error) {
	var a Attributes
	columns, err := object(text)
	if err != nil {
		return a, err
	}
	for _, column := range slices.Sorted(maps.Keys(columns)) {
		if ReadOnly(column) {
			continue
		}
		if strings.HasPrefix(column, "$") || strings.Contains(column, ".") || column == "" {
			return a, fmt.Errorf("%w: %q is no name of a column", ErrAttributes, column)
		}
		value, err := first(column, columns[column])
		if err != nil {
			return a, err
		}
		if column == ColumnName {
			err = a.rename(value)
		} else if value != nil {
			a.Properties = append(a.Properties, state.Property{Name: column, Value: value})
		}
		if err != nil {
			return a, err
		}
	}
	return a, a.check()
}

func (a *Attributes) rename(value []byte) error {
	if value == nil || string(value) == "null" {
		return nil
	}
	var name string
	if err := json.Unmarshal(value, &name); err != nil {
		return fmt.Errorf("%w: the name is no text", ErrAttributes)
	}
	stored, full, err := storeName(name)
	if a.Name = stored; full != nil {
		a.Properties = append(a.Properties, *full)
	}
	return err
}

// check says which limit attributes are beyond.
func (a *Attributes) check() error {
	total := 0
	for _, p := range a.Properties {
		if total += len(p.Name) + len(p.Value); len(p.Name) > MaxColumnName {
			return fmt.Errorf("%w: the name of column %.20s… has %d bytes, want at most %d", ErrAttributes, p.Name, len(p.Name), MaxColumnName)
		}
	}
	switch {
	case len(a.Properties) > MaxColumns:
		return fmt.Errorf("%w: %d columns, want at most %d", ErrAttributes, len(a.Properties), MaxColumns)
	case total > MaxColumnBytes:
		return fmt.Errorf("%w: the columns have %d bytes in UTF-8, want at most %d", ErrAttributes, total, MaxColumnBytes)
	default:
		return nil
	}
}

// first returns the value that a new column has: of an operation, what it comes to
// where nothing was. Nil: none.
func first(column string, value json.RawMessage) ([]byte, error) {
	change, err := ParseChange(column, value)
	if err != nil || change.Op == state.ChangeSet || change.Op == state.ChangeDelete {
		return change.Value, err
	}
	operand, err := jsonop.Decode(change.Value)
	if err != nil {
		return nil, fmt.Errorf("%w: %s: %w", ErrAttributes, column, err)
	}
	made, there, err := jsonop.Apply(nil, false, nil, change.Op, operand)
	if err != nil {
		return nil, fmt.Errorf("%w: %s: %w", ErrAttributes, column, err)
	}
	if !there {
		return nil, nil
	}
	return jsonop.Encode(made)
}

// object reads the columns of a document that a client sends.
func object(text []byte) (map[string]json.RawMessage, error) {
	text, err := jsontext.Clean(text)
	if err != nil {
		return nil, fmt.Errorf("%w: %w", ErrAttributes, err)
	}
	if len(text) == 0 {
		return nil, nil
	}
	var columns map[string]json.RawMessage
	if err := json.Unmarshal(text, &columns); err != nil {
		return nil, fmt.Errorf("%w: %w", ErrAttributes, err)
	}
	if err := jsontext.CheckNumbers(text); err != nil {
		return nil, fmt.Errorf("%w: %w", ErrAttributes, err)
	}
	if jsontext.Depth(text) > maxDepth {
		return nil, fmt.Errorf("%w: lists and objects are more than %d deep in each other", ErrAttributes, maxDepth)
	}
	return columns, nil
}

// maxDepth bounds how deep a document is: members are sent it, and there are
// clients that end when they read a very deep one.
const maxDepth = 64

// UniqueID is the fingerprint of a member set that LeanCloud stores with unique
// conversations. Nothing is found by it: two sets can have the same.
func UniqueID(members []wire.UserID) string {
	names := slices.Clone(members)
	slices.Sort(names)
	h := md5.New()
	for _, name := range slices.Compact(names) {
		_, _ = h.Write([]byte(name))
	}
	return hex.EncodeToString(h.Sum(nil))
}
