// Package sim runs whole clusters through disasters, in virtual time and in one
// process: [node.Run] on networks and disks in memory, real clients, and a
// nemesis that cuts power and networks by the roll of a seeded die.
//
// The package is a test, TestSeed, and all of it is in test files: one process
// runs one seed, since pools of the stores carry a bubble's channels on to the
// next one. Nobody starts it by hand: ./e2e/sim/run builds it with the runtime
// overlay, runs one process for each seed, and prints for each failure the line
// that replays it.
//
//	go run ./e2e/sim/run --seeds 1-100
//
// A run goes like this:
//
//   - The seed draws what the cluster is (3 or 5 nodes, 1 to 8 shards, how much
//     log stays behind a snapshot), what the clients do and which kinds of faults
//     there are at all.
//   - The nemesis draws periods. A quarter of them has no faults, the others have
//     some kinds of them at once.
//   - All faults end, all nodes get up, the clients go on for a while, then they
//     are quiet, read everything, and so does the run itself from each replica.
//   - Package check judges the history.
//
// What always holds:
//
//   - A node that dies is cut from the network first. Then its disk is copied,
//     and only then is the old instance shut down: nothing that it does on its
//     way out is seen by anybody.
//   - Each life of a node has addresses of its own, so that nothing reaches it
//     which was meant for an earlier one.
//   - Everything is logged, always, into a ring in memory: a run that is logged
//     is another run than one that is not.
//   - Nothing in a run depends on real time, on the process or on the machine.
//
// # Faults
//
// A period lasts 2 to 10 s, and has up to four kinds of faults:
//
//   - Processes are killed or stopped. One, two or all machines lose power, and keep none, some or all
//     of their unsynced writes.
//   - Partitions isolate a node, or form halves, a bridge or a ring, in one or both directions, lasting
//     or flapping. Connections break, and clients cannot reach a node ("no doors" in a plan). Raft
//     frames are lost, duplicated, delayed and reordered.
//   - Disks are slow, hang, fill up, come back as an old copy, or are lost, as many as a quorum can
//     spare.
//   - The clocks of edges and of a minority of the storage nodes jump by up to 20 years. At the end of
//     some runs, all do.
//   - A clone of a storage node or an edge starts beside the original, in seeds above 30.
//   - Leaderships are transferred, logs are truncated, and the number of replicas changes.
//
// In 70 % of the runs, an operator also splits, merges and moves shards and drains nodes. In 30 %,
// another cluster's backup is restored. Two runs in five have edges, which get faults of their own and
// stay connected to both sides of a random partition. Their disks must never hold a key or a message.
// Above seed 30, the edges of odd seeds are keyless.
//
// # The end of a run
//
// All nodes must be up within 20 s of the last fault. The event sink must have every entry of every
// log, all replicas must have applied the same entries, and every node must serve every file and store
// those that belong on its disk. A run also fails if a node exits although its disk did not hang, or if
// a replica goes out of service, even though the cluster repairs it.
//
// # Replay
//
// Package overlay makes Go's runtime follow the seed. The rest needs care in the program:
//
//   - Maps that are iterated have no pointer keys, because those have no fixed order.
//   - The build has CGO_ENABLED=0, because calls into C yield the processor.
//   - The system calls before a run are locked to the first thread, because each thread has its own
//     random state.
//   - The log is a memory-mapped file, which needs no system call and survives a panic.
package sim
