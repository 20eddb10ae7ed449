package node

import (
	"context"
	"log/slog"
	"path/filepath"
	"strings"
	"testing"

	"github.com/quorate/quorate/virtual"
)

func TestDirectoryIsGone(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		ctx, cancel := context.WithTimeout(t.Context(), diskEvery*3/2)
		defer cancel()
		var why error
		d := &diskGuard{dir: filepath.Join(t.TempDir(), "n1"), measure: freeSpace, logger: slog.New(slog.DiscardHandler), fatal: func(err error) { why = err }}
		if _ = d.run(ctx); why == nil || !strings.Contains(why.Error(), d.dir+" is gone") {
			t.Errorf("the node ends with %v", why)
		}
	})
}
