package main

import (
	"cmp"
	"context"
	"crypto/rand"
	"fmt"
	"net/http"
	"strings"
	"time"

	"github.com/quorate/quorate/internal/operatorkey"
	"github.com/quorate/quorate/node"
)

// consoleLinkTTL is how long a link signs in to the console.
const consoleLinkTTL = 24 * time.Hour

type consoleCmd struct {
	asking

	ReadOnly bool `help:"Sign in with a new read-only key."`
}

// Help is what --help adds.
func (consoleCmd) Help() string {
	return `Treat the link as a password. It contains your operator key if you use one. Otherwise it contains a new key that expires after 24 hours.`
}

// Run prints the link.
func (c *consoleCmd) Run(ctx context.Context, e *env) error {
	p, err := c.profile()
	if err != nil {
		return err
	}
	ctx, cancel := c.within(ctx, e)
	defer cancel()
	link, err := p.signInLink(ctx, "", c.ReadOnly)
	if err != nil {
		return err
	}
	_, err = fmt.Fprintln(e.stdout, link)
	return err
}

// consoleLink returns a link that signs in to the console under a base URL. The default is the server that answers.
func (p profile) consoleLink(ctx context.Context, base string) (string, error) {
	ctx, cancel := context.WithTimeout(ctx, callTimeout)
	defer cancel()
	return p.signInLink(ctx, base, false)
}

func (p profile) signInLink(ctx context.Context, base string, readOnly bool) (string, error) {
	var server string
	key := node.OperatorKey{Key: p.MasterKey}
	q := question{method: http.MethodGet, path: "/v1/whoami", answeredBy: &server} // operators keep their name in the audit log
	if readOnly || !operatorkey.Is(p.MasterKey) {
		q.method, q.path, key.Key = http.MethodPost, operatorKeysPath, ""
		q.body = node.NewOperatorKey{Name: "console-" + strings.ToLower(rand.Text()[:6]), ReadOnly: readOnly, Seconds: int64(consoleLinkTTL / time.Second)}
	}
	if err := p.ask(ctx, q, &key); err != nil {
		return "", err
	}
	return cmp.Or(base, p.PublicURL, server) + "/console/#key=" + key.Key, nil
}
