// Command compare puts the same load on Quorate and on NATS JetStream, alternately and on the same disk, and reports
// how they compare. It is a separate module, so that its dependencies stay out of the server.
//
// It also compares a complete chat workload with ejabberd, and writes docs/performance.md. docs/operations/bench.md
// describes those two tasks. The rest of this comment is about NATS.
//
// Every cluster is three processes on loopback with a fresh directory. A separate process generates the load: "quorate
// bench ingest" for Quorate, and "compare nats-load" for NATS, which uses the official client library. Both keep a
// fixed number of messages in flight over several connections. They warm up, measure for the same duration, count the
// messages that were due in that window, and print the same JSON.
//
// Invariants:
//
//   - A message counts when the system has acknowledged it. Quorate does so once a quorum has the message on disk, as
//     does NATS with "sync_interval: always". By default, NATS acknowledges earlier.
//   - Both systems are measured from outside. The CPU time of the servers and of the load generator is read from /proc,
//     at the start and near the end of the measurement window.
//   - In a round, all clusters run at the same time and get the load in short turns, one cluster at a time. A round's
//     figures are the means of its turns. The report gives the median and the range of the rounds. Ratios use all
//     rounds together.
//   - In both systems, leaders are spread evenly over the nodes before a measurement begins.
//   - Every child process is stopped by its process id, and waited for.
package main
