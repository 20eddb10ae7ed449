package transport

import (
	"crypto/tls"
	"crypto/x509"
	"errors"
)

// ServerTLS returns the TLS configuration for client-facing QUIC and HTTPS listeners. Each handshake gets its
// certificate from the function current, so the certificate can be renewed without a restart. HTTPS allows TLS 1.2 for
// Android 9 and older. QUIC always uses TLS 1.3.
func ServerTLS(current func() *KeyPair) *tls.Config {
	return &tls.Config{
		MinVersion:                  tls.VersionTLS12,
		DynamicRecordSizingDisabled: true,
		GetCertificate: func(*tls.ClientHelloInfo) (*tls.Certificate, error) {
			pair := current()
			if pair == nil {
				return nil, errors.New("transport: no certificate yet")
			}
			return pair.certificate(), nil
		},
	}
}

// ClientTLS returns the TLS configuration of a client that trusts pool. A nil pool means the system's roots.
func ClientTLS(pool *x509.CertPool) *tls.Config {
	return &tls.Config{MinVersion: tls.VersionTLS13, RootCAs: pool}
}
