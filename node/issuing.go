package node

import (
	"crypto/x509"
	"errors"
	"fmt"
	"io/fs"
	"net"
	"os"
	"slices"
	"time"

	"github.com/quorate/quorate/transport"
)

// issuer returns the cluster's authority, or nil where the node has not its key.
func (c *Certificates) issuer() *transport.CA {
	if c == nil {
		return nil
	}
	return c.authority
}

func (c *Certificates) openAuthority() error {
	if c.cfg.TLS.Authority == "" {
		return nil
	}
	pair, err := transport.LoadKeyPair(c.cfg.TLS.Authority)
	if errors.Is(err, fs.ErrNotExist) { // its certificates are all that it needs to serve
		c.logger.Warn("tls.authority is missing: this node renews no certificate, and lets nobody join", "file", c.cfg.TLS.Authority)
		return nil
	}
	if err == nil {
		c.authority, err = transport.OpenCA(pair, c.wall)
	}
	if err != nil {
		return setup("tls.authority, the certificate and key of the cluster's authority: %w", err)
	}
	return c.issue()
}

// issue makes the node's certificates where there are none, and anew when two thirds of their
// time are over. One of another authority is left alone, and so is one with its key in another file.
func (c *Certificates) issue() error {
	if c.authority == nil {
		return nil
	}
	if _, err := os.Stat(c.cfg.TLS.Authority); errors.Is(err, fs.ErrNotExist) {
		return nil // as after a restart: a directory that was wiped gets no key again
	}
	return errors.Join(
		c.keep(c.cfg.TLS.Node, func([]string) (*transport.KeyPair, error) { return c.authority.IssueNode(c.cfg.Node, nil, 0) }, nil),
		c.keep(c.cfg.TLS.Client, func(hosts []string) (*transport.KeyPair, error) { return c.authority.IssueServer(hosts, 0) }, c.cfg.hosts()))
}

// keep keeps the certificate in a file good, for some hosts and for those that it has named so far.
func (c *Certificates) keep(path string, issue func(hosts []string) (*transport.KeyPair, error), hosts []string) error {
	if old, err := transport.LoadKeyPair(path); !errors.Is(err, fs.ErrNotExist) {
		if err != nil || old.Leaf.CheckSignatureFrom(c.authority.Pair().Leaf) != nil || c.lasts(old.Leaf, hosts) {
			return nil //nolint:nilerr // who reads the file says what is wrong with it
		}
		hosts = append(hosts, old.Leaf.DNSNames...)
		for _, ip := range old.Leaf.IPAddresses {
			hosts = append(hosts, ip.String())
		}
	}
	pair, err := issue(slices.Compact(slices.Sorted(slices.Values(hosts))))
	if err == nil {
		err = pair.Store(path)
	}
	if err != nil {
		return fmt.Errorf("renew the certificate in %s: %w", path, err)
	}
	c.logger.Info("a certificate was issued", "file", path, "until", pair.Leaf.NotAfter.Format(time.DateOnly))
	return nil
}

// lasts tells whether a certificate needs no renewal yet. That comes a day before anybody is warned.
func (c *Certificates) lasts(leaf *x509.Certificate, hosts []string) bool {
	return leaf.NotAfter.Sub(c.wall()) > leaf.NotAfter.Sub(leaf.NotBefore)/3+24*time.Hour &&
		!slices.ContainsFunc(hosts, func(host string) bool { return leaf.VerifyHostname(host) != nil })
}

// hosts returns the names under which clients reach the node itself.
func (c Config) hosts() []string {
	hosts := []string{"localhost", "127.0.0.1"}
	for _, b := range c.Bootstrap.Nodes {
		for _, address := range []string{b.HTTP, b.QUIC} {
			if host, _, err := net.SplitHostPort(address); err == nil && b.ID == c.Node && trimScheme(address) == address {
				hosts = append(hosts, host)
			}
		}
	}
	return hosts
}
