package identity

import (
	"errors"
	"strings"

	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/quorate/quorate/internal/smallfile"
	"github.com/quorate/quorate/raftlog"
)

// DamageName is the file in which a node notes that its data are damaged, for its next start.
const DamageName = "damaged.txt"

// NoteDamage writes that file.
func NoteDamage(fs vfs.FS, dir, what string) error {
	return smallfile.Replace(fs, dir, DamageName, []byte(what+"\n"))
}

// Damage returns what it says; empty: there is none.
func Damage(fs vfs.FS, dir string) string {
	text, _ := readFile(fs, fs.PathJoin(dir, DamageName)) // then the damage is found again
	return strings.TrimSpace(string(text))
}

// FileDamage moves it to the data that were put aside for it.
func FileDamage(fs vfs.FS, dir string) error {
	path, aside := fs.PathJoin(dir, DamageName), Aside(fs, dir)
	if len(aside) == 0 {
		return errors.Join(fs.Remove(path), raftlog.SyncDir(fs, dir))
	}
	return errors.Join(fs.Rename(path, fs.PathJoin(aside[len(aside)-1], DamageName)), raftlog.SyncDir(fs, dir))
}
