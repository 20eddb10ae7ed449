package cluster

import (
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"
	"hash/crc32"
	"slices"

	"github.com/hashicorp/raft"
	raftboltdb "github.com/hashicorp/raft-boltdb/v2"
	"go.etcd.io/bbolt"

	"github.com/quorate/quorate/raftlog"
)

// checksumStable adds a checksum to the stored term and to the stored vote. Each checksum is appended to its value, so
// the value and the checksum are written atomically. Values written by older versions have no checksum, and are
// accepted. The format is:
//
//	+-------+---------+-----------+
//	| value | sumMark | crc32 u32 |
//	+-------+---------+-----------+
//
// The format is safe after a downgrade. An older version reads only the first 8 bytes of a term, and so ignores the
// term's checksum. It reads a vote's checksum as part of the candidate's name. That name matches no candidate, so the
// node grants no further vote in that term, even to the candidate that it voted for.
type checksumStable struct {
	raft.StableStore
}

// sumMark separates a value from its checksum. The mark cannot occur inside a value. As a term, it would be the largest
// uint64, which no term reaches. A candidate's name is UTF-8, which never contains the byte 0xff.
const sumMark = "\xff\xff\xff\xff\xff\xff\xff\xff"

func withSum(value []byte) []byte {
	return binary.BigEndian.AppendUint32(slices.Concat(value, []byte(sumMark)), crc32.ChecksumIEEE(value))
}

func (s checksumStable) Set(key, value []byte) error { return s.StableStore.Set(key, withSum(value)) }

func (s checksumStable) SetUint64(key []byte, value uint64) error {
	return s.Set(key, binary.BigEndian.AppendUint64(nil, value))
}

func (s checksumStable) Get(key []byte) ([]byte, error) {
	stored, err := s.StableStore.Get(key)
	if err != nil {
		return nil, err
	}
	value, summed := bytes.CutSuffix(stored[:max(len(stored)-crc32.Size, 0)], []byte(sumMark))
	if !summed {
		return stored, nil
	}
	if !bytes.Equal(stored, withSum(value)) {
		return nil, fmt.Errorf("%s does not match its checksum: %w", key, ErrDamaged)
	}
	return value, nil
}

func (s checksumStable) GetUint64(key []byte) (uint64, error) {
	value, err := s.Get(key)
	if err != nil {
		return 0, err
	}
	if len(value) < 8 {
		return 0, fmt.Errorf("%s has %d bytes: %w", key, len(value), ErrDamaged)
	}
	return binary.BigEndian.Uint64(value), nil
}

// check reads the term and the vote, either of which may be missing.
func (s checksumStable) check() error {
	for _, key := range []string{"CurrentTerm", "LastVoteTerm"} { // raft's names
		if _, err := raftlog.GuardVotes(s).GetUint64([]byte(key)); err != nil && !errors.Is(err, raftboltdb.ErrKeyNotFound) {
			return err
		}
	}
	return nil
}

// checkNames detects a corrupt byte in the names of the bolt buckets and keys that hold the term, the vote and the log.
// Raft would treat the data under a corrupt name as missing, and continue as if it had never voted. A name that differs
// from every known name by more than one byte is allowed, because a later version might add new names.
func checkNames(path string, options *bbolt.Options) (err error) {
	db, err := bbolt.Open(path, 0o600, options)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, db.Close()) }()
	return db.View(func(tx *bbolt.Tx) error {
		return tx.ForEach(func(name []byte, bucket *bbolt.Bucket) error {
			if string(name) != "conf" { // raft-boltdb's name
				return checkNearMiss(name, "conf", "logs")
			}
			return bucket.ForEach(func(key, _ []byte) error { return checkNearMiss(key, "CurrentTerm", "LastVote") })
		})
	})
}

// checkNearMiss returns an error if name differs from a known name in exactly one byte.
func checkNearMiss(name []byte, known ...string) error {
	for _, want := range known {
		differ := 0
		for i := 0; len(name) == len(want) && i < len(name); i++ {
			if name[i] != want[i] {
				differ++
			}
		}
		if differ == 1 {
			return fmt.Errorf("%q stands for %q: %w", name, want, ErrDamaged)
		}
	}
	return nil
}
