package overlay

import (
	"errors"
	"fmt"
	"io/fs"
)

// edit replaces a piece of text in one of Go's source files.
type edit struct {
	why      string
	old, new string
}

// edits lists the edits for each file, by path relative to GOROOT/src.
//
//nolint:gochecknoglobals // a table
var edits = map[string][]edit{
	"runtime/rand.go": {
		{
			why: "strconv reads the seed",
			old: "\t\"internal/runtime/math\"\n",
			new: "\t\"internal/runtime/math\"\n\t\"internal/strconv\"\n",
		},
		{
			why: "keys of hashes, and with them the order in large maps, are the same in each process",
			old: "\tglobalRand.state.Init(*seed)\n",
			new: "\t*seed = [32]byte{1}\n\tglobalRand.state.Init(*seed)\n",
		},
		{
			why: "walks over maps, and math/rand/v2",
			old: "\tc := &mp.chacha8\n\tfor {",
			new: "\tif gp := mp.curg; gp != nil && gp.bubble != nil {\n\t\treturn simNext()\n\t}\n\tc := &mp.chacha8\n\tfor {",
		},
	},
	"runtime/chan.go": {
		{
			why: "channels are numbered",
			old: "\tbubble   *synctestBubble\n",
			new: "\tbubble   *synctestBubble\n\tsimNumber uint64\n",
		},
		{
			why: "channels are numbered",
			old: "\tlockInit(&c.lock, lockRankHchan)\n",
			new: "\tc.simNumber = simChannels.Add(1)\n\tlockInit(&c.lock, lockRankHchan)\n",
		},
	},
	"runtime/select.go": {
		{
			why: "which ready case a select takes",
			old: "j := cheaprandn(uint32(norder + 1))",
			new: "j := simCheaprandn(uint32(norder + 1))",
		},
		{
			// A select arms its timers in this order, and each timer then draws a random rank among the timers with the
			// same deadline.
			why: "a select goes through its channels in the order in which they were made, not by where they lie in memory",
			old: "return uintptr(unsafe.Pointer(c))",
			new: "return uintptr(c.simNumber)",
		},
	},
	"runtime/mem_linux.go": {{
		why: "nothing is collected, so all memory is touched for the first time: that is cheaper in huge pages",
		old: "\tsetVMAName(p, n, vmaName)\n\n\t// Disable",
		new: "\tsetVMAName(p, n, vmaName)\n\tsysHugePageOS(v, n)\n\n\t// Disable",
	}},
	"runtime/time.go": {{
		why: "the order of timers of one moment",
		old: "t.rand = cheaprand()",
		new: "t.rand = simCheaprand()",
	}},
	"runtime/synctest.go": {{
		why: "each bubble begins the stream anew",
		old: "\tgp.bubble = bubble\n",
		new: "\tsimReset()\n\tgp.bubble = bubble\n",
	}},
	"runtime/sema.go": {{
		why: "a mutex is never handed over out of turn because somebody waits for more than a real millisecond",
		old: "func internal_sync_nanotime() int64 {\n",
		new: "func internal_sync_nanotime() int64 {\n\tif getg().bubble != nil {\n\t\treturn 0\n\t}\n",
	}},
	"runtime/proc.go": {
		{
			why: "no goroutine is interrupted because it runs for long",
			old: "const forcePreemptNS = 10 * 1000 * 1000",
			new: "const forcePreemptNS = 3600 * 1000 * 1000 * 1000",
		},
		{
			why: "a slow system call, such as the mmap of a shard's caches, keeps the processor",
			old: "!sysretake && int64(pd.syscalltick) != syst {",
			new: "thread.gp.bubble != nil || !sysretake && int64(pd.syscalltick) != syst {",
		},
		{
			// The scheduler normally polls the global run queue every 61st tick, counted from the start of the process.
			why: "who has called Gosched goes on when all others have run, and not now and then before",
			old: "if pp.schedtick%61 == 0 && !sched.runq.empty() {",
			new: "if false && !sched.runq.empty() {",
		},
	},
	"context/context.go": {
		{
			why: "slices puts children in order",
			old: "\t\"internal/reflectlite\"\n",
			new: "\t\"internal/reflectlite\"\n\t\"slices\"\n",
		},
		{
			why: "children are numbered",
			old: "\tchildren map[canceler]struct{} //",
			new: "\tlastChild uint64\n\tchildren map[canceler]uint64 //",
		},
		{
			why: "children are numbered",
			old: "p.children = make(map[canceler]struct{})",
			new: "p.children = make(map[canceler]uint64)",
		},
		{
			why: "children are numbered",
			old: "p.children[child] = struct{}{}",
			new: "p.lastChild++\n\t\t\tp.children[child] = p.lastChild",
		},
		{
			why: "children end in the order in which they were made, not by where they lie in memory",
			old: "for child := range c.children {",
			new: "for _, child := range simInOrder(c.children) {",
		},
	},
}

// added holds the code that is appended to each file.
//
//nolint:gochecknoglobals // a table
var added = map[string]string{"runtime/rand.go": stream, "runtime/chan.go": channels, "context/context.go": inOrder}

const channels = `
// simChannels is how many channels were made.
var simChannels atomic.Uint64
`

const inOrder = `
func simInOrder(children map[canceler]uint64) []canceler {
	ordered := make([]canceler, 0, len(children))
	for child := range children {
		ordered = append(ordered, child)
	}
	slices.SortFunc(ordered, func(a, b canceler) int { return int(children[a]) - int(children[b]) })
	return ordered
}
`

// stream is appended to rand.go. It leaves cheaprand unchanged, because the runtime also calls that internally, at
// times that differ between runs.
const stream = `
// simState is where the stream of the bubble is. There is one bubble at a time,
// and one processor.
var simState uint64

// simNext is splitmix64.
//
//go:nosplit
func simNext() uint64 {
	simState += 0x9e3779b97f4a7c15
	z := simState
	z = (z ^ (z >> 30)) * 0xbf58476d1ce4e5b9
	z = (z ^ (z >> 27)) * 0x94d049bb133111eb
	return z ^ (z >> 31)
}

func simReset() {
	simState = 1
	if v, err := strconv.Atoi(gogetenv("` + SeedVariable + `")); err == nil {
		simState = uint64(v)
	}
}

//go:nosplit
func simCheaprand() uint32 {
	if gp := getg().m.curg; gp != nil && gp.bubble != nil {
		return uint32(simNext() >> 32)
	}
	return cheaprand()
}

//go:nosplit
func simCheaprandn(n uint32) uint32 {
	return uint32((uint64(simCheaprand()) * uint64(n)) >> 32)
}
`

// applyEdits returns the patched files of a source tree. Its error lists every edit that does not apply.
func applyEdits(src fs.FS) (map[string]string, error) {
	changed := map[string]string{}
	var errs []error
	for _, name := range sorted(edits) {
		text, err := fs.ReadFile(src, name)
		if err != nil {
			errs = append(errs, fmt.Errorf("%w: %w", ErrNoFit, err))
			continue
		}
		changed[name], err = edited(name, string(text), edits[name])
		changed[name] += added[name]
		errs = append(errs, err)
	}
	return changed, errors.Join(errs...)
}
