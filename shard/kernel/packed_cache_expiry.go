package kernel

import (
	"encoding/binary"
	"time"
)

// Expiry makes one pass over the cache every eight hours. The cache is divided into stripes with separate locks. Each
// step of the pass covers one slice of one stripe, so a step holds the stripe's lock only briefly.
const (
	expirySlices = 64 // steps per stripe
	expirySteps  = packedStripes * expirySlices
	expiryStep   = 8 * time.Hour / expirySteps
)

// Expire drops values that have not been used for 8 to 16 hours. Examples are the rows of inactive users, and rows that
// a range deletion has made unreachable. It skips a stripe that is nearly full, which evicts by age instead. One
// goroutine must call Expire every few seconds.
//
// Eight hours is long enough to keep a row overnight. Keeping the row longer would save at most three reads of it from
// the store each day.
func (p *PackedCache) Expire(now time.Time) {
	due := now.UnixMilli() / expiryStep.Milliseconds()
	for step := max(p.expired, due-expirySteps) + 1; p.expired != 0 && step <= due; step++ {
		p.stripes[step%packedStripes].expire(int(step % expirySteps / packedStripes))
	}
	p.expired = max(due, 0)
}

// expire visits one slice of the stripe's index. It drops the values that are still marked idle from the previous pass,
// and marks all others as idle. Using a value clears its mark.
func (s *packedStripe) expire(slice int) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if !s.reusesHoles() { // the stripe is fully allocated, and evicts by age instead
		return
	}
	for first := way(slice * bucketBytes); int(first) < len(s.index); first += expirySlices * bucketBytes {
		for w := first; w < first+4*bucketWays; w += 4 {
			if s.tag(w) == 0 {
				continue
			}
			if record := firstRecord(s.log[s.position(w):]); isIdle(record) {
				s.release(w, record)
				s.free(w)
			} else {
				flipIdle(record)
			}
		}
	}
}

func isIdle(record []byte) bool { return binary.LittleEndian.Uint16(record[8:])&idleBit != 0 }

func flipIdle(record []byte) {
	binary.LittleEndian.PutUint16(record[8:], binary.LittleEndian.Uint16(record[8:])^idleBit)
}
