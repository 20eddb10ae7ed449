package cluster

// DiskSpace describes a node's disk, in bytes. A node whose version is too old to report its disk space has a Reserve
// of 0. Such a node's disk is assumed to have enough space until the node reports that the disk is full.
type DiskSpace struct {
	Free, Size uint64
	// Reserve is the free space below which the disk is full.
	Reserve uint64
}

// Margin returns the unit in which free-space thresholds above the reserve are measured. For example, Filling uses the
// reserve plus 1.5 margins. The margin equals the reserve, but is at most one eighth of the space outside the reserve.
func (d DiskSpace) Margin() uint64 { return min(d.Reserve, (d.Size-min(d.Size, d.Reserve))/8) }

// Filling reports whether replicas should move off the disk. With the default reserve, that happens when less than
// 12.5% of the disk is free.
func (d DiskSpace) Filling() bool { return d.Free < d.Reserve+d.Margin()*3/2 }

// Exhausted reports whether half of the reserve is used. The other half is kept for flushes of the store and for Raft
// elections.
func (d DiskSpace) Exhausted() bool { return d.Free < d.Reserve/2 }

// fits reports whether the disk can store this many more bytes without becoming full.
func (d DiskSpace) fits(bytes uint64) bool { return d.Reserve == 0 || d.Free >= d.Reserve+bytes }

// fitsEasily reports whether the disk can store this many more bytes and stay well clear of the [DiskSpace.Filling]
// threshold. The gap between the two thresholds keeps a replica from moving back and forth.
func (d DiskSpace) fitsEasily(bytes uint64) bool { return d.fits(bytes + 2*d.Margin()) }
