package main

import (
	"cmp"
	"context"
	"crypto/rand"
	"errors"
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

	ReadOnly bool `help:"Sign in with a read-only key."`
}

// Help is what --help adds.
func (consoleCmd) Help() string {
	return `Treat the link as a password. It contains a new key, which ends when you sign out of the console, or after 24 hours. If you use an operator key, the new one has its name and also ends with it.`
}

// Run prints the link.
func (c *consoleCmd) Run(ctx context.Context, e *env) error {
	p, err := c.profile()
	if err != nil {
		return err
	}
	ctx, cancel := c.within(ctx, e)
	defer cancel()
	link, lasting, err := p.signInLink(ctx, "", c.ReadOnly)
	if err != nil {
		return err
	}
	if lasting != nil {
		e.say("quorate: warning: signing out may not end this link, because the cluster has made no key for it: %v", lasting)
	}
	_, err = fmt.Fprintln(e.stdout, link)
	return err
}

// consoleLink returns a link that signs in to the console under a base URL. The default is the server that answers.
func (p profile) consoleLink(ctx context.Context, base string) (string, error) {
	ctx, cancel := context.WithTimeout(ctx, callTimeout)
	defer cancel()
	link, _, err := p.signInLink(ctx, base, false)
	return link, err
}

// signInLink also returns the cluster's refusal if the link has an ordinary key, which signing out does not revoke.
func (p profile) signInLink(ctx context.Context, base string, readOnly bool) (link string, lasting *refusedError, err error) {
	var server string
	var key node.OperatorKey
	err = p.ask(ctx, question{method: http.MethodPost, path: "/v1/operator/links", body: map[string]bool{"read_only": readOnly}, answeredBy: &server}, &key)
	if errors.As(err, &lasting) { // as a cluster below format level 18 does
		key, server, err = p.ordinaryLinkKey(ctx, readOnly)
	}
	if err != nil {
		return "", nil, err
	}
	return cmp.Or(base, p.PublicURL, server) + "/console/#key=" + key.Key, lasting, nil
}

// ordinaryLinkKey returns the operator's own key or a new one, and the server that has answered.
func (p profile) ordinaryLinkKey(ctx context.Context, readOnly bool) (key node.OperatorKey, server string, err error) {
	key.Key = p.MasterKey
	q := question{method: http.MethodGet, path: "/v1/whoami", answeredBy: &server} // operators keep their name in the audit log
	if readOnly || !operatorkey.Is(p.MasterKey) {
		q.method, q.path, key.Key = http.MethodPost, operatorKeysPath, ""
		q.body = node.NewOperatorKey{Name: "console-" + strings.ToLower(rand.Text()[:6]), ReadOnly: readOnly, Seconds: int64(consoleLinkTTL / time.Second)}
	}
	err = p.ask(ctx, q, &key)
	return key, server, err
}
