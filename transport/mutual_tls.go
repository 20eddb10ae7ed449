package transport

import (
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"net"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/quorate/quorate/clock"
	"github.com/quorate/quorate/internal/alpn"
	"github.com/quorate/quorate/wire"
)

// Credentials are what a node shows to others and what it believes of them.
type Credentials struct {
	cluster   string
	pool      atomic.Pointer[x509.CertPool]
	wall      clock.Wall
	pair      atomic.Pointer[KeyPair]
	allow     func(*x509.Certificate, Identity) error
	reception atomic.Pointer[reception] // nil: nobody joins here

	seen struct {
		sync.Mutex
		byNode map[wire.NodeID]*x509.Certificate
	}
}

// NewCredentials returns the credentials of the node that the pair names.
// allow, when it is not nil, has the last word on a certificate that is good:
// there the deny list is asked. It must not wait.
func NewCredentials(pool *x509.CertPool, pair *KeyPair, wall clock.Wall, allow func(*x509.Certificate, Identity) error) (*Credentials, error) {
	id, err := identityOf(pair.Leaf)
	if err != nil {
		return nil, err
	}
	c := &Credentials{cluster: id.Cluster, wall: wall, allow: allow}
	c.pool.Store(pool)
	c.pair.Store(pair)
	c.seen.byNode = map[wire.NodeID]*x509.Certificate{}
	return c, nil
}

// Identity returns who the node is.
func (c *Credentials) Identity() Identity {
	id, err := identityOf(c.pair.Load().Leaf)
	if err != nil {
		panic("transport: credentials with a bad certificate: " + err.Error()) // NewCredentials and Renew have checked it
	}
	return id
}

// Trust replaces the authorities whose certificates are believed. Connections
// that are open stay.
func (c *Credentials) Trust(pool *x509.CertPool) { c.pool.Store(pool) }

// Renew replaces the certificate, for the same node and cluster. Connections
// that are open stay; later ones show the new one.
func (c *Credentials) Renew(pair *KeyPair) error {
	id, err := identityOf(pair.Leaf)
	if err != nil {
		return err
	}
	if was := c.Identity(); id.Cluster != was.Cluster || id.Node != was.Node {
		return fmt.Errorf("%w: renews %s of %s with %s of %s", ErrIdentity, was.Node, was.Cluster, id.Node, id.Cluster)
	}
	c.pair.Store(pair)
	return nil
}

// config returns the TLS configuration of one end. want is the node on the
// other side; empty: any.
//
// Names of hosts mean nothing here: a node is who its certificate says,
// wherever it is. So crypto/tls's check of the host name is switched off, and
// verify does all that it does and more.
func (c *Credentials) config(want wire.NodeID) *tls.Config {
	own := func() *tls.Certificate { return c.pair.Load().certificate() }
	return &tls.Config{
		MinVersion:           tls.VersionTLS13,
		NextProtos:           []string{alpn.Node},
		Time:                 c.wall,
		GetCertificate:       func(*tls.ClientHelloInfo) (*tls.Certificate, error) { return own(), nil },
		GetClientCertificate: func(*tls.CertificateRequestInfo) (*tls.Certificate, error) { return own(), nil },
		GetConfigForClient:   c.configForJoin,
		ClientAuth:           tls.RequireAnyClientCert,
		InsecureSkipVerify:   true, // verify does it, with the identity
		VerifyConnection:     func(state tls.ConnectionState) error { return c.verify(state, want) },
		// A resumed session would not be asked for a certificate again.
		SessionTicketsDisabled: true,
		// Otherwise each burst begins with writes of 1.4 KB.
		DynamicRecordSizingDisabled: true,
	}
}

