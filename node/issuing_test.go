package node

import (
	"context"
	"errors"
	"os"
	"testing"
	"testing/synctest"
	"time"

	"github.com/quorate/quorate/virtual"
)

func TestCertificatesRenewThemselves(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		w := newWallet(t)
		cfg := w.config()
		cfg.TLS.Authority = w.path("authority.pem")
		if err := w.ca.Pair().Store(cfg.TLS.Authority); err != nil {
			t.Fatal(err)
		}
		began := time.Now()
		wall := func() time.Time { return began.Add(time.Since(began) * (24 * time.Hour / certificatesEvery)) } // a day for each look
		c, err := openCertificates(cfg, wall, new(diary).logger())
		if err != nil {
			t.Fatal(err)
		}
		ctx, cancel := context.WithCancel(t.Context())
		defer cancel()
		go func() { _ = c.run(ctx) }()
		for range 400 {
			time.Sleep(certificatesEvery) // of the bubble's clock
			synctest.Wait()
			for _, one := range c.list() {
				if text := one.warning("n1", wall()); text != "" {
					t.Fatal(text)
				}
			}
		}
	})
}

func TestWipedDirectoryGetsNoCertificate(t *testing.T) {
	w := newWallet(t)
	cfg := w.config()
	cfg.TLS.Authority = w.path("authority.pem")
	if err := w.ca.Pair().Store(cfg.TLS.Authority); err != nil {
		t.Fatal(err)
	}
	c, err := openCertificates(cfg, time.Now, new(diary).logger())
	if err != nil {
		t.Fatal(err)
	}
	if err := errors.Join(os.Remove(cfg.TLS.Authority), os.Remove(cfg.TLS.Node), c.issue()); err != nil {
		t.Fatal(err)
	}
	if _, err := os.Stat(cfg.TLS.Node); err == nil {
		t.Error("a certificate was issued")
	}
}
