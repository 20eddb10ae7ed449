package bench

import (
	"math/rand/v2"
	"sync/atomic"

	"github.com/quorate/quorate/client"
)

// bodies is a pool of message bodies. They are random bytes, because nodes compress their data and uniform bodies would
// cost less than real messages. It is safe for concurrent use. Callers must not modify a body.
type bodies struct {
	pool  []byte
	size  int
	count uint64
	next  atomic.Uint64
}

// bodyPool is the approximate size of the pool in bytes, and bodyStride is the distance between the indexes of
// consecutive bodies. A body repeats only after all others were used, so repeats are too far apart to be compressed.
const (
	bodyPool   = 8 << 20
	bodyStride = 7919 // a prime that does not divide the number of bodies, for any body size
)

func newBodies(size int) *bodies {
	count := uint64(max(bodyPool/max(size, 1), 1))
	b := &bodies{size: size, count: count, pool: make([]byte, int(count)*size)}
	random := rand.NewChaCha8([32]byte{})
	_, _ = random.Read(b.pool) // it never fails
	return b
}

// take returns the next body.
func (b *bodies) take() []byte {
	i := int(b.next.Add(1)*bodyStride%b.count) * b.size
	return b.pool[i : i+b.size : i+b.size]
}

// draft returns a message with the next body, for [fill].
func (b *bodies) draft(int) client.Draft { return client.Draft{Body: b.take()} }