// verify checks the other side's certificate: by the cluster's authority, good
// now, of this cluster, with the role, and of the node that was asked for.
func (c *Credentials) verify(state tls.ConnectionState, want wire.NodeID) error {
	if len(state.PeerCertificates) == 0 {
		return fmt.Errorf("%w: there is none", ErrIdentity)
	}
	if state.NegotiatedProtocol != alpn.Node {
		return fmt.Errorf("%w: it does not speak %s", ErrIdentity, alpn.Node)
	}
	cert := state.PeerCertificates[0]
	// A certificate that is not valid yet means that a clock is or was wrong. Nodes must connect to find out whose.
	at := c.wall()
	if at.Before(cert.NotBefore) {
		at = cert.NotBefore
	}
	if err := c.signed(state.PeerCertificates, at); err != nil {
		return c.explain(state.PeerCertificates, err)
	}
	id, err := identityOf(cert)
	switch {
	case err != nil:
		return err
	case id.Cluster != c.cluster:
		return fmt.Errorf("%w: of cluster %q, expected %q", ErrIdentity, id.Cluster, c.cluster)
	case !slices.Contains(id.Roles, RoleNode) && !id.IsEdge():
		return fmt.Errorf("%w: without the role %q", ErrIdentity, RoleNode)
	case want != "" && id.Node != want:
		return fmt.Errorf("%w: of node %q, expected %q", ErrIdentity, id.Node, want)
	case c.allow != nil:
		if err := c.allow(cert, id); err != nil {
			return err
		}
	}
	c.note(id, cert)
	return nil
}

// explain says whose certificate has ended, when that is all that is wrong: who
// it is, is believed as long as the authority has signed it. It also names another cluster.
func (c *Credentials) explain(shown []*x509.Certificate, err error) error {
	leaf := shown[0]
	id, bad := identityOf(leaf)
	if bad == nil && id.Cluster != c.cluster {
		return fmt.Errorf("%w: of cluster %.64q, expected %q: %w", ErrIdentity, id.Cluster, c.cluster, err)
	}
	if bad == nil && c.wall().After(leaf.NotAfter) && c.signed(shown, leaf.NotAfter) == nil {
		c.note(id, leaf)
		return fmt.Errorf("the certificate of node %s has ended on %s: %w", id.Node, leaf.NotAfter.Format(time.DateOnly), err)
	}
	return fmt.Errorf("verify a node's certificate: %w", err)
}

// signed checks that the first certificate is of the cluster's authority, and
// good at the time.
func (c *Credentials) signed(shown []*x509.Certificate, at time.Time) error {
	_, err := shown[0].Verify(x509.VerifyOptions{
		Roots:         c.pool.Load(),
		Intermediates: PoolOf(shown[1:]...),
		CurrentTime:   at,
		// Nodes have both usages, and each end needs the other's.
		KeyUsages: []x509.ExtKeyUsage{x509.ExtKeyUsageClientAuth},
	})
	return err
}

// maxSeen bounds the nodes whose certificates are remembered.
const maxSeen = 1000

func (c *Credentials) note(id Identity, cert *x509.Certificate) {
	c.seen.Lock()
	defer c.seen.Unlock()
	if _, known := c.seen.byNode[id.Node]; known || len(c.seen.byNode) < maxSeen {
		c.seen.byNode[id.Node] = cert
	}
}

// Seen returns the certificate that another node of the cluster has shown last,
// also one that has ended; nil: none.
func (c *Credentials) Seen(node wire.NodeID) *x509.Certificate {
	c.seen.Lock()
	defer c.seen.Unlock()
	return c.seen.byNode[node]
}

// Check says what is wrong with the credentials that other nodes would refuse,
// except that they have ended.
func (c *Credentials) Check() error {
	pair := c.pair.Load()
	id := c.Identity()
	if !slices.Contains(id.Roles, RoleNode) && !id.IsEdge() {
		return fmt.Errorf("%w: it has no %q in its subject (OU), as those for clients have none", ErrIdentity, RoleNode)
	}
	at := c.wall()
	if at.After(pair.Leaf.NotAfter) {
		at = pair.Leaf.NotAfter
	}
	err := c.signed(append([]*x509.Certificate{pair.Leaf}, pair.Chain...), at)
	if late, ok := errors.AsType[x509.CertificateInvalidError](err); ok && late.Reason == x509.Expired {
		return nil // the authority has ended
	}
	return err
}

// Distrust tells whether a connection between nodes failed for a certificate, of
// this side or of the other: that does not mend itself as a node that is down
// does.
func Distrust(err error) bool {
	return isAlert(err) || errors.Is(err, ErrIdentity) || errors.As(err, new(x509.UnknownAuthorityError)) || errors.As(err, new(x509.CertificateInvalidError))
}

// isAlert reports whether the other side has ended the handshake.
func isAlert(err error) bool {
	op, ok := errors.AsType[*net.OpError](err)
	return ok && op.Op == "remote error"
}
