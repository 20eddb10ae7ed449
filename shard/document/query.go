package document

import (
	"github.com/quorate/quorate/shard/kernel"
	"github.com/quorate/quorate/wire"
)

// Queries reads documents. Each query sees a consistent snapshot of the shard. It is safe for concurrent use.
type Queries struct{ source *kernel.Source }

// NewQueries returns the queries of a shard.
func NewQueries(source *kernel.Source) Queries { return Queries{source} }

// Get returns the documents with the given IDs from a class (collection). The element for a missing document is nil.
func (q Queries) Get(app wire.AppID, class string, ids []string) ([]*Document, error) {
	v, err := q.source.View()
	if err != nil {
		return nil, err
	}
	all := make([]*Document, len(ids))
	for i, id := range ids {
		all[i] = load(v, Key{app, class, id})
	}
	return all, v.Close()
}

// EachOf calls f for each document of a class with one of the given IDs, until f returns false. Missing documents are
// skipped.
func (q Queries) EachOf(app wire.AppID, class string, ids []string, f func(*Document) bool) error {
	v, err := q.source.View()
	if err != nil {
		return err
	}
	for _, id := range ids {
		if d := load(v, Key{app, class, id}); d != nil && !f(d) {
			break
		}
	}
	return v.Close()
}

// Holder returns the ID of the object that has reserved a unique value with a [Claim], or "" if there is none. The
// parameter value is the hash that [Value.Root] returns. The save that follows a claim might never have happened, so
// only the object's row shows whether the object really has the value.
func (q Queries) Holder(app wire.AppID, value string) (string, error) {
	v, err := q.source.View()
	if err != nil {
		return "", err
	}
	return loadEntry(v, valueRow(app, value)).id, v.Close()
}

// Each calls f for each document of a class in this shard, until f returns false. Documents are ordered by slot, and
// then by ID.
func (q Queries) Each(app wire.AppID, class string, f func(*Document) bool) error {
	v, err := q.source.View()
	if err != nil {
		return err
	}
	for slot, more := q.source.Slots().First, true; more; slot++ {
		first, _ := v.NextInTable(classPrefix(slot, app, class))
		if first == nil {
			break
		}
		slot = kernel.KeySlot(first)
		prefix := classPrefix(slot, app, class)
		v.Scan(prefix, kernel.PrefixEnd(prefix), func(key, value []byte) bool {
			d, err := Decode(idOf(key, prefix), value)
			v.Fail(err)
			more = err == nil && f(d)
			return more
		})
		more = more && slot < q.source.Slots().Last
	}
	return v.Close()
}
