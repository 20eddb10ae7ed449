package kernel

import (
	"encoding/binary"
	"time"
)

// A pass over the cache takes eight hours, in steps that hold a stripe's lock only briefly.
const (
	expirySlices = 64 // of a stripe's index
	expirySteps  = packedStripes * expirySlices
	expiryStep   = 8 * time.Hour / expirySteps
)

// Expire drops the values that nobody has used for 8 to 16 hours: the rows of users who have left,
// and those that a range deletion has made unreachable. One goroutine calls it, every few seconds.
//
// That outlasts a night. Keeping a row for longer would save at most three reads of the store in a day.
func (p *PackedCache) Expire(now time.Time) {
	due := now.UnixMilli() / expiryStep.Milliseconds()
	for step := max(p.expired, due-expirySteps) + 1; p.expired != 0 && step <= due; step++ {
		p.stripes[step%packedStripes].expire(int(step % expirySteps / packedStripes))
	}
	p.expired = max(due, 0)
}

func (s *packedStripe) expire(slice int) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if !s.reusesHoles() { // the stripe has all its memory, and evicts by age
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
