package oslimit

import (
	"math"
	"testing"
	"testing/fstest"
)

// TestCgroupLimit reads fake cgroup files.
func TestCgroupLimit(t *testing.T) {
	const none = uint64(math.MaxUint64)
	for _, c := range []struct {
		name  string
		files map[string]string
		want  uint64
	}{
		{"no Linux", nil, none},
		{"version 2 in a container", map[string]string{
			"proc/self/cgroup": "0::/\n", "sys/fs/cgroup/memory.max": "536870912\n",
		}, 512 << 20},
		{"version 2 without a limit", map[string]string{
			"proc/self/cgroup": "0::/system.slice/quorate.service\n", "sys/fs/cgroup/system.slice/quorate.service/memory.max": "max\n",
		}, none},
		{"version 2, the slice has the limit", map[string]string{
			"proc/self/cgroup": "0::/chat.slice/quorate.service\n", "sys/fs/cgroup/chat.slice/memory.max": "1073741824\n",
			"sys/fs/cgroup/chat.slice/quorate.service/memory.max": "max\n",
		}, 1 << 30},
		{"version 1", map[string]string{
			"proc/self/cgroup": "5:cpu,cpuacct:/a\n4:memory:/docker/abc\n0::/\n",
			"sys/fs/cgroup/memory/docker/abc/memory.limit_in_bytes":     "268435456\n",
			"sys/fs/cgroup/memory/memory.limit_in_bytes":                "9223372036854771712\n",
			"sys/fs/cgroup/cpu,cpuacct/docker/abc/memory.limit_in_byte": "1\n",
		}, 256 << 20},
		{"version 1 in a container that knows the machine's path", map[string]string{
			"proc/self/cgroup": "4:memory:/docker/abc\n", "sys/fs/cgroup/memory/memory.limit_in_bytes": "134217728\n",
		}, 128 << 20},
		{"damaged", map[string]string{
			"proc/self/cgroup": "0\n::\n0::/../..\n", "sys/fs/cgroup/memory.max": "-1",
		}, none},
	} {
		root := fstest.MapFS{}
		for name, text := range c.files {
			root[name] = &fstest.MapFile{Data: []byte(text)}
		}
		if got := cgroupLimit(root); got != c.want {
			t.Errorf("%s: %d, want %d", c.name, got, c.want)
		}
	}
}
