package main

import (
	"context"
	"crypto/x509"
	"errors"
	"strings"
	"syscall"
	"time"

	"github.com/quorate/quorate/client"
	"github.com/quorate/quorate/node/auth"
	"github.com/quorate/quorate/node/backup"
	"github.com/quorate/quorate/wire"
)

// callTimeout is how long a command that asks for one thing waits, unless it is
// told otherwise.
const callTimeout = 30 * time.Second

// asking is the flags of such a command.
type asking struct {
	connection
	Timeout time.Duration `help:"How long to wait for a response." default:"30s"`
}

// patience is after how long a command says that it still waits.
const patience = 3 * time.Second

// within bounds one question, and says so when it takes long.
func (a *asking) within(ctx context.Context, e *env) (context.Context, context.CancelFunc) {
	ctx, cancel := context.WithTimeout(ctx, a.Timeout)
	said := time.AfterFunc(patience, func() { e.say("no response yet, waiting up to %v (--timeout)", a.Timeout) })
	return ctx, func() {
		said.Stop()
		cancel()
	}
}

// dial signs in as a user, or as the app itself when none is named.
func (a *asking) dial(ctx context.Context, e *env, user *string) (*client.Client, error) {
	o, err := a.signIn(ctx, e, user)
	if err != nil {
		return nil, err
	}
	ctx, cancel := a.within(ctx, e)
	defer cancel()
	c, err := client.Dial(ctx, o)
	if err == nil || !strings.Contains(err.Error(), auth.ErrPublicKey.Error()) {
		return c, err
	}
	p, unread := a.profile()
	if unread != nil || p.MasterKey == "" {
		return nil, err
	}
	o.Key = p.MasterKey // the app key is public and signs no token
	return client.Dial(ctx, o)
}

// operate asks a node over HTTP, with the app's master key.
func (a *asking) operate(ctx context.Context, e *env, q question, into any) error {
	ctx, cancel := a.within(ctx, e)
	defer cancel()
	p, err := a.profile()
	if err != nil {
		return err
	}
	return p.ask(ctx, q, into)
}

// hint says what a person may do about an error; empty: nothing that they do not
// know.
func hint(err error) string {
	refused, _ := errors.AsType[*refusedError](err)
	switch {
	case errors.As(err, new(x509.UnknownAuthorityError)):
		return "The servers' certificate is signed by a CA that this machine does not trust. Pass the CA certificate with --ca FILE or QUORATE_CA."
	case errors.As(err, new(*absentError)):
		return `"quorate conversation list" lists the conversations, and "quorate conversation create --as USER --members USER,…" creates one.`
	case wire.CodeOf(err) == wire.CodeNotMember:
		return `Only members can read a conversation, write to it or be removed from it. Name a member with --as, or add one with "quorate conversation add".`
	case refused != nil && refused.notOperator:
		return `The operator app is the cluster's first app, unless another was chosen. If it is the app in your profile ("quorate profile show"), run "unset QUORATE_APP QUORATE_KEY QUORATE_MASTER_KEY". Otherwise set QUORATE_APP and QUORATE_MASTER_KEY to its id and master key.`
	case errors.Is(err, backup.ErrEncrypted):
		return "Add --passphrase-file FILE, or set QUORATE_PASSPHRASE_FILE."
	case errors.Is(err, context.DeadlineExceeded) && wire.CodeOf(err) == wire.CodeLimit:
		return "A limit has held the request back. Try again later, or wait for it with a longer --timeout."
	case wire.CodeOf(err) == wire.CodeStorageFull:
		return `Free some space, delete data, or add a node. "quorate doctor" shows which disks are full.`
	case errors.Is(err, syscall.ECONNREFUSED): // other nodes may run, and lack a majority
		return `A node that refuses connections is not running, and the cluster needs a quorum (two of three nodes). Start the node with "quorate serve --config FILE". If you have no cluster yet, "quorate dev" starts one on this machine.`
	case errors.Is(err, context.DeadlineExceeded):
		return `Is the cluster up? It needs a quorum (two of three nodes). "quorate cluster status" shows which nodes are running.`
	default:
		return ""
	}
}
