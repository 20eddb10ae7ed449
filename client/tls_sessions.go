package client

import (
	"crypto/tls"
	"sync/atomic"
)

// maxTLSSessions is for how many server names a client keeps a ticket.
const maxTLSSessions = 16

// tlsSessions keeps a client's session tickets by server name. For a name without one it offers the newest:
// crypto/tls uses that only if its certificate is valid for the name too, as a wildcard is for all nodes.
type tlsSessions struct {
	byName tls.ClientSessionCache
	newest atomic.Pointer[tls.ClientSessionState]
}

// withTLSSessions returns the options' TLS configuration with a session cache, unless it has one or checks certificates itself.
func withTLSSessions(o *Options) *tls.Config {
	config := o.TLS.Clone()
	switch {
	case config == nil && o.Dialer != nil: // the dialer has its own default
		return nil
	case config == nil:
		config = &tls.Config{MinVersion: tls.VersionTLS12}
	case config.ClientSessionCache != nil, config.VerifyPeerCertificate != nil: // a resumed handshake would skip that check
		return o.TLS
	}
	config.ClientSessionCache = &tlsSessions{byName: tls.NewLRUClientSessionCache(maxTLSSessions)}
	return config
}

// Get implements [tls.ClientSessionCache].
func (c *tlsSessions) Get(name string) (*tls.ClientSessionState, bool) {
	if session, ok := c.byName.Get(name); ok && session != nil {
		return session, true
	}
	session := c.newest.Load()
	return session, session != nil
}

// Put implements [tls.ClientSessionCache].
func (c *tlsSessions) Put(name string, session *tls.ClientSessionState) {
	c.byName.Put(name, session)
	c.newest.Store(session)
}
