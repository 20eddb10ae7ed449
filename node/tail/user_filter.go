package tail

// maxMarked bounds the users in [marks]. A room that always has somebody in it would collect all its visitors.
const maxMarked = 1 << 17

// marks is a set of users, by a number made of each. Two users can have the same, and
// nobody is taken out: it tells who may be among them, and who is not for sure. It
// takes some 8 bytes a user. From maxMarked on, anybody may be among them. The zero value is empty.
type marks struct {
	slots []uint32 // a power of two; 0 is free
	count int
}

// add adds a user's number.
func (m *marks) add(hash uint32) {
	if m.count >= maxMarked {
		m.slots = nil
		return
	}
	if 4*(m.count+1) > 3*len(m.slots) {
		old := m.slots
		m.slots, m.count = make([]uint32, max(2, 2*len(old))), 0
		for _, hash := range old {
			if hash != 0 {
				m.add(hash)
			}
		}
	}
	if at := m.find(hash); m.slots[at] == 0 {
		m.slots[at] = max(hash, 1)
		m.count++
	}
}

func (m *marks) has(hash uint32) bool {
	return m.count >= maxMarked || len(m.slots) > 0 && m.slots[m.find(hash)] != 0
}

// find returns where a number is, or would be: some place is always free.
func (m *marks) find(hash uint32) uint32 {
	hash = max(hash, 1)
	mask := uint32(len(m.slots) - 1)
	at := hash & mask
	for m.slots[at] != 0 && m.slots[at] != hash {
		at = (at + 1) & mask
	}
	return at
}
