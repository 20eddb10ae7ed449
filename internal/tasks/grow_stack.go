package tasks

// GrowStack gives the calling goroutine a stack of 16 KiB, which a query to a shard needs. The runtime
// would double it several times, each time with more frames to adjust. That was an eighth of the
// CPU time of opening a chat list.
//
//go:noinline
func GrowStack() {
	var frame [10 << 10]byte
	keepFrame(frame[:])
}

// keepFrame stops the compiler from leaving the frame out.
//
//go:noinline
func keepFrame([]byte) {}
