package node

import (
	"github.com/quorate/quorate/node/internal/listeners/certs"
	"github.com/quorate/quorate/node/internal/meta/startup"
)

// Certificates are a node's TLS certificates. When the certificate files change, the node soon reloads them, and uses
// the new certificates for new connections. The method Reload reloads the files at once. If a file is unusable, the
// node logs the problem and keeps the old certificate.
type Certificates = certs.Manager

// Certificate describes a certificate for an operator.
type Certificate = certs.Certificate

// SetupError reports that a node cannot run as it is configured, so a restart
// will not help.
type SetupError = startup.SetupError

// EdgeCertificates are the certificates that an edge node (a node that only serves clients) gets when it joins.
type EdgeCertificates = certs.EdgeCertificates
