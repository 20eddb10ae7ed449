// Package jsonop applies update operations at a path of keys inside a JSON value: set, delete, increment, bitwise
// operations, and adding to or removing from a list.
//
// The package is deterministic: replicas that apply the same operation to the same bytes get the same bytes. Objects
// are encoded with sorted keys and no whitespace. Numbers that no operation has changed keep their exact digits.
package jsonop
