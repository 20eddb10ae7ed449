package kernel

// The kinds of the kernel's own commands.
const (
	KindScrub         Kind = 12
	KindDeliverOutbox Kind = 50
	KindAckOutbox     Kind = 51
	KindSweep         Kind = 52
	KindSeal          Kind = 55
	KindRewind        Kind = 58
	KindBackfill      Kind = 59
)
