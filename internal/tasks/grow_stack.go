package tasks

// GrowStack grows the calling goroutine's stack to 16 KiB in one step. A query to a shard needs that much. Otherwise
// the runtime doubles the stack several times, and has more frames to adjust each time. In the request that opens a
// chat list, that took an eighth of the CPU time.
//
//go:noinline
func GrowStack() {
	var frame [10 << 10]byte
	keepFrame(frame[:])
}

// keepFrame stops the compiler from optimizing the frame away.
//
//go:noinline
func keepFrame([]byte) {}
