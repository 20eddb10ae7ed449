package columns

import (
	"errors"
	"strings"

	"github.com/quorate/quorate/node/lean/leandoc"
	"github.com/quorate/quorate/node/lean/where"
	"github.com/quorate/quorate/shard/document"
	"github.com/quorate/quorate/shard/kernel"
	"github.com/quorate/quorate/shard/state"
	"github.com/quorate/quorate/wire"
)

// Group is what is searched together: the conversations of an app, or a class of objects.
type Group string

// ClassOf returns the group of a class.
func ClassOf(app wire.AppID, class string) Group { return Group(app) + "\x00" + Group(class) }

// rows is what an index is of.
type rows interface {
	// reloads counts how often all rows were replaced.
	reloads() uint64
	// read reads one; nil: it is not there.
	read(g Group, id string) (row, error)
	// each calls f with all of a group, until it returns false.
	each(g Group, f func(row) bool) error
	// changed calls note with what an entry has changed.
	changed(a *state.Applied, note func(g Group, id string))
	// times tells whether a column is a time.
	times(column string) bool
	// hides tells whether nobody may find anything by the values of a column.
	hides(column string) bool
	// all is a column of times that all have, by which a group is gone through if nothing
	// else helps; empty: it is not.
	all() string
}

// row is what an index lists.
type row interface {
	id() string
	time(column string) int64
	keys(column string) []where.Key
}

// conversations are rows.
type conversations struct{ st *state.State }

type conversation struct{ *state.ConversationDetail }

func (c conversations) reloads() uint64 { return c.st.Reloads() }

func (c conversations) read(g Group, id string) (row, error) {
	d, err := c.st.ConversationDetail(wire.AppID(g), wire.ConversationID(id), 0)
	if _, refused := errors.AsType[*kernel.RefusedError](err); refused {
		return nil, nil
	}
	return conversation{&d}, err
}

func (c conversations) each(g Group, f func(row) bool) error {
	return c.st.EachDetail(wire.AppID(g), "", 0, func(d state.ConversationDetail) bool { return f(conversation{&d}) })
}

func (conversations) changed(a *state.Applied, note func(Group, string)) {
	for _, log := range a.Changed {
		note(Group(log.App), string(log.Conversation))
	}
	for i := range a.Appended {
		if a.Appended[i].Entry.Kind == state.EntryMessage {
			note(Group(a.Appended[i].Log.App), string(a.Appended[i].Log.Conversation))
		}
	}
}

func (conversations) times(column string) bool {
	return column == columnCreated || column == columnUpdated || column == leandoc.ColumnLast
}

func (conversations) hides(column string) bool { return column == leandoc.ColumnMuted } // members know who is quiet
func (conversations) all() string              { return "" }

func (c conversation) id() string { return string(c.ID) }

func (c conversation) time(column string) int64 {
	switch {
	case column == columnCreated:
		return c.Created
	case column == columnUpdated:
		return c.Updated
	case c.LastMessage == 0:
		return never
	default:
		return c.LastMessage
	}
}

func (c conversation) keys(column string) []where.Key {
	top, _, _ := strings.Cut(column, ".")
	return where.KeysAt(column, leandoc.Columns(c.ConversationDetail, func(column string) bool { return column == top }, true))
}

// objects are rows, for callers of [Index.Visit]. Nodes search objects with [Index.Open].
type objects struct{ st *state.State }

type object struct{ *document.Document }

func (o objects) reloads() uint64 { return o.st.Reloads() }

func (g Group) split() (wire.AppID, string) {
	app, class, _ := strings.Cut(string(g), "\x00")
	return wire.AppID(app), class
}

func (o objects) read(g Group, id string) (row, error) {
	app, class := g.split()
	found, err := o.st.Documents.Get(app, class, []string{id})
	if err != nil || found[0] == nil {
		return nil, err
	}
	return object{found[0]}, nil
}

func (o objects) each(g Group, f func(row) bool) error {
	app, class := g.split()
	return o.st.Documents.Each(app, class, func(d *document.Document) bool { return f(object{d}) })
}

func (objects) changed(a *state.Applied, note func(Group, string)) {
	for _, key := range a.Documents {
		note(ClassOf(key.App, key.Class), key.ID)
	}
}

func (objects) times(column string) bool { return column == columnCreated || column == columnUpdated }
func (objects) hides(string) bool        { return false }
func (objects) all() string              { return columnCreated }

func (o object) id() string { return o.ID }

func (o object) time(column string) int64 {
	if column == columnUpdated {
		return o.Updated
	}
	return o.Created
}

func (o object) keys(column string) []where.Key {
	top, _, _ := strings.Cut(column, ".")
	value := o.Column(top)
	if value == nil {
		return nil
	}
	return where.KeysAt(column, map[string]any{top: leandoc.ObjectColumn(value)})
}
