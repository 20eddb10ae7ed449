package outlet

import (
	"github.com/quorate/quorate/shard/kernel"
	"github.com/quorate/quorate/wire"
)

// Queries reads delivery state. Each query sees the rows of one applied index. It is safe for concurrent use.
type Queries struct{ source *kernel.Source }

// NewQueries returns the queries of a shard.
func NewQueries(source *kernel.Source) Queries { return Queries{source} }

// Place returns a sink's delivery cursor.
func (q Queries) Place(app wire.AppID, name string) (Place, error) {
	v, err := q.source.View()
	if err != nil {
		return Place{}, err
	}
	p := loadCursor(v, cursorKey(q.source.Slots().First, app, name))
	return p, v.Close()
}

// Late returns a sink's retry queue, sorted by conversation ID.
func (q Queries) Late(app wire.AppID, name string) ([]Late, error) {
	prefix := sinkPrefix(q.source.Slots().First, tableRetry, app, name)
	return list(q, prefix, prefix, MaxLate, func(key, value []byte) (Late, error) {
		return decodeLate(wire.ConversationID(key), value)
	})
}

// Letters returns up to limit dead letters that follow after, ordered by conversation and offset.
func (q Queries) Letters(app wire.AppID, name string, after LetterID, limit int) ([]Letter, error) {
	prefix := sinkPrefix(q.source.Slots().First, tableDeadLetter, app, name)
	from := prefix
	if after.Conversation != "" {
		from = append(after.key(prefix), 0)
	}
	return list(q, prefix, from, limit, func(key, value []byte) (Letter, error) {
		id, err := letterID(key)
		if err != nil {
			return Letter{}, err
		}
		return decodeLetter(id, value)
	})
}

// list decodes up to limit rows with a prefix, starting at from.
func list[T any](q Queries, prefix, from []byte, limit int, read func(key, value []byte) (T, error)) ([]T, error) {
	v, err := q.source.View()
	if err != nil {
		return nil, err
	}
	var all []T
	v.Scan(from, kernel.PrefixEnd(prefix), func(key, value []byte) bool {
		one, err := read(key[len(prefix):], value)
		if err != nil {
			v.Fail(err)
			return false
		}
		all = append(all, one)
		return len(all) < limit
	})
	return all, v.Close()
}

// Names returns the names of the sinks that have a cursor in this shard, by app.
func (q Queries) Names() (map[wire.AppID][]string, error) {
	v, err := q.source.View()
	if err != nil {
		return nil, err
	}
	names := map[wire.AppID][]string{}
	prefix := kernel.AppendTable(nil, q.source.Slots().First, tableCursor)
	v.Scan(prefix, kernel.PrefixEnd(prefix), func(key, _ []byte) bool {
		key = key[len(prefix):]
		n := 1 + int(key[0])
		app := wire.AppID(key[1:n])
		names[app] = append(names[app], string(key[n:]))
		return true
	})
	return names, v.Close()
}
