package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"os/user"
	"strconv"
	"strings"
	"syscall"
)

const (
	serviceUnit  = "quorate.service"
	usualBackups = "/var/backups/quorate" // the unit may write there
)

// systemctl runs a command on the unit, and returns its output.
func systemctl(ctx context.Context, args ...string) (string, error) {
	cmd := exec.CommandContext(ctx, "systemctl", append(args, serviceUnit)...)
	var complaint strings.Builder
	cmd.Stderr = &complaint
	out, err := cmd.Output()
	if err != nil {
		return "", fmt.Errorf("%s: %w: %s", strings.Join(cmd.Args, " "), err, strings.TrimSpace(complaint.String()))
	}
	return strings.TrimSpace(string(out)), nil
}

// hasService reports whether systemd runs this machine and has the unit.
func hasService(ctx context.Context) bool {
	if !exists("/run/systemd/system") { // see sd_booted(3)
		return false
	}
	state, err := systemctl(ctx, "show", "--value", "--property=LoadState")
	return err == nil && state != "not-found"
}

// startService gives a node's directory to the unit's user, and starts the unit now and at each boot.
func startService(ctx context.Context, dir string) error {
	name, err := systemctl(ctx, "show", "--value", "--property=User")
	if err != nil {
		return err
	}
	owner, err := user.Lookup(cmp.Or(name, "root"))
	if err != nil {
		return fmt.Errorf("find the user of %s: %w", serviceUnit, err)
	}
	uid, badUser := strconv.Atoi(owner.Uid)
	gid, badGroup := strconv.Atoi(owner.Gid)
	if err := errors.Join(badUser, badGroup); err != nil {
		return err
	}
	if err := chownAll(dir, uid, gid); err != nil {
		return fmt.Errorf("give %s to the user %s: %w", dir, owner.Username, err)
	}
	_, err = systemctl(ctx, "enable", "--now")
	return err
}

// restoreOwners gives the contents of each directory to its owner, who could not open what a node
// has written as root. It skips directories that are missing or belong to root.
func restoreOwners(e *env, dirs ...string) {
	for _, dir := range dirs {
		var stat syscall.Stat_t
		if os.Geteuid() != 0 || syscall.Stat(dir, &stat) != nil || stat.Uid == 0 {
			continue
		}
		if err := chownAll(dir, int(stat.Uid), int(stat.Gid)); err != nil {
			e.say("Files in %s may still belong to root (%v). Run: chown -R %d:%d %[1]s", dir, err, stat.Uid, stat.Gid)
		}
	}
}

// chownAll changes the owner of a tree. It follows no link out of it, since that user can create links there.
func chownAll(dir string, uid, gid int) error {
	root, err := os.OpenRoot(dir)
	if err != nil {
		return err
	}
	defer func() { _ = root.Close() }()
	return fs.WalkDir(root.FS(), ".", func(path string, _ fs.DirEntry, err error) error {
		return cmp.Or(err, root.Lchown(path, uid, gid))
	})
}

// serviceExited returns an error if the unit's process has ended.
func serviceExited(ctx context.Context) error {
	switch state, _ := systemctl(ctx, "show", "--value", "--property=SubState"); state {
	case "auto-restart", "failed", "dead":
		return errors.New(`the node has exited: "journalctl -u quorate -n 20" says why`)
	default:
		return nil
	}
}
