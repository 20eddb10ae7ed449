// Package bench puts load on a cluster through the Go client, and reports the results.
//
// Each [Scenario] first opens its sessions and creates its conversations. It then offers load in one of two ways:
//
//   - With a rate, the load is open-loop. Each request is due at a fixed time, regardless of earlier responses, and its
//     latency counts from that time. A stalled cluster therefore gets no less load and cannot hide the stall
//     (coordinated omission).
//   - Without a rate, the load is closed-loop. A fixed number of requests is kept in flight, which finds the cluster's
//     maximum throughput.
//
// The benchmark also reads the nodes' resource usage, and reports the cost of a message: CPU time on all nodes, bytes
// written to disk, and fsync latency.
//
// Invariants:
//
//   - The warm-up is not measured. The period after it is called the measurement window.
//   - The benchmark counts errors and never retries. If the client library retries, all attempts count as one request,
//     timed from when it was due.
//   - Percentiles cover all measured requests, not a sample.
//   - Only Load.Limit bounds an open-loop load. A request that is due while the limit is reached is not sent, and is
//     counted as over the limit.
//   - Completed counts the responses that arrive in the measurement window, regardless of when their requests were due.
//     A growing queue therefore does not count as throughput.
package bench
