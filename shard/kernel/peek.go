package kernel

import "errors"

// Peek calls the function read with a [Reader] of the rows as of the last applied entry. It returns that Reader's
// error.
//
// Peek is for the few rows that a leader reads after each entry. A [View] would force a separate commit for every
// entry, and then search the store for rows that Apply has just written. Peek reads the buffered rows instead, as Apply
// does. Peek blocks Apply, so the function read must be brief, and must not call back into the shard.
//
// The values that the Reader returns are valid only during the call of read. Each scan must stay within one slot and
// table.
func (s *Source) Peek(read func(Reader)) error {
	if s.peek != nil {
		if done, err := s.peek(read); done {
			return err
		}
	}
	v, err := s.View()
	if err != nil {
		return err
	}
	read(v)
	return v.Close()
}

// peekBuffered calls the function read on the uncommitted batch. It returns false if the caller must use a view
// instead, which happens in two cases. When nothing is buffered, a snapshot may be replacing the store's rows. When the
// shard is frozen for a split or merge (see [Seal]), its child shards may be writing those rows.
func (c *Core) peekBuffered(read func(Reader)) (done bool, _ error) {
	if !c.unsettled.Load() {
		return false, nil
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	if !c.unsettled.Load() || c.record.Sealed > 0 {
		return false, nil
	}
	b := &c.txn.batch
	end := b.buffered.arena.end()
	read(peeker{c})
	b.buffered.arena.truncate(end)
	err := errors.Join(b.err, b.closeIterators())
	b.err = nil // a failed query does not stop apply
	return true, err
}

// peeker reads a core's batch between two calls of Apply.
type peeker struct{ c *Core }

func (p peeker) Fail(err error) { p.c.txn.Fail(err) }
func (p peeker) Failed() error  { return p.c.txn.Failed() }
func (p peeker) Now() int64     { return p.c.record.Stamp }

func (p peeker) mayRead(key []byte) bool {
	if !p.c.slots.Contains(KeySlot(key)) {
		p.Fail(ErrNotHere)
	}
	return p.Failed() == nil
}

func (p peeker) Get(key []byte) []byte {
	if !p.mayRead(key) {
		return nil
	}
	return p.c.txn.Get(key)
}

func (p peeker) Scan(lo, hi []byte, f func(key, value []byte) bool) {
	if p.mayRead(lo) {
		p.c.txn.Scan(lo, hi, f)
	}
}

func (p peeker) ScanBack(lo, hi []byte, f func(key, value []byte) bool) {
	if p.mayRead(lo) {
		p.c.txn.ScanBack(lo, hi, f)
	}
}
