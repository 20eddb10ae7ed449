package node

import (
	"bytes"
	"context"
	"crypto/sha256"
	"crypto/x509"
	"errors"
	"fmt"
	"log/slog"
	"os"
	"slices"
	"sync/atomic"
	"time"

	"github.com/quorate/quorate/clock"
	"github.com/quorate/quorate/transport"
	"github.com/quorate/quorate/wire"
)

// certificatesEvery is how often the files are looked at. They are small, and
// read as a whole: a link that leads elsewhere shows no other change.
const certificatesEvery = 10 * time.Second

// Certificates are the files of a node's certificates. They are read anew when
// they have changed, for the connections that are made from then on. What cannot
// be used is told, and replaces nothing.
type Certificates struct {
	cfg       Config
	wall      clock.Wall
	logger    *slog.Logger
	authority *transport.CA // nil: the node has not its key
	nodes     *transport.Credentials
	clients   atomic.Pointer[transport.KeyPair]
	own       atomic.Pointer[[]Certificate] // for who asks for the status
	endings   endings
	asked     chan struct{}     // Reload was called
	read      [sha256.Size]byte // sum of what was read last; of run
}

// SetupError says that a node cannot run as it is configured: to start it again
// changes nothing.
type SetupError struct{ err error }

func (e *SetupError) Error() string { return e.err.Error() }

// Unwrap returns the cause.
func (e *SetupError) Unwrap() error { return e.err }

func setup(format string, args ...any) error { return &SetupError{fmt.Errorf(format, args...)} }

// certificateFiles is what the files of the certificates hold.
type certificateFiles struct {
	authorities   []*x509.Certificate
	node, clients *transport.KeyPair
}

// openCertificates reads the files, and says what the other nodes would refuse.
func openCertificates(cfg Config, wall clock.Wall, logger *slog.Logger) (*Certificates, error) {
	c := &Certificates{
		cfg: cfg, wall: wall, logger: logger.With("node", cfg.Node), asked: make(chan struct{}, 1),
		endings: endings{logger: logger.With("node", cfg.Node)},
	}
	if err := c.openAuthority(); err != nil {
		return nil, err
	}
	f, credentials, err := c.load()
	if err = errors.Join(cfg.TLS.validate(), err); err != nil {
		return nil, err
	}
	c.nodes = credentials
	c.use(f)
	c.read = c.sum()
	return c, nil
}

// load reads the files that have a name, and reports everything that is wrong with
// them. The credentials are those of the node.
func (c *Certificates) load() (certificateFiles, *transport.Credentials, error) {
	var f certificateFiles
	var errs []error
	if path := c.cfg.TLS.CA; path != "" {
		text, err := os.ReadFile(path)
		if err == nil {
			f.authorities, err = transport.ParseAuthorities(text)
		}
		if err != nil {
			errs = append(errs, setup("tls.ca, the cluster's authority: %w", err))
		}
	}
	pair := func(what, path, key string) *transport.KeyPair {
		if path == "" {
			return nil
		}
		loaded, err := transport.LoadKeyPair(path, key)
		if err != nil {
			errs = append(errs, setup("%s: %w", what, err))
		}
		return loaded
	}
	f.node = pair("tls.node, this node's certificate", c.cfg.TLS.Node, c.cfg.TLS.NodeKey)
	f.clients = pair("tls.client, the certificate for clients", c.cfg.TLS.Client, c.cfg.TLS.ClientKey)
	if f.authorities == nil || f.node == nil {
		return f, nil, errors.Join(errs...)
	}
	credentials, err := c.check(f)
	return f, credentials, errors.Join(append(errs, err)...)
}

// check makes the credentials of the files, or says why other nodes would refuse
// them. Who has no other nodes is only told.
func (c *Certificates) check(f certificateFiles) (*transport.Credentials, error) {
	credentials, err := transport.NewCredentials(transport.PoolOf(f.authorities...), f.node, c.wall, nil)
	if err != nil {
		return nil, setup("tls.node: %s is no certificate of a node: %w", c.cfg.TLS.Node, err)
	}
	id, err := credentials.Identity(), credentials.Check()
	switch {
	case errors.Is(err, transport.ErrIdentity):
		err = setup("tls.node: %s is a certificate for clients, not for nodes (did tls.node and tls.client change places?): %w", c.cfg.TLS.Node, err)
	case id.Node != c.cfg.Node || id.Cluster != c.cfg.Cluster:
		return nil, setup("tls.node: the certificate in %s is for node %q of cluster %q, not for %q of %q",
			c.cfg.TLS.Node, id.Node, id.Cluster, c.cfg.Node, c.cfg.Cluster)
	case err != nil:
		err = setup("tls.ca: %s is not the authority that signed %s: %w", c.cfg.TLS.CA, c.cfg.TLS.Node, err)
	}
	if err != nil && (len(c.cfg.Bootstrap.Nodes) > 1 || id.Node != c.cfg.Node) {
		return nil, err
	}
	if err != nil {
		c.logger.Warn("no other node could ever join this one", "error", err)
	}
	return credentials, nil
}

