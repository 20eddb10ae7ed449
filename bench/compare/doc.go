// Command compare puts the same load on Quorate and on NATS JetStream, in turn
// on the same disk, and says how the two compare. It is a module of its own,
// so that what it needs is no part of the server.
//
// It also compares a whole chat with ejabberd, and writes docs/performance.md.
// docs/operations/bench.md describes those two. The rest of this comment is about NATS.
//
// Every cluster is three processes on loopback with a fresh directory. The
// load comes from a process of its own: "quorate bench ingest" for Quorate,
// "compare nats-load" for NATS, which does the same with the official client
// library. Both keep a number of messages in flight over a number of
// connections, warm up, measure for the same time, count a message when it was
// due in that time, and print the same JSON.
//
// What always holds:
//
//   - A message of either system counts when the system has acknowledged it. Quorate
//     and NATS with sync_interval always do that once a majority has it on
//     its disk; NATS by its default does it earlier.
//   - Both are measured from outside: processor time is read from /proc, of
//     the servers and of the load, at the begin and the end of the measured
//     time.
//   - In a round the clusters run side by side, and have the load in short turns, one
//     at a time. A round's figures are the means of its turns. What is reported is
//     the median of the rounds, and how far they lie apart. Ratios are of all rounds together.
//   - Leaders are spread evenly over the nodes before a measurement begins, in
//     both systems.
//   - A process is ended by its id, and waited for.
package main
