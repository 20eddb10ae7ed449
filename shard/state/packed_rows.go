package state

import (
	"fmt"

	"github.com/quorate/quorate/shard/kernel"
	"github.com/quorate/quorate/wire"
	"github.com/quorate/quorate/wire/bin"
)

// memberCodec keeps a member's unread exceptions in a [kernel.PackedCache], because reading them takes
// a scan. The form is | sum | last sequence |, and is never stored.
func memberCodec(t *kernel.Txn) kernel.Codec[member] {
	return kernel.Codec[member]{
		Pack: func(b []byte, m *member) []byte {
			if !m.exceptions.known {
				return nil
			}
			return bin.AppendUvarint(bin.AppendVarint(b, m.exceptions.sum), uint64(m.exceptions.last))
		},
		Unpack: func(key, b []byte) (*member, error) { return unpackMember(t, key, b) },
		Fail:   t.Fail,
	}
}

func unpackMember(r kernel.Reader, key, b []byte) (*member, error) {
	in := bin.NewReader(b)
	m := &member{exceptions: exceptions{known: true, sum: in.Varint(), last: wire.Seq(in.Uvarint())}}
	if err := in.Close(); err != nil {
		return nil, fmt.Errorf("unpack a member: %w", err)
	}
	row := r.Get(key)
	if row == nil {
		return m, nil
	}
	_, user, err := kernel.SplitKey(key)
	if err != nil {
		return nil, err
	}
	m.Member, err = decodeMember(wire.UserID(user), row)
	return m, err
}
