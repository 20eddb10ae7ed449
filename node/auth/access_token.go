package auth

import (
	"crypto/hmac"
	"crypto/sha256"
	"encoding/binary"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/golang-jwt/jwt/v5"

	"github.com/quorate/quorate/cluster"
	"github.com/quorate/quorate/shard/state"
	"github.com/quorate/quorate/wire"
)

const (
	// MaxLife is how long a token may be valid after it was issued.
	MaxLife = 24 * time.Hour
	// leeway is how far clocks of clients may be off.
	leeway = time.Minute
)

// ErrRefused is returned for every token that does not sign in. The wrapped
// cause is for the node's own log, not for the client.
var ErrRefused = errors.New("auth: refused")

// errWithdrawn refuses a session token that rests on a key which is not good any more.
var errWithdrawn = fmt.Errorf("%w: a key that signed the session in is withdrawn", ErrRefused)

// Identity is what a token proves.
type Identity struct {
	App    wire.AppID
	User   wire.UserID   // empty: the app itself
	Device string        // the only device that the token signs in; empty: any
	Issued time.Time     // not before the user's "valid after", or the token is void
	Signer cluster.KeyID // of the app's key that signed him in

	// Through is the master keys whose session tokens have brought him here.
	Through []cluster.KeyID

	Platform    string    // of the device; empty: as the client says
	Expires     time.Time // when the app's token expires; a session token outlives that
	Login       int64     // of a session token: the login that it belongs to; 0 in older ones
	Fingerprint uint64    // of an app's token; 0 for a session token
	LoggedIn    int64     // of an app's token: when the user logged in to the back end, in milliseconds; 0: it does not say
}

// Credential returns what decides whether the token is revoked. Tokens carry seconds, so one from
// the second of a sign-out counts as newer, unless its login or fingerprint is known.
func (id *Identity) Credential() state.Credential {
	return state.Credential{Device: id.Device, Login: id.Login, IssuedAt: id.Issued.Unix()*1000 + 999, Token: id.Fingerprint, LoggedIn: id.LoggedIn}
}

type claims struct {
	jwt.RegisteredClaims

	Use     string          `json:"use,omitempty"` // "session" in a session token, "lean" in one of that dialect
	Device  string          `json:"dev,omitempty"`
	Signer  cluster.KeyID   `json:"key,omitempty"` // of a session: the app's key that signed it in
	Through []cluster.KeyID `json:"via,omitempty"` // of a session: the master keys that its tokens were signed with, this one's too

	Platform  any   `json:"platform,omitempty"` // counts if it is a string: back ends have had claims of that name
	Login     int64 `json:"lgn,omitempty"`      // of a session
	AppExpiry int64 `json:"aex,omitempty"`      // of a session: when the app's token expires, in seconds

	LoggedIn *float64 `json:"login_ms,omitempty"` // of an app's token, see [Identity.LoggedIn]

	fingerprint uint64
}

// useSession marks a token that a node has issued.
const useSession = "session"

// Verify checks a token for the app with those keys at the given time.
func Verify(app wire.AppID, keys Keys, token string, now time.Time) (Identity, error) {
	var causes error
	for _, way := range keys.ways() {
		c, err := parse(app, way.secret, token, now)
		if errors.Is(err, jwt.ErrTokenExpired) { // and signed with this key
			return Identity{}, fmt.Errorf("%w: %w: %w", ErrRefused, ErrExpired, err)
		}
		if err != nil {
			causes = errors.Join(causes, err)
			continue
		}
		if c.Use != way.use {
			return Identity{}, fmt.Errorf("%w: a token for %q signed by another key", ErrRefused, c.Use)
		}
		if way.use == "" {
			c.Signer, c.Through = cluster.Secret(way.secret).ID(), nil
			c.Login, c.AppExpiry, c.fingerprint = 0, 0, c.fingerprintOf(token)
		} else if c.cameThrough(way.by); !keys.Has(c.Signer, c.Through...) {
			return Identity{}, errWithdrawn
		}
		return c.identity(app, way.by != "")
	}
	if keys.signedByPublicKey(app, token, now) {
		causes = ErrPublicKey
	}
	return Identity{}, fmt.Errorf("%w: %w", ErrRefused, causes)
}

// fingerprintOf identifies a verified token. It leaves out the signature, which has several valid spellings.
// All tokens of one login at the back end share a fingerprint, so a sign-out also revokes those that
// are signed later, even if the back end's clock is ahead.
func (c *claims) fingerprintOf(token string) uint64 {
	text := token[:strings.LastIndexByte(token, '.')]
	if c.LoggedIn != nil {
		text = fmt.Sprint(c.loggedIn(), " ", c.Device)
	}
	sum := sha256.Sum256([]byte(text))
	return binary.BigEndian.Uint64(sum[:]) | 1
}

