package raftlog

import (
	"slices"
	"sync/atomic"
	"time"
)

// transfer is an outgoing snapshot. Its receiver needs the entries after it. If they were truncated
// meanwhile, it would need another snapshot, and a large and busy shard could never move.
type transfer struct {
	index   uint64
	sent    atomic.Uint64 // bytes
	began   time.Time
	expires time.Time // zero while it is sent
}

func (p *Snapshots) beginTransfer(index uint64) *transfer {
	t := &transfer{index: index, began: time.Now()}
	p.mu.Lock()
	defer p.mu.Unlock()
	p.mu.transfers = append(p.transfersLocked(), t)
	return t
}

// endTransfer gives the receiver of a whole snapshot twice its time to catch up.
func (p *Snapshots) endTransfer(t *transfer, whole bool) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if t.expires = time.Now(); whole {
		t.expires = t.expires.Add(2 * time.Since(t.began))
	}
}

func (p *Snapshots) transfersLocked() []*transfer {
	p.mu.transfers = slices.DeleteFunc(p.mu.transfers, func(t *transfer) bool { return !t.expires.IsZero() && !time.Now().Before(t.expires) })
	return p.mu.transfers
}

// OldestTransfer returns the index of the oldest snapshot whose receiver may still need the log from
// there on, or 0. It skips those that keep refuses, given their index and the bytes sent so far.
func (p *Snapshots) OldestTransfer(keep func(index, sent uint64) bool) (index uint64) {
	p.mu.Lock()
	transfers := slices.Clone(p.transfersLocked())
	p.mu.Unlock()
	for _, t := range transfers {
		if (index == 0 || t.index < index) && keep(t.index, t.sent.Load()) {
			index = t.index
		}
	}
	return index
}
