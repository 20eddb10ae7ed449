package main

import (
	"context"
	"errors"
	"net"
	"os"
	"strings"
	"time"

	"github.com/quorate/quorate/internal/truncate"
)

const (
	notifyTimeout  = time.Minute // systemd's queue can be full while the machine boots
	maxStatusBytes = 1000        // systemd drops a message of over 4 KiB
)

// notifyStarted notifies systemd that the start has succeeded. It does nothing unless systemd runs this process.
// Further calls update the status. See sd_notify(3).
//
// A node that waits for its peers counts as started. Otherwise a script that starts one server after another would wait
// forever for the first server, whose peers are not running yet.
func notifyStarted(ctx context.Context, e *env, status string) {
	socket := os.Getenv("NOTIFY_SOCKET") // the variable stays set, because the process may re-execute itself
	if socket == "" {
		return
	}
	status = truncate.UTF8(strings.Join(strings.Fields(status), " "), maxStatusBytes)
	if err := sendDatagram(ctx, socket, "READY=1\nSTATUS="+status); err != nil {
		e.say("quorate: report the start to systemd: %v", err)
	}
}

func sendDatagram(ctx context.Context, socket, message string) error {
	conn, err := new(net.Dialer).DialContext(ctx, "unixgram", socket)
	if err != nil {
		return err
	}
	if err = conn.SetWriteDeadline(time.Now().Add(notifyTimeout)); err == nil {
		_, err = conn.Write([]byte(message))
	}
	return errors.Join(err, conn.Close())
}
