package node

import (
	"github.com/quorate/quorate/node/internal/listeners/certs"
	"github.com/quorate/quorate/node/internal/meta/startup"
)

// Certificates are a node's TLS certificates. Changed files are reloaded for new
// connections, and the method Reload does so at once. Files that cannot be used
// are logged and replace nothing.
type Certificates = certs.Manager

// Certificate describes a certificate for an operator.
type Certificate = certs.Certificate

// SetupError reports that a node cannot run as it is configured, so a restart
// will not help.
type SetupError = startup.SetupError

// EdgeCertificates are the certificates that an edge node gets when it joins.
type EdgeCertificates = certs.EdgeCertificates
