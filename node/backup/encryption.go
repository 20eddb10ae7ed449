package backup

import (
	"context"
	"crypto/aes"
	"crypto/cipher"
	"crypto/pbkdf2"
	"crypto/sha512"
	"errors"
	"fmt"
	"strings"

	"github.com/klauspost/compress/s2"
)

const keyRounds = 600_000 // of PBKDF2 with SHA-512

// ErrEncrypted is the cause when encrypted backups are opened without a passphrase.
var ErrEncrypted = errors.New("these backups are encrypted, and no passphrase was given")

// keyFile is the content of the file "key".
type keyFile struct {
	Salt  []byte `json:"salt,omitempty"`  // empty if the archive is not encrypted
	Check []byte `json:"check,omitempty"` // derived together with the keys; verifies the passphrase
}

// deriveKeys derives the archive's keys from the passphrase, and returns the check value. The ignored errors cannot
// occur with these key sizes.
func (a *Archive) deriveKeys(salt []byte) (check []byte) {
	keys, _ := pbkdf2.Key(sha512.New, a.opts.Passphrase, salt, keyRounds, sha512.Size)
	block, _ := aes.NewCipher(keys[:32])
	a.cipher, _ = cipher.NewGCMWithRandomNonce(block)
	a.nameKey = keys[32:56]
	return keys[56:]
}

// write compresses data, encrypts it if the archive is encrypted, and stores it with parity. It returns the size of the
// stored file.
func (a *Archive) write(ctx context.Context, name string, data []byte) (int, error) {
	return a.writeWith(ctx, a.location.Put, name, data)
}

// writeWith is like write, but stores the file by calling put.
func (a *Archive) writeWith(ctx context.Context, put func(context.Context, string, []byte) error, name string, data []byte) (int, error) {
	data = s2.EncodeBetter(nil, data)
	if a.cipher != nil {
		data = a.cipher.Seal(nil, nil, data, []byte(name))
	}
	file := encodeParity(data)
	if err := put(ctx, name, file); err != nil {
		return 0, fmt.Errorf("write %s: %w", name, err)
	}
	return len(file), nil
}

// read is the inverse of write. It warns once about each file whose damage it has corrected.
func (a *Archive) read(ctx context.Context, name string) ([]byte, error) {
	data, repaired, err := a.load(ctx, name)
	if err == nil {
		data, err = a.unpack(name, data)
	}
	if err != nil {
		return nil, fmt.Errorf("read %s: %w", name, err)
	}
	if !repaired {
		return data, nil
	}
	if _, again := a.warned.LoadOrStore(name, true); !again {
		a.opts.Say("%s is damaged but was still readable: repair it with \"quorate backup verify --repair\"", name)
	}
	return data, nil
}

// unpack decrypts and decompresses a file's content. For a chunk, it also checks that the content matches the hash in
// the file's name.
func (a *Archive) unpack(name string, data []byte) (_ []byte, err error) {
	if a.cipher != nil {
		if data, err = a.cipher.Open(nil, nil, data, []byte(name)); err != nil {
			return nil, errDamaged
		}
	}
	if size, err := s2.DecodedLen(data); err != nil || size > maxObjectBytes {
		return nil, errDamaged
	}
	if data, err = s2.Decode(nil, data); err != nil || strings.HasPrefix(name, chunksDir) && a.chunkOf(data).name() != name {
		return nil, errDamaged
	}
	return data, nil
}
