// Package overlay generates a build overlay that makes Go's runtime deterministic. With it, a program whose goroutines
// all run in one testing/synctest bubble behaves identically for the same seed.
//
// Go makes some choices at random: which ready case a select takes, where map iteration starts, which of two
// simultaneous timers fires first, and what math/rand/v2 returns. Inside a bubble, the overlay draws all of these from
// one random stream, seeded by the environment variable SIMSEED. Other choices depend on real time: when a goroutine is
// preempted, and when a mutex enters starvation mode. Inside a bubble, the overlay disables both.
//
// This package contains no copy of Go's source. It patches the files of the installed toolchain, and each edit names a
// piece of text that must occur exactly once in its file. If it does not, [Write] reports the edit, and the program
// must be built without the overlay. It then still runs, but cannot be replayed.
//
// Replay has two more requirements. The process must start with GOMAXPROCS=1, no garbage collection and no asynchronous
// preemption: see [Environment]. The program must also make no system calls inside the bubble, because the processor of
// a blocked goroutine is handed to another one.
package overlay
