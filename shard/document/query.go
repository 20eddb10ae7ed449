package document

import (
	"github.com/quorate/quorate/shard/kernel"
	"github.com/quorate/quorate/wire"
)

// Queries is the reading side. Each query reads the rows of one applied index; any
// goroutine may ask.
type Queries struct{ source *kernel.Source }

// NewQueries returns the queries of a shard.
func NewQueries(source *kernel.Source) Queries { return Queries{source} }

// Get returns documents of a class by their ids; nil in the place of one that is not
// there.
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

// EachOf calls f with documents of a class, of those named that are there, until it returns
// false.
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

// Holder returns the id of the object that has claimed a value, by the value's
// [Value.Root]; empty: none has. Whether it has the value, only the object can tell.
func (q Queries) Holder(app wire.AppID, value string) (string, error) {
	v, err := q.source.View()
	if err != nil {
		return "", err
	}
	return loadEntry(v, valueRow(app, value)).id, v.Close()
}

// Each calls f with the documents of a class in this shard, until it returns false. They
// come in the order of their slots and, in a slot, by id.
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
