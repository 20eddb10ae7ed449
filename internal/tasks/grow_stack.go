package tasks

// GrowStack grows the calling goroutine's stack to 16 KiB in one step, which a query to a shard needs. Otherwise the
// runtime doubles the stack several times, and adjusts more frames each time. That costs an eighth of the CPU time of
// opening a chat list.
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
