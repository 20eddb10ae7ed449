// Package oidctest is an identity provider in memory. It follows OpenID Connect Discovery 1.0 and RFCs 7515, 7517 and
// 7518, and uses no JOSE library, so that it shares no mistake with package oidc.
package oidctest

import (
	"context"
	"crypto"
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/rsa"
	"crypto/sha256"
	"encoding/base64"
	"encoding/json"
	"errors"
	"maps"
	"math/big"
	"net/http"
	"sync"
	"sync/atomic"
	"time"
)

// The provider's names. Its issuer ends in a slash, as Auth0's does.
const (
	Issuer   = "https://login.test/"
	JWKSURL  = "https://keys.test/jwks"
	Audience = "chat"
)

// Object is a JSON object.
type Object = map[string]any

// Key is a signing key.
type Key struct {
	ID      string
	private crypto.Signer
}

// NewRSAKey returns a key for RS256.
func NewRSAKey(id string, bits int) *Key { return &Key{id, must(rsa.GenerateKey(rand.Reader, bits))} }

// NewECKey returns a key for ES256.
func NewECKey(id string) *Key { return &Key{id, must(ecdsa.GenerateKey(elliptic.P256(), rand.Reader))} }

// JWK returns the public key, with the given changes.
func (k *Key) JWK(changes Object) Object {
	if public, ok := k.private.Public().(*rsa.PublicKey); ok {
		return change(Object{
			"kty": "RSA", "alg": "RS256", "use": "sig", "kid": k.ID, "n": encode(public.N.Bytes()), "e": encode(big.NewInt(int64(public.E)).Bytes()),
		}, changes)
	}
	point := must(k.private.Public().(*ecdsa.PublicKey).Bytes())
	return change(Object{"kty": "EC", "alg": "ES256", "use": "sig", "kid": k.ID, "crv": "P-256", "x": encode(point[1:33]), "y": encode(point[33:])}, changes)
}

// Token returns a token that is valid for an hour, with the given changes to its claims.
func (k *Key) Token(subject string, changes Object) string {
	return k.Sign(nil, Claims(subject, changes))
}

// Claims returns the claims of [Key.Token].
func Claims(subject string, changes Object) Object {
	now := time.Now().Unix()
	return change(Object{"iss": Issuer, "aud": Audience, "sub": subject, "iat": now, "exp": now + 3600, "jti": rand.Text()}, changes)
}

// Sign returns a token with the given changes to its header.
func (k *Key) Sign(header, claims Object) string {
	text := Unsigned(change(Object{"alg": k.JWK(nil)["alg"], "kid": k.ID, "typ": "JWT"}, header), claims)
	sum := sha256.Sum256([]byte(text))
	private, ok := k.private.(*ecdsa.PrivateKey)
	if !ok {
		return text + "." + encode(must(k.private.Sign(rand.Reader, sum[:], crypto.SHA256)))
	}
	r, s, err := ecdsa.Sign(rand.Reader, private, sum[:])
	return text + "." + encode(append(must(r, err).FillBytes(make([]byte, 32)), s.FillBytes(make([]byte, 32))...))
}

// Unsigned returns the first two parts of a token.
func Unsigned(header, claims Object) string {
	return encode(must(json.Marshal(header))) + "." + encode(must(json.Marshal(claims)))
}

// Provider serves a discovery document, keys, and the code flow. It implements oidc.FormClient.
type Provider struct {
	Down      atomic.Bool
	Requests  atomic.Int64 // all, also while it is down
	Refreshes atomic.Int64 // the uses of refresh tokens

	documents sync.Map // by URL
	grants    sync.Map // by code or token
	people    sync.Map // by subject
}

// NewProvider returns a provider that publishes the keys.
func NewProvider(keys ...*Key) *Provider {
	p := &Provider{}
	p.Serve(Issuer+".well-known/openid-configuration", Object{
		"issuer": Issuer, "jwks_uri": JWKSURL, "authorization_endpoint": Issuer + "authorize", "token_endpoint": tokenURL, "userinfo_endpoint": userInfoURL,
		"response_types_supported": []string{"code"},
		"subject_types_supported":  []string{"public"}, "id_token_signing_alg_values_supported": []string{"RS256", "ES256"},
	})
	p.Publish(keys...)
	return p
}

// Publish replaces the provider's keys.
func (p *Provider) Publish(keys ...*Key) {
	list := []Object{}
	for _, k := range keys {
		list = append(list, k.JWK(nil))
	}
	p.Serve(JWKSURL, Object{"keys": list})
}

// Serve sets the document at a URL.
func (p *Provider) Serve(url string, document any) { p.documents.Store(url, document) }

// Get answers after 50 ms.
func (p *Provider) Get(_ context.Context, url string, header http.Header) (status int, body []byte, err error) {
	p.Requests.Add(1)
	document, ok := p.documents.Load(url)
	if url == userInfoURL {
		document, ok = p.userInfo(header.Get("Authorization"))
	}
	time.Sleep(50 * time.Millisecond)
	switch {
	case p.Down.Load():
		return 0, nil, errors.New("connection refused")
	case !ok && url == userInfoURL:
		return http.StatusUnauthorized, nil, nil
	case !ok:
		return http.StatusNotFound, nil, nil
	}
	return http.StatusOK, must(json.Marshal(document)), nil
}

// change sets the members of an object, and removes those whose new value is nil.
func change(object, changes Object) Object {
	maps.Copy(object, changes)
	maps.DeleteFunc(object, func(_ string, value any) bool { return value == nil })
	return object
}

func encode(b []byte) string { return base64.RawURLEncoding.EncodeToString(b) }

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}
