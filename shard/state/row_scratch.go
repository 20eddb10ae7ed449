package state

import (
	"encoding/binary"
	"sync"

	"github.com/quorate/quorate/shard/kernel"
)

// Whatever passes through [kernel.Reader] or [formed] escapes to the heap, and a message takes about a hundred
// keys and rows. This file has frequent paths keep theirs on the stack: they are copied to pooled memory
// for the call.

// keyBuffer has room for most keys. A longer one moves to the heap as it is appended to.
type keyBuffer [192]byte

//nolint:gochecknoglobals // pools of zero values
var (
	keyBuffers pool[keyBuffer]

	bondPool     rowPool[bond, *bond]
	cardPool     rowPool[Card, *Card]
	chatPool     rowPool[ChatRow, *ChatRow]
	chatListPool rowPool[chatList, *chatList]
	chatNotePool rowPool[chatNote, *chatNote]
	contactPool  rowPool[Contact, *Contact]
	dirtyPool    rowPool[dirtyRow, *dirtyRow]
)

// pool is a [sync.Pool] of one type.
type pool[T any] struct{ free sync.Pool }

func (p *pool[T]) get() *T {
	if v, ok := p.free.Get().(*T); ok {
		return v
	}
	return new(T)
}

// put zeroes a value, and keeps it for get.
func (p *pool[T]) put(v *T) {
	var zero T
	*v = zero
	p.free.Put(v)
}

// getRow is r.Get, but the key does not escape.
func getRow(r kernel.Reader, key []byte) []byte {
	k := keyBuffers.get()
	defer keyBuffers.put(k)
	return r.Get(append(k[:0], key...))
}

// scanFrom scans the rows with a prefix that are followed by a number, from that number on. The prefix does not escape.
func scanFrom(r kernel.Reader, prefix []byte, from uint64, f func(key, value []byte) bool) {
	lo, hi := keyBuffers.get(), keyBuffers.get()
	defer keyBuffers.put(lo)
	defer keyBuffers.put(hi)
	end := append(hi[:0], prefix...)
	for end[len(end)-1] == 0xff { // no table has this byte
		end = end[:len(end)-1]
	}
	end[len(end)-1]++
	r.Scan(binary.BigEndian.AppendUint64(append(lo[:0], prefix...), from), end, f)
}

// rowPool reads and writes the rows of one type without making them escape.
type rowPool[T any, P interface {
	*T
	formed
}] struct{ pool[T] }

// decode is [decodeRow].
func (p *rowPool[T, P]) decode(b []byte, v *T) error {
	pooled := p.get()
	defer p.put(pooled)
	*pooled = *v
	err := decodeRow(b, P(pooled))
	*v = *pooled
	return err
}

// load is [loadRow].
func (p *rowPool[T, P]) load(r kernel.Reader, key []byte, v *T) bool {
	b := getRow(r, key)
	if b == nil {
		return false
	}
	err := p.decode(b, v)
	if err != nil {
		r.Fail(err)
	}
	return err == nil
}

// store writes a row. It overwrites t.ValBuf.
func (p *rowPool[T, P]) store(t *txn, key []byte, v *T) {
	pooled := p.get()
	defer p.put(pooled)
	*pooled = *v
	t.ValBuf = appendRow(t.ValBuf[:0], P(pooled))
	t.Put(key, t.ValBuf)
}
