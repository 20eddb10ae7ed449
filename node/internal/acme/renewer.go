package acme

import (
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"log/slog"
	"time"

	"github.com/quorate/quorate/clock"
	"github.com/quorate/quorate/cluster"
	"github.com/quorate/quorate/node/internal/propose"
)

const (
	checkInterval = 500 * time.Millisecond
	orderTimeout  = 3 * time.Minute
	// spreadDelay is the time for a committed challenge to reach the other nodes. One that lags more
	// makes the CA wait; see [Server.challenge].
	spreadDelay = time.Second
)

// retryDelay is the wait after an attempt, counted from 1. It keeps a failing name below Let's
// Encrypt's five failed validations an hour.
func retryDelay(attempt int) time.Duration {
	delays := [...]time.Duration{15 * time.Second, 5 * time.Minute, 20 * time.Minute, time.Hour, 3 * time.Hour}
	return delays[min(attempt, len(delays))-1]
}

// Renewer orders the certificates that are due, one at a time, while its node leads the meta group.
type Renewer struct {
	Table    func() *cluster.Table
	IsLeader func() bool
	// Propose returns when Table has the command's effect. A refusal is an error.
	Propose func(context.Context, cluster.Command) error
	// Latest returns a domain with all committed changes, or nil if it was removed.
	Latest func(ctx context.Context, name string) (*cluster.Domain, error)
	Wall   clock.Wall
	Logger *slog.Logger
}

// Run works until ctx is done.
func (r *Renewer) Run(ctx context.Context) error {
	for clock.Sleep(ctx, checkInterval) == nil {
		r.orderIfDue(ctx)
	}
	return nil
}

// orderIfDue makes one attempt for the domain that has waited longest.
func (r *Renewer) orderIfDue(ctx context.Context) {
	table := r.Table()
	due := firstDue(table.Domains(), r.Wall())
	if due == nil || !r.IsLeader() {
		return
	}
	if err := r.attempt(ctx, table.ACMEAccount(), due); err != nil && ctx.Err() == nil {
		r.Logger.Warn("the progress of a certificate order was not stored", "domain", due.Name, "error", err)
	}
}

// firstDue returns nil if no order is due.
func firstDue(domains []cluster.Domain, now time.Time) (due *cluster.Domain) {
	for i := range domains {
		d := &domains[i]
		wait := time.UnixMilli(d.Order.Next).Sub(now)
		// No backoff is this long. A leader whose clock was ahead has set it, and it may outlast the certificate.
		skewed := d.Order.Attempts > 0 && wait > maxRetryAfter+24*time.Hour
		if (wait <= 0 || skewed) && (due == nil || d.Order.Next < due.Order.Next) {
			due = d
		}
	}
	return due
}

// attempt orders a certificate, and stores the outcome.
func (r *Renewer) attempt(ctx context.Context, account cluster.ACMEAccount, d *cluster.Domain) error {
	attempts := d.Order.Attempts + 1
	progress := cluster.RecordOrder{Directory: account.Directory, Domain: cluster.Domain{Name: d.Name, Version: d.Version}}
	progress.Order = cluster.DomainOrder{Attempts: attempts, Error: d.Order.Error, Next: r.Wall().Add(retryDelay(attempts)).UnixMilli()}
	if err := r.store(ctx, &progress); err != nil {
		return err
	}
	ordering, cancel := context.WithTimeout(ctx, orderTimeout)
	defer cancel()
	pair, err := obtain(ordering, account, d.Name, r.Wall, func(ctx context.Context, token string, response cluster.Secret) error {
		progress.Order.Token, progress.Order.Response = token, response
		if err := r.store(ctx, &progress); err != nil {
			return err
		}
		return clock.Sleep(ctx, spreadDelay)
	})
	if err == nil {
		err = accept(&progress.Domain, pair, r.Wall())
	}
	switch {
	case err == nil:
		r.Logger.Info("a public certificate was issued", "domain", d.Name, "until", timeOf(progress.Certificate.Ends))
	case ctx.Err() != nil:
		return ctx.Err()
	default:
		asked := retryAfter(err, r.Wall())
		next := r.Wall().Add(max(asked, retryDelay(attempts)))
		progress.Order = cluster.DomainOrder{Attempts: attempts, Error: explain(err, account.Challenge), Next: next.UnixMilli()}
		progress.Order.RateLimited = asked >= retryDelay(attempts)
		r.Logger.Error("a certificate order failed", "domain", d.Name, "error", progress.Order.Error, "next", next.UTC())
	}
	return r.store(ctx, &progress)
}

// store proposes the progress until it is applied or refused, so that an election loses no certificate.
func (r *Renewer) store(ctx context.Context, progress *cluster.RecordOrder) error {
	for {
		try, cancel := context.WithTimeout(ctx, propose.Timeout)
		err := r.proposeOnce(try, progress)
		cancel()
		if err == nil {
			progress.Version++
		}
		if err == nil || errors.As(err, new(*cluster.RefusedError)) || clock.Sleep(ctx, propose.RetryDelay) != nil {
			return err
		}
	}
}

// proposeOnce succeeds also if the progress is refused because an earlier proposal of it, which timed out, was applied.
func (r *Renewer) proposeOnce(ctx context.Context, progress *cluster.RecordOrder) error {
	err := r.Propose(ctx, *progress)
	if !errors.As(err, new(*cluster.RefusedError)) {
		return err
	}
	d, unread := r.Latest(ctx, progress.Name)
	if unread != nil {
		return unread
	}
	if d != nil && d.Version == progress.Version+1 && d.Order == progress.Order {
		return nil
	}
	return err
}

// accept checks a new certificate, and puts it into d. Its renewal is due after two thirds of its
// lifetime, but never at once, so that a wrong clock does not cause order after order.
func accept(d *cluster.Domain, pair cluster.Secret, now time.Time) error {
	parsed, err := tls.X509KeyPair([]byte(pair), []byte(pair))
	if err == nil {
		err = parsed.Leaf.VerifyHostname(d.Name)
	}
	if err != nil {
		return fmt.Errorf("check the new certificate: %w", err)
	}
	leaf := parsed.Leaf
	if !now.Before(leaf.NotAfter) {
		return fmt.Errorf("the new certificate expired on %s: check this node's clock", leaf.NotAfter.Format(time.DateOnly))
	}
	left := leaf.NotAfter.Sub(now)
	d.Certificate = cluster.DomainCertificate{Pair: pair, Issuer: leaf.Issuer.String(), Ends: leaf.NotAfter.UnixMilli()}
	d.Order = cluster.DomainOrder{Next: now.Add(max(left-leaf.NotAfter.Sub(leaf.NotBefore)/3, left/2)).UnixMilli()}
	return nil
}
