package transport

import "github.com/quorate/quorate/wire"

// quicSecrets returns the keys for QUIC's stateless resets and for its address validation tokens.
//
// Both keys are derived from the node's id and the private key of its client-facing certificate, so they survive a
// restart. If that certificate is renewed with a new private key, both keys change at the next restart. Clients that
// were connected before that restart then get no valid reset. They notice the lost connection only after the idle
// timeout, quicIdle.
func quicSecrets(identity *KeyPair, node wire.NodeID) (reset, tokens [32]byte, err error) {
	if reset, err = identity.Secret("quic stateless reset of " + string(node)); err != nil {
		return reset, tokens, err
	}
	tokens, err = identity.Secret("quic address tokens of " + string(node))
	return reset, tokens, err
}