// cameThrough notes that a session token is signed with that master key, whatever it
// says itself.
func (c *claims) cameThrough(master string) {
	if len(c.Through) == 0 {
		c.Through = []cluster.KeyID{0} // an older token
	}
	c.Through = withKey(c.Through, master)
}

// withKey returns a list of keys with one more, each of them once.
func withKey(ids []cluster.KeyID, secret string) []cluster.KeyID {
	all := append([]cluster.KeyID{cluster.Secret(secret).ID()}, ids...)
	slices.Sort(all)
	return slices.Compact(all)
}

func parse(app wire.AppID, secret, token string, now time.Time) (*claims, error) {
	c := &claims{}
	if err := parseInto(c, app, secret, token, now); err != nil {
		return nil, err
	}
	return c, nil
}

func parseInto(c jwt.Claims, app wire.AppID, secret, token string, now time.Time) error {
	if secret == "" {
		return errors.New("the app has no such key")
	}
	parser := jwt.NewParser(
		jwt.WithValidMethods([]string{jwt.SigningMethodHS256.Alg()}),
		jwt.WithAudience(string(app)),
		jwt.WithExpirationRequired(),
		jwt.WithIssuedAt(),
		jwt.WithLeeway(leeway),
		jwt.WithTimeFunc(func() time.Time { return now }),
	)
	if _, err := parser.ParseWithClaims(token, c, func(*jwt.Token) (any, error) { return []byte(secret), nil }); err != nil {
		return fmt.Errorf("parse token: %w", err)
	}
	return nil
}

func (c *claims) identity(app wire.AppID, master bool) (Identity, error) {
	if err := wire.ValidID(c.Subject); err != nil && (!master || c.Subject != "") {
		return Identity{}, fmt.Errorf("%w: subject %w", ErrRefused, err)
	}
	if c.IssuedAt == nil {
		return Identity{}, fmt.Errorf("%w: no time of issue", ErrRefused)
	}
	if life := c.ExpiresAt.Sub(c.IssuedAt.Time); life > MaxLife {
		return Identity{}, fmt.Errorf("%w: valid for %v, expected at most %v", ErrRefused, life, MaxLife)
	}
	if flaw := c.loginFlaw(); flaw != "" {
		return Identity{}, fmt.Errorf("%w: %s", ErrRefused, flaw)
	}
	expires := c.ExpiresAt.Time
	if c.AppExpiry != 0 {
		expires = time.Unix(c.AppExpiry, 0)
	}
	return Identity{
		Platform: c.platform(), Expires: expires, Login: c.Login, Fingerprint: c.fingerprint, LoggedIn: c.loggedIn(),
		App: app, User: wire.UserID(c.Subject), Device: c.Device, Issued: c.IssuedAt.Time, Signer: c.Signer, Through: c.Through,
	}, nil
}

// Issue makes a session token: it signs the identity in again, on any node,
// until [MaxLife] after the app's token was issued. It does not outlive that by
// being renewed.
func Issue(id Identity, keys Keys) (string, error) {
	c := claims{
		RegisteredClaims: jwt.RegisteredClaims{
			Subject:   string(id.User),
			Audience:  jwt.ClaimStrings{string(id.App)},
			IssuedAt:  jwt.NewNumericDate(id.Issued),
			ExpiresAt: jwt.NewNumericDate(id.Issued.Add(MaxLife)),
		},
		Use:     useSession,
		Device:  id.Device,
		Signer:  id.Signer,
		Through: withKey(id.Through, keys.MasterKey),

		Platform: platformClaim(id.Platform),
		Login:    id.Login,
	}
	if !id.Expires.IsZero() {
		c.AppExpiry = id.Expires.Unix()
	}
	token, err := jwt.NewWithClaims(jwt.SigningMethodHS256, c).SignedString([]byte(sessionKey(keys.MasterKey)))
	if err != nil {
		return "", fmt.Errorf("sign session token: %w", err)
	}
	return token, nil
}

// SameSecret compares two secrets in constant time, whatever their lengths.
func SameSecret(a, b string) bool {
	x, y := sha256.Sum256([]byte(a)), sha256.Sum256([]byte(b))
	return hmac.Equal(x[:], y[:])
}

func (c *claims) loggedIn() int64 {
	if c.LoggedIn == nil {
		return 0
	}
	return int64(*c.LoggedIn)
}

func (c *claims) platform() string {
	name, _ := c.Platform.(string)
	return name
}

// platformClaim leaves an empty platform out of a token.
func platformClaim(name string) any {
	if name == "" {
		return nil
	}
	return name
}
