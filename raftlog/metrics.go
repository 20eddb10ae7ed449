package raftlog

import "sync/atomic"

// Metrics counts what the stores have done since they were opened.
type Metrics struct {
	Syncs         uint64 // background syncs, each shared by many appends of commands
	Appends       uint64 // batches of entries written
	Entries       uint64 // entries in those batches
	Bytes         uint64 // bytes in those batches
	RecentHits    uint64 // entries read from memory
	RecentMisses  uint64 // entries read from the store
	RecentBytes   int64  // memory that the cached entries use now
	BacklogWaits  uint64 // appends that waited for committed entries to be applied
	Flushes       uint64 // explicit flushes of the state store
	FlushesShared uint64 // Flush calls that waited for a shared flush
	Installs      uint64 // snapshots installed
	Stalls        uint64 // write stalls that lasted for Options.StallLimit
	LogBytes      uint64 // disk space that the log store uses now
}

type counters struct {
	appends, entries, bytes, recentHits, recentMisses, backlogWaits atomic.Uint64
	flushes, flushesShared, installs, stalls, syncs                 atomic.Uint64

	syncTime syncTimer
}

func (c *counters) appended(entries, bytes int) {
	c.appends.Add(1)
	c.entries.Add(uint64(entries))
	c.bytes.Add(uint64(bytes))
}

// Metrics returns what the stores have done so far.
func (s *Stores) Metrics() Metrics {
	c := &s.counters
	m := Metrics{
		Syncs:         c.syncs.Load(),
		Appends:       c.appends.Load(),
		Entries:       c.entries.Load(),
		Bytes:         c.bytes.Load(),
		RecentHits:    c.recentHits.Load(),
		RecentMisses:  c.recentMisses.Load(),
		BacklogWaits:  c.backlogWaits.Load(),
		Flushes:       c.flushes.Load(),
		FlushesShared: c.flushesShared.Load(),
		Installs:      c.installs.Load(),
		Stalls:        c.stalls.Load(),
		LogBytes:      s.log.Metrics().DiskSpaceUsage(),
	}
	for _, g := range s.allGroups() {
		m.RecentBytes += int64(g.recentBytes())
	}
	return m
}
