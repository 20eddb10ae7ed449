package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os/exec"
	"os/user"
	"strconv"
	"strings"
	"time"

	"github.com/quorate/quorate/internal/fileowner"
)

const (
	serviceUnit      = "quorate.service"
	defaultBackupDir = "/var/backups/quorate" // the unit's sandbox lets the node write there
)

// systemctl runs systemctl with the given arguments on Quorate's unit, and returns its output.
func systemctl(ctx context.Context, args ...string) (string, error) {
	cmd := exec.CommandContext(ctx, "systemctl", append(args, serviceUnit)...)
	var stderr strings.Builder
	cmd.Stderr = &stderr
	out, err := cmd.Output()
	if err != nil {
		return "", fmt.Errorf("%s: %w: %s", strings.Join(cmd.Args, " "), err, strings.TrimSpace(stderr.String()))
	}
	return strings.TrimSpace(string(out)), nil
}

// hasService reports whether this machine uses systemd and has Quorate's unit.
func hasService(ctx context.Context) bool {
	if !exists("/run/systemd/system") { // see sd_booted(3)
		return false
	}
	state, err := systemctl(ctx, "show", "--value", "--property=LoadState")
	return err == nil && state != "not-found"
}

// startService makes the unit's user the owner of the node's directory. It then starts the unit, and enables it at
// boot.
func startService(ctx context.Context, dir string, timeout time.Duration) error {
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
	if err := (fileowner.Owner{UID: uid, GID: gid}).Give(dir); err != nil {
		return fmt.Errorf("give %s to the user %s: %w", dir, owner.Username, err)
	}
	ctx, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	if _, err = systemctl(ctx, "enable", "--now"); errors.Is(ctx.Err(), context.DeadlineExceeded) {
		return fmt.Errorf(`the node is still starting after %v: see "journalctl -u quorate -n 20", and repeat the command`, timeout)
	}
	return err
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