// use shows and believes from now on what the files hold.
func (c *Certificates) use(f certificateFiles) {
	c.clients.Store(f.clients)
	if leaf := f.clients.Leaf; len(leaf.DNSNames)+len(leaf.IPAddresses) == 0 {
		c.logger.Warn("the certificate for clients names no host, so none will trust it", "file", c.cfg.TLS.Client)
	}
	own := f.list()
	c.own.Store(&own)
}

// list returns the certificates that count, by what they are for.
func (f certificateFiles) list() []Certificate {
	// Beside the authority that counts there may be one that is being replaced.
	last := slices.MaxFunc(f.authorities, func(a, b *x509.Certificate) int { return cmpSigner(f.node, a, b) })
	return []Certificate{
		certificateOf(forNodes, f.node.Leaf, f.node.Chain...),
		certificateOf(forClients, f.clients.Leaf, f.clients.Chain...),
		certificateOf(forAuthority, last),
	}
}

// compare says which of the files have ended, though what they would replace has not.
func (c *Certificates) compare(f certificateFiles) error {
	now, own := c.wall(), *c.own.Load()
	var errs []error
	for i, next := range f.list() {
		if !now.Before(next.Ends) && now.Before(own[i].Ends) {
			errs = append(errs, fmt.Errorf("the new certificate %s has ended on %s, and that of before is good until %s",
				next.For, next.Ends.Format(time.DateOnly), own[i].Ends.Format(time.DateOnly)))
		}
	}
	return errors.Join(errs...)
}

// cmpSigner tells which of two authorities counts for a certificate: one that has
// signed it, and of two the one that ends later.
func cmpSigner(pair *transport.KeyPair, a, b *x509.Certificate) int {
	end := pair.Leaf
	if len(pair.Chain) > 0 {
		end = pair.Chain[len(pair.Chain)-1]
	}
	signedA, signedB := end.CheckSignatureFrom(a) == nil, end.CheckSignatureFrom(b) == nil
	switch {
	case signedA && !signedB:
		return 1
	case signedB && !signedA:
		return -1
	default:
		return a.NotAfter.Compare(b.NotAfter)
	}
}

// sum is of what the files hold, whatever it is.
func (c *Certificates) sum() [sha256.Size]byte {
	var all bytes.Buffer
	for _, path := range []string{c.cfg.TLS.CA, c.cfg.TLS.Node, c.cfg.TLS.NodeKey, c.cfg.TLS.Client, c.cfg.TLS.ClientKey} {
		text, err := os.ReadFile(path)
		fmt.Fprintf(&all, "%d %v %s", len(text), err, text)
	}
	return sha256.Sum256(all.Bytes())
}

// Reload has the files read now, and says in the log what came of it, also when
// they have not changed.
func (c *Certificates) Reload() {
	select {
	case c.asked <- struct{}{}:
	default: // it was asked and has not begun
	}
}

// run reads the files anew when they have changed, and warns of their ends.
func (c *Certificates) run(ctx context.Context) error {
	ticks := time.NewTicker(certificatesEvery)
	defer ticks.Stop()
	for {
		for _, own := range *c.own.Load() {
			c.endings.look(c.cfg.Node, own, c.wall())
		}
		select {
		case <-ticks.C:
			if err := c.issue(); err != nil {
				c.logger.Error("a certificate was not renewed", "error", err)
			}
			if sum := c.sum(); sum != c.read {
				c.renew(sum)
			}
		case <-c.asked:
			c.renew(c.sum())
		case <-ctx.Done():
			return nil
		}
	}
}

// renew reads the files and uses them, or says why not.
func (c *Certificates) renew(sum [sha256.Size]byte) {
	c.read = sum
	f, _, err := c.load()
	if err == nil {
		err = c.compare(f)
	}
	if err == nil {
		err = c.nodes.Renew(f.node)
	}
	if err != nil {
		c.logger.Error("the new certificates cannot be used: those of before stay", "error", err)
		return
	}
	c.nodes.Trust(transport.PoolOf(f.authorities...))
	c.use(f)
	c.logger.Info("certificates were read anew",
		"for_nodes_until", f.node.Leaf.NotAfter.Format(time.DateOnly), "for_clients_until", f.clients.Leaf.NotAfter.Format(time.DateOnly))
}

// seen returns what another node has shown last.
func (c *Certificates) seen(node wire.NodeID) []Certificate {
	if c == nil {
		return nil
	}
	if leaf := c.nodes.Seen(node); leaf != nil {
		return []Certificate{certificateOf(forNodes, leaf)}
	}
	return nil
}

// list returns the node's own.
func (c *Certificates) list() []Certificate {
	if c == nil {
		return nil
	}
	return *c.own.Load()
}
