package main

import (
	"log/slog"
	"os"
	"path/filepath"
	"runtime"
	"strconv"
	"time"

	"github.com/quorate/quorate/node"
)

// monitorSlack is the timer slack of the Go runtime's monitor thread (sysmon). The kernel is allowed to wake that
// thread this much later than requested.
const monitorSlack = 5 * time.Millisecond

// setThreads sets GOMAXPROCS above the number of processors, because each fsync blocks one thread. The parameter
// processors is the number of processors that Go detected for this process. In a container, that number can be lower
// than the machine's.
//
// On two cores, the extra threads raise the command throughput of a single node by 75%. But they lower the throughput
// when three nodes share those cores. So a node on a shared machine gets no extra threads.
func setThreads(cfg node.Config, processors int) {
	if os.Getenv("GOMAXPROCS") == "" {
		runtime.GOMAXPROCS(threads(processors, cfg.SharedMachine))
	}
}

func threads(processors int, shared bool) int {
	if shared {
		return max(2, processors)
	}
	return max(4, 2*processors)
}

// raiseMonitorSlack makes the Go runtime's monitor thread (sysmon) wake less often. The monitor polls every 20 µs as
// long as a program makes many short system calls, as a node does for each fsync. On a small machine, that polling
// takes a tenth of all CPU time, and doubles the number of context switches.
//
// The monitor's job is to take a processor away from a goroutine that is blocked in the kernel. A delay in that job
// matters little when GOMAXPROCS exceeds the number of goroutines in fsync, because other goroutines still have
// processors to run on.
//
// raiseMonitorSlack raises the kernel's timer slack for the monitor thread only. It assumes that the monitor is the
// first thread that the runtime starts after the main thread. Raising the slack needs the capability CAP_SYS_NICE.
// Without that capability, nothing changes.
func raiseMonitorSlack(logger *slog.Logger) {
	threads, err := os.ReadDir("/proc/self/task")
	if err != nil || len(threads) < 2 {
		return // not Linux
	}
	self, _ := os.Readlink("/proc/self") // differs from Getpid if /proc belongs to another PID namespace
	pid, _ := strconv.Atoi(self)
	monitor := 0
	for _, t := range threads {
		id, err := strconv.Atoi(t.Name())
		if err == nil && id > pid && (monitor == 0 || id < monitor) {
			monitor = id
		}
	}
	if monitor == 0 {
		return
	}
	slack := []byte(strconv.FormatInt(monitorSlack.Nanoseconds(), 10))
	if err := os.WriteFile(filepath.Join("/proc", strconv.Itoa(monitor), "timerslack_ns"), slack, 0); err != nil {
		logger.Debug("the runtime's monitor thread stays as busy as it is: give the process CAP_SYS_NICE", "error", err)
	}
}
