package kernel

import "github.com/cockroachdb/pebble/v2"

// store holds a *pebble.DB without naming its type.
//
// The compiler instantiates the methods of every generic type that it can reach from an imported
// type, through fields and method signatures, exported or not. Every command reaches [Txn], so one
// Pebble or btree type there makes some seventy packages compile those libraries' generic code
// again. Only functions may name such types here. TestStorageStaysBehindItsOwners checks that.
//
// An interface with methods would also hide the type, but it would move options and callbacks to the heap.
type store struct{ db any }

func dbOf(s store) *pebble.DB { return s.db.(*pebble.DB) }

// iterator hides a *pebble.Iterator, for the reason given at [store]. Keys escape in Pebble
// anyway, so this interface costs no allocation.
type iterator interface {
	First() bool
	Last() bool
	Next() bool
	Prev() bool
	SeekGE(key []byte) bool
	SeekPrefixGE(key []byte) bool
	SetBounds(lo, hi []byte)
	Key() []byte
	ValueAndErr() ([]byte, error)
	Error() error
	Close() error
}
