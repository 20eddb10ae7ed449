package people

import (
	"context"
	"crypto/rand"
	"crypto/sha512"
	"crypto/subtle"
	"encoding/base64"
	"errors"
	"fmt"
	"strings"
	"sync/atomic"

	"golang.org/x/crypto/argon2"

	"github.com/quorate/quorate/node/budget"
	"github.com/quorate/quorate/node/internal/leancloud/passwordcost"
)

// The cost of a password's hash: as RFC 9106 and OWASP have it for servers with many users.
const (
	hashPasses  = 2
	hashThreads = 1
	hashBytes   = 32
	saltBytes   = 16
	hashWork    = 50_000_000 // in the units of package budget

	maxPassword = 1 << 10 // bytes
	maxWaiting  = 64      // passwords that wait, for each that is being hashed
)

// Hashes are stored as texts that begin with how they were made. The second kind comes
// from LeanCloud, and is replaced when its user signs in.
const (
	argonPrefix = "$argon2id$"
	leanPrefix  = "$leancloud$"
)

var errHash = errors.New("people: a stored hash is not readable")

// hashes bounds how many passwords are hashed at the same time.
type hashes struct {
	turns   chan struct{} // as many as may be hashed at a time
	waiting atomic.Int64
}

func newHashes(most int) *hashes { return &hashes{turns: make(chan struct{}, most)} }

// turn waits until something may be hashed.
func (h *hashes) turn(ctx context.Context) (done func(), err error) {
	if h.waiting.Add(1) > int64(cap(h.turns)*(maxWaiting+1)) {
		h.waiting.Add(-1)
		return nil, ErrBusy
	}
	select {
	case h.turns <- struct{}{}:
		return func() { <-h.turns; h.waiting.Add(-1) }, nil
	case <-ctx.Done():
		h.waiting.Add(-1)
		return nil, ErrBusy
	}
}

// hash returns what is stored of a new password.
func (h *hashes) hash(ctx context.Context, password string) (string, error) {
	if err := checkPassword(password); err != nil {
		return "", err
	}
	done, err := h.turn(ctx)
	if err != nil {
		return "", err
	}
	defer done()
	budget.Of(ctx).Charge(hashWork)
	var salt [saltBytes]byte
	_, _ = rand.Read(salt[:]) // never fails
	sum := argon2.IDKey([]byte(password), salt[:], hashPasses, passwordcost.MemoryKiB(), hashThreads, hashBytes)
	text := base64.RawStdEncoding.EncodeToString
	return fmt.Sprintf("%sv=%d$m=%d,t=%d,p=%d$%s$%s", argonPrefix, argon2.Version, passwordcost.MemoryKiB(), hashPasses, hashThreads, text(salt[:]), text(sum)), nil
}

// is tells whether a password is the one that a hash was made of, and whether the hash is
// to be replaced. An account without a password has none that is right.
func (h *hashes) is(ctx context.Context, stored, password string) (right, old bool, err error) {
	if stored == "" || password == "" || len(password) > maxPassword {
		return false, false, nil
	}
	done, err := h.turn(ctx)
	if err != nil {
		return false, false, err
	}
	defer done()
	if rest, ok := strings.CutPrefix(stored, leanPrefix); ok {
		right, err = isLean(rest, password)
		return right, true, err
	}
	if strings.HasPrefix(stored, bcryptPrefix) {
		right, err = isBcrypt(ctx, stored, password)
		return right, true, err
	}
	budget.Of(ctx).Charge(hashWork)
	return isArgon(stored, password)
}

// argon is a hash as it is stored, with what it was made with.
type argon struct {
	memory, passes, threads uint32
	salt, sum               []byte
}

func readArgon(stored string) (*argon, error) {
	var version, memory, passes, threads uint32
	parts := strings.Split(stored, "$") // "", "argon2id", "v=…", "m=…,t=…,p=…", salt, sum
	if len(parts) != 6 || !strings.HasPrefix(stored, argonPrefix) {
		return nil, errHash
	}
	_, noVersion := fmt.Sscanf(parts[2], "v=%d", &version)
	_, noCost := fmt.Sscanf(parts[3], "m=%d,t=%d,p=%d", &memory, &passes, &threads)
	salt, noSalt := base64.RawStdEncoding.DecodeString(parts[4])
	sum, noSum := base64.RawStdEncoding.DecodeString(parts[5])
	if err := errors.Join(noVersion, noCost, noSalt, noSum); err != nil {
		return nil, fmt.Errorf("%w: %w", errHash, err)
	}
	const most = 4 // times the present cost: what somebody has brought in must not eat the node
	if version != argon2.Version || memory > most*passwordcost.StandardKiB || passes == 0 || passes > most*hashPasses || threads == 0 || threads > most || len(sum) == 0 || len(sum) > 2*hashBytes {
		return nil, errHash
	}
	return &argon{memory, passes, threads, salt, sum}, nil
}

func isArgon(stored, password string) (right, old bool, err error) {
	a, err := readArgon(stored)
	if err != nil {
		return false, false, err
	}
	got := argon2.IDKey([]byte(password), a.salt, a.passes, a.memory, uint8(a.threads), uint32(len(a.sum)))
	return subtle.ConstantTimeCompare(got, a.sum) == 1, a.memory < passwordcost.MemoryKiB() || a.passes < hashPasses, nil
}

// broughtHash is what is stored of a password that was brought in: LeanCloud exports a
// digest, and a cluster the whole hash.
func broughtHash(salt, sum string) (string, error) {
	if rest, ok := strings.CutPrefix(sum, leanPrefix); ok {
		_, err := isLean(rest, "")
		return sum, unreadable(err)
	}
	if strings.HasPrefix(sum, argonPrefix) {
		_, err := readArgon(sum)
		return sum, unreadable(err)
	}
	if strings.HasPrefix(sum, bcryptPrefix) {
		if _, err := bcryptCost(sum); err != nil {
			return "", invalid("password: %w", err)
		}
		return sum, nil
	}
	return leanHash(salt, sum)
}

func unreadable(err error) error {
	if err != nil {
		return invalid("the password's hash cannot be read")
	}
	return nil
}

// leanRounds is how often LeanCloud hashes a digest again.
const leanRounds = 512

// leanHash is what is stored of a password that comes from LeanCloud: its salt, and the
// digest that an export has in base64.
func leanHash(salt, sum string) (string, error) {
	b, err := base64.StdEncoding.DecodeString(sum)
	if err != nil || len(b) != sha512.Size {
		return "", invalid("the password is no digest of LeanCloud's")
	}
	return leanPrefix + base64.RawStdEncoding.EncodeToString([]byte(salt)) + "$" + base64.RawStdEncoding.EncodeToString(b), nil
}

func isLean(stored, password string) (bool, error) {
	first, second, _ := strings.Cut(stored, "$")
	salt, noSalt := base64.RawStdEncoding.DecodeString(first)
	want, noSum := base64.RawStdEncoding.DecodeString(second)
	if noSalt != nil || noSum != nil || len(want) != sha512.Size {
		return false, errHash
	}
	sum := sha512.Sum512(append(salt, password...))
	for range leanRounds {
		sum = sha512.Sum512(sum[:])
	}
	return subtle.ConstantTimeCompare(sum[:], want) == 1, nil
}

func checkPassword(password string) error {
	if len(password) > maxPassword {
		return invalid("the password has %d bytes, want at most %d", len(password), maxPassword)
	}
	return nil
}
