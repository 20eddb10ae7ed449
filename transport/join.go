package transport

import (
	"context"
	"crypto/sha256"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"io"
	"net"
	"slices"
)

// joinProtocol is the ALPN name under which a machine without a certificate asks one question at the
// port of nodes. It knows the cluster by the fingerprint of its authority, and sends nothing before
// it has seen that.
const joinProtocol = "quorate-join/1"

// Bounds of that question and of its answer.
const maxJoinBytes, maxWelcomeBytes = 4 << 10, 1 << 20

// Fingerprint names an authority: it is the SHA-256 of its certificate.
type Fingerprint [sha256.Size]byte

// Fingerprint returns the authority's.
func (ca *CA) Fingerprint() Fingerprint { return sha256.Sum256(ca.pair.Leaf.Raw) }

type reception struct {
	authority *x509.Certificate
	answer    JoinHandler
	secrets   map[*JoinSecret]JoinHandler
}

// Receive has the questions of those who want to join answered from now on.
func (c *Credentials) Receive(ca *CA, answer func(ctx context.Context, remote string, question []byte) []byte) {
	c.ReceiveWithSecrets(ca, answer, nil)
}

// configForJoin returns the TLS configuration for who wants to join, and nil for all others.
func (c *Credentials) configForJoin(hello *tls.ClientHelloInfo) (config *tls.Config, _ error) {
	if r := c.reception.Load(); r != nil && slices.Equal(hello.SupportedProtos, []string{joinProtocol}) {
		for secret := range r.secrets {
			if secret.config.ServerName == hello.ServerName {
				return secret.config, nil
			}
		}
		own := c.pair.Load()
		config = &tls.Config{
			MinVersion: tls.VersionTLS13, NextProtos: []string{joinProtocol}, SessionTicketsDisabled: true,
			Certificates: []tls.Certificate{{Certificate: [][]byte{own.Leaf.Raw, r.authority.Raw}, PrivateKey: own.Key}},
		}
	}
	return config, nil
}

// serve answers the question and closes the connection.
func (h JoinHandler) serve(ctx context.Context, conn *tls.Conn) {
	defer func() { _ = conn.Close() }()
	defer context.AfterFunc(ctx, func() { _ = conn.NetConn().Close() })()
	if question, err := io.ReadAll(io.LimitReader(conn, maxJoinBytes)); err == nil {
		_, _ = conn.Write(h(ctx, conn.RemoteAddr().String(), question)) // else it asks again
	}
}

// AskToJoin asks the node at an address, if it is of the authority with that fingerprint. Question
// is told this machine's address on the way there.
func AskToJoin(ctx context.Context, addr string, want Fingerprint, question func(local string) ([]byte, error)) ([]byte, error) {
	return askToJoin(ctx, addr, &tls.Config{
		MinVersion: tls.VersionTLS13, NextProtos: []string{joinProtocol},
		InsecureSkipVerify: true,
		VerifyConnection:   want.verify,
	}, question)
}

func askToJoin(ctx context.Context, addr string, config *tls.Config, question func(local string) ([]byte, error)) ([]byte, error) {
	ctx, cancel := context.WithTimeout(ctx, 2*handshakeTimeout)
	defer cancel()
	dialer := tls.Dialer{Config: config}
	raw, err := dialer.DialContext(ctx, "tcp", addr)
	if err != nil {
		return nil, fmt.Errorf("reach the node at %s: %w", addr, err)
	}
	conn := raw.(*tls.Conn) // tls.Dialer promises the type
	defer func() { _ = conn.Close() }()
	defer context.AfterFunc(ctx, func() { _ = conn.NetConn().Close() })()
	local, _, _ := net.SplitHostPort(conn.LocalAddr().String())
	asked, err := question(local)
	if err != nil {
		return nil, err
	}
	_, err = conn.Write(asked)
	if err = errors.Join(err, conn.CloseWrite()); err != nil {
		return nil, fmt.Errorf("send the join request to %s: %w", addr, err)
	}
	return io.ReadAll(io.LimitReader(conn, maxWelcomeBytes))
}

func (f Fingerprint) verify(state tls.ConnectionState) error {
	shown := state.PeerCertificates
	if len(shown) != 2 || sha256.Sum256(shown[1].Raw) != f {
		return fmt.Errorf("%w: it is of another cluster than the token", ErrIdentity)
	}
	if id, _ := identityOf(shown[0]); id.IsEdge() { // it must not learn the token
		return fmt.Errorf("%w: it is an edge node", ErrIdentity)
	}
	// Only the certificates of nodes have this usage.
	_, err := shown[0].Verify(x509.VerifyOptions{Roots: PoolOf(shown[1]), KeyUsages: []x509.ExtKeyUsage{x509.ExtKeyUsageClientAuth}})
	return err
}
