package main

import (
	"context"
	"io"
	"net"
	"strings"
	"testing"
	"time"
)

func TestServeNotifiesSystemd(t *testing.T) {
	const silentPeer = "peer = \"127.0.0.1:1\"\ngossip = \"127.0.0.1:2\"\n[[bootstrap.nodes]]\nid = \"n2\"\nhttp = \"127.0.0.1:3\"\npeer = \"127.0.0.1:4\"\ngossip = \"127.0.0.1:5\"\n"
	for name, tc := range map[string]struct{ config, want string }{
		"alone":               {valid, "READY=1\nSTATUS=Running"},
		"without a quorum":    {valid + silentPeer, "READY=1\nSTATUS=Waiting: "},
		"wrong configuration": {valid + "banana = 1\n", "exited"},
	} {
		t.Run(name, func(t *testing.T) {
			if testing.Short() && name == "without a quorum" {
				t.Skip("waits five seconds for the first report")
			}
			configureNode(t, tc.config)
			t.Setenv("NOTIFY_SOCKET", "notify")
			systemd, err := new(net.ListenConfig).ListenPacket(t.Context(), "unixgram", "notify")
			if err != nil {
				t.Fatal(err)
			}
			defer func() { _ = systemd.Close() }()
			ctx, stop := context.WithTimeout(t.Context(), time.Minute)
			exited, began := make(chan error), time.Now()
			go func() {
				run(ctx, []string{"serve", "--config", "quorate.toml"}, io.Discard, t.Output())
				exited <- sendDatagram(t.Context(), "notify", "exited")
			}()
			first := make([]byte, 4096)
			n, _, err := systemd.ReadFrom(first)
			// A start that takes startup.LogInterval, as on a busy machine, rightly reports a wait first.
			for name == "alone" && time.Since(began) >= 5*time.Second && strings.Contains(string(first[:n]), "STATUS=Waiting: ") {
				n, _, err = systemd.ReadFrom(first)
			}
			if !strings.HasPrefix(string(first[:n]), tc.want) {
				t.Errorf("the first message is %q (%v), want %q", first[:n], err, tc.want)
			}
			stop()
			if err := <-exited; err != nil {
				t.Error(err)
			}
		})
	}
}
