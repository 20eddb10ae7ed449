package transport

import "github.com/quorate/quorate/wire"

// quicSecrets returns the keys for stateless resets and for address validation tokens.
//
// Both derive from the node's id and the private key of its client-facing certificate, so they survive
// a restart. If that certificate is renewed with a new key, older connections notice the next restart
// only after quicIdle.
func quicSecrets(identity *KeyPair, node wire.NodeID) (reset, tokens [32]byte, err error) {
	if reset, err = identity.Secret("quic stateless reset of " + string(node)); err != nil {
		return reset, tokens, err
	}
	tokens, err = identity.Secret("quic address tokens of " + string(node))
	return reset, tokens, err
}
