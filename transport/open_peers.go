package transport

import (
	"context"
	"crypto"
	"crypto/rand"
	"crypto/sha256"
	"crypto/x509"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"slices"
	"sync"

	"github.com/quorate/quorate/wire"
)

// openPeers tracks a node's open connections to other nodes, with the certificate chain that authenticates each.
//
// A connection must end when its CA is no longer trusted, or a thief who connected before a rotation would stay
// connected. Simply closing all older connections would also cut off every client that a keyless edge passes through
// them. So a peer can move its connections to its new certificate, by signing keying material that only the two ends of
// each connection know.
type openPeers struct {
	mu     sync.Mutex
	chains map[*tlsConn][]*x509.Certificate
}

func (o *openPeers) add(c *tlsConn, chain []*x509.Certificate) {
	o.mu.Lock()
	defer o.mu.Unlock()
	if o.chains == nil {
		o.chains = map[*tlsConn][]*x509.Certificate{}
	}
	o.chains[c] = chain
}

// replace does nothing if the connection has been closed.
func (o *openPeers) replace(c *tlsConn, chain []*x509.Certificate) {
	o.mu.Lock()
	defer o.mu.Unlock()
	if o.chains[c] != nil {
		o.chains[c] = chain
	}
}

func (o *openPeers) remove(c *tlsConn) {
	o.mu.Lock()
	defer o.mu.Unlock()
	delete(o.chains, c)
}

func (o *openPeers) all() map[*tlsConn][]*x509.Certificate {
	o.mu.Lock()
	defer o.mu.Unlock()
	return maps.Clone(o.chains)
}

// untrusted returns the open connections whose peers have no certificate from a CA in pool.
func (c *Credentials) untrusted(pool *x509.CertPool) (conns []*tlsConn) {
	for conn, chain := range c.open.all() {
		if !c.issuedBy(pool, chain) {
			conns = append(conns, conn)
		}
	}
	return conns
}

// issuedBy reports whether chain leads to a CA in pool. It ignores the expiry of the first certificate, because that
// does not end an open connection.
func (c *Credentials) issuedBy(pool *x509.CertPool, chain []*x509.Certificate) bool {
	at := c.wall()
	if at.Before(chain[0].NotBefore) {
		at = chain[0].NotBefore
	} else if at.After(chain[0].NotAfter) {
		at = chain[0].NotAfter
	}
	return verifyChain(pool, chain, at) == nil
}

// proof shows that the holder of a certificate is one end of some connections.
type proof struct {
	Certificate []byte   `json:"certificate"`
	Signatures  [][]byte `json:"signatures"` // of each connection's binding
}

// maxProofSignatures bounds the work of checking a proof. Two nodes have one link, and a few connections for single
// calls.
const maxProofSignatures = 64

// binding returns a value that both ends of this connection know, and nobody else. It differs on the two sides of a
// machine in the middle.
func (c *tlsConn) binding() ([]byte, error) {
	const label = "EXPORTER-quorate-reauthenticate"
	state := c.raw.ConnectionState()
	secret, err := state.ExportKeyingMaterial(label, nil, sha256.Size)
	return append([]byte(label), secret...), err
}

// Prove answers a peer's call in [Credentials.Reauthenticate]. The node's key must be an ECDSA key.
func (c *Credentials) Prove(peer wire.NodeID) ([]byte, error) {
	pair := c.pair.Load()
	p := proof{Certificate: pair.Leaf.Raw}
	for conn := range c.open.all() {
		if conn.peer != peer || len(p.Signatures) == maxProofSignatures {
			continue
		}
		binding, err := conn.binding()
		if err != nil {
			return nil, err
		}
		digest := sha256.Sum256(binding)
		signature, err := pair.Key.Sign(rand.Reader, digest[:], crypto.SHA256)
		if err != nil {
			return nil, fmt.Errorf("sign a connection's binding: %w", err)
		}
		p.Signatures = append(p.Signatures, signature)
	}
	return json.Marshal(p)
}

// Reauthenticate saves the connections that [Credentials.Trust] would close for pool, if their peers have since got a
// certificate from one of its CAs. The function fetch calls [Credentials.Prove] at a peer. The error names the peers
// that have proved nothing.
func (c *Credentials) Reauthenticate(ctx context.Context, pool *x509.CertPool, fetch func(context.Context, wire.NodeID) ([]byte, error)) error {
	byPeer := map[wire.NodeID][]*tlsConn{}
	for _, conn := range c.untrusted(pool) {
		byPeer[conn.peer] = append(byPeer[conn.peer], conn)
	}
	errs := make([]error, len(byPeer))
	var calls sync.WaitGroup
	for i, peer := range slices.Sorted(maps.Keys(byPeer)) {
		calls.Go(func() {
			encoded, err := fetch(ctx, peer)
			if err == nil {
				err = c.accept(pool, byPeer[peer], encoded)
			}
			if err != nil {
				errs[i] = fmt.Errorf("reauthenticate node %s: %w", peer, err)
			}
		})
	}
	calls.Wait()
	return errors.Join(errs...)
}

// accept moves those of conns that the proof covers to the proof's certificate.
func (c *Credentials) accept(pool *x509.CertPool, conns []*tlsConn, encoded []byte) error {
	var p proof
	if err := json.Unmarshal(encoded, &p); err != nil {
		return err
	}
	cert, err := x509.ParseCertificate(p.Certificate)
	if err != nil {
		return err
	}
	chain := []*x509.Certificate{cert}
	id, err := identityOf(cert)
	if err != nil || id.Cluster != c.cluster || !c.issuedBy(pool, chain) {
		return fmt.Errorf("%w: it is not from the new CA", ErrIdentity)
	}
	signatures := p.Signatures[:min(len(p.Signatures), maxProofSignatures)]
	for _, conn := range conns {
		binding, err := conn.binding()
		signed := func(signature []byte) bool {
			return cert.CheckSignature(x509.ECDSAWithSHA256, binding, signature) == nil
		}
		if err == nil && id.Node == conn.peer && id.IsEdge() == conn.edge && slices.ContainsFunc(signatures, signed) {
			c.open.replace(conn, chain)
		}
	}
	return nil
}
