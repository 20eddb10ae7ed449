package attachments

import (
	"sync"

	"github.com/quorate/quorate/wire"
)

// The most concurrent transfers of one user on a node. The file store allows only a few concurrent transfers, and a
// slow one occupies its slot for long.
const maxUploadsPerUser, maxDownloadsPerUser = 4, 32

type appUser struct {
	app  wire.AppID
	user wire.UserID
}

// transfers counts the running transfers of each user. The zero value is empty.
type transfers struct {
	mu      sync.Mutex
	running map[appUser]int
}

// run runs a transfer unless its user is at the limit. The app itself has no limit.
func (t *transfers) run(u appUser, limit int, transfer func() error) error {
	n := t.add(u, 1)
	defer t.add(u, -1)
	if n > limit && u.user != "" {
		return wire.Errorf(wire.CodeUnavailable, "", "the user already has %d such transfers on this node: retry when one has ended", limit)
	}
	return transfer()
}

func (t *transfers) add(u appUser, n int) int {
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.running == nil {
		t.running = map[appUser]int{}
	}
	if t.running[u] += n; t.running[u] == 0 {
		delete(t.running, u)
	}
	return t.running[u]
}
