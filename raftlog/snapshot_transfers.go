package raftlog

import (
	"slices"
	"sync/atomic"
	"time"
)

// transfer tracks an outgoing snapshot. After installing the snapshot, the receiver needs the log entries that come
// after it. If the leader deleted those entries during the transfer, the receiver would need another snapshot. In a
// large and busy shard, that would happen every time, so the shard could never move to another node.
type transfer struct {
	index   uint64        // the snapshot's last log index
	sent    atomic.Uint64 // bytes
	began   time.Time
	expires time.Time // zero while the snapshot is being sent
}

func (p *Snapshots) beginTransfer(index uint64) *transfer {
	t := &transfer{index: index, began: time.Now()}
	p.mu.Lock()
	defer p.mu.Unlock()
	p.mu.transfers = append(p.transfersLocked(), t)
	return t
}

// endTransfer sets when t expires. After a complete transfer, the receiver gets twice the transfer's duration to catch
// up. An incomplete transfer expires at once.
func (p *Snapshots) endTransfer(t *transfer, complete bool) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if t.expires = time.Now(); complete {
		t.expires = t.expires.Add(2 * time.Since(t.began))
	}
}

// transfersLocked drops the expired transfers, and returns the others.
func (p *Snapshots) transfersLocked() []*transfer {
	p.mu.transfers = slices.DeleteFunc(p.mu.transfers, func(t *transfer) bool { return !t.expires.IsZero() && !time.Now().Before(t.expires) })
	return p.mu.transfers
}

// OldestTransfer returns the index of the oldest outgoing snapshot whose receiver might still need the entries after
// that index, or 0 if there is none. It calls the function keep with a transfer's index and the bytes sent so far, and
// ignores the transfer if keep returns false.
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
