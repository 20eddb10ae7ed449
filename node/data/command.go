package data

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/quorate/quorate/node/budget"
	"github.com/quorate/quorate/shard/document"
	"github.com/quorate/quorate/shard/jsonop"
	"github.com/quorate/quorate/shard/kernel"
	"github.com/quorate/quorate/wire"
	"github.com/quorate/quorate/wire/jsontext"
)

// WithLargeObjects returns a store whose objects may have [document.MaxObjectBytes] while knows
// reports that all nodes accept them. Other stores keep to [document.MaxBytes].
func (s *Shards) WithLargeObjects(knows func() bool) *Shards {
	large := *s
	large.knowsLarge = knows
	return &large
}

// ErrTypesTooEarly refuses the class rule "types" during an upgrade. A node that does not know a rule
// closes the class to clients. It is an [ErrInvalid].
var ErrTypesTooEarly = fmt.Errorf("%w: column types need a newer version on some nodes: upgrade all, then try again", ErrInvalid)

func (s *Save) declaresTypes() bool {
	return s.Class == rulesClass && slices.ContainsFunc(s.Changes, func(one Change) bool {
		rule, _, _ := strings.Cut(one.Path, ".")
		return rule == "types" && one.Op != jsonop.Delete
	})
}

// saveCommand returns the command of a save, or ErrTooLarge if it does not fit into one.
func (s *Shards) saveCommand(ctx context.Context, save *Save) (*document.Save, error) {
	upgraded := s.knowsLarge != nil && s.knowsLarge()
	if !upgraded && save.declaresTypes() {
		return nil, ErrTypesTooEarly
	}
	c, err := commandOf(save, upgraded)
	if err != nil || save.ID != "" || save.Mode == Update {
		return c, err
	}
	at, ordered := ctx.Value(creationKey{}).(Creation)
	if !ordered {
		at = Creation{Millis: s.millis(), bits: random()}
	} else if c.Large && c.Created == 0 {
		c.Created, c.Updated = at.Millis, at.Millis
	}
	c.ID = string(wire.NewConversationID(at.Millis/1000, at.bits))
	return c, nil
}

func commandOf(save *Save, large bool) (*document.Save, error) {
	c := &document.Save{
		Class: save.Class, ID: save.ID, Mode: document.Mode(save.Mode), Secrets: sortedColumns(save.Secrets),
		Unique: save.Unique, Created: save.Created, Updated: save.Updated, Large: large,
	}
	for _, one := range save.Changes {
		c.Changes = append(c.Changes, document.Change{Path: one.Path, Op: one.Op, Value: one.Value})
	}
	if c.CheckSize().Refusal == kernel.None {
		return c, nil
	}
	for i := range c.Changes { // escapes and spaces are not stored: Python sends 6 bytes for a Chinese character of 3
		c.Changes[i].Value = jsontext.Minify(c.Changes[i].Value)
	}
	result := c.CheckSize()
	return c, refused(&result)
}

func sortedColumns(values map[string]json.RawMessage) (columns []document.Column) {
	for _, name := range slices.Sorted(maps.Keys(values)) {
		columns = append(columns, document.Column{Name: name, Value: values[name]})
	}
	return columns
}

// Preview returns the error that the changes of a save would get on an object, which is nil if it
// is new. It checks neither rights nor unique values, and assumes that all nodes are upgraded.
func (s *Save) Preview(o *Object) error {
	c, err := commandOf(s, true)
	if err != nil {
		return err
	}
	o = cmp.Or(o, &Object{})
	result := c.Preview(sortedColumns(o.Columns), sortedColumns(o.Secrets))
	return refused(&result)
}

// partWork is what the replicas take to decode and encode one part of a stored column.
const partWork = 900

// chargeDecoding charges the stored columns that a command has made the replicas decode.
func chargeDecoding(ctx context.Context, c kernel.Command, r *kernel.Result) {
	parts := r.Count
	if save, ok := c.(*document.Save); ok && !save.Large { // its result does not say: any column may have been
		parts = document.Parts(r.Data)
	}
	budget.Of(ctx).Charge(partWork * int64(parts)) // bounded by the size of an object
}

// spendDecoding charges for decoding an object and its changes on this node.
func spendDecoding(ctx context.Context, o *Object, changes []Change) error {
	var parts uint64
	for _, value := range o.Columns {
		parts += document.Parts(value)
	}
	for _, one := range changes {
		parts += document.Parts(one.Value)
	}
	return budget.Of(ctx).Spend(partWork * int64(parts)) // bounded by the size of a request
}

// Creation is the createdAt and the id of an object that is created concurrently with others, and
// must sort among them as if they had been created one after the other.
type Creation struct {
	Millis int64 // since 1970; it must not decrease from one object to the next
	bits   uint64
}

type creationKey struct{}

// Creations returns the places of n objects in their order. The ids are random, and ascend.
func Creations(n int) []Creation {
	const idBits = 1<<48 - 1 // that an id takes
	all := make([]Creation, n)
	for i := range all {
		all[i].bits = random() & idBits
	}
	slices.SortFunc(all, func(a, b Creation) int { return cmp.Compare(a.bits, b.bits) })
	return all
}

// WithCreation returns a context in which one save without an id creates its object at a place.
func WithCreation(ctx context.Context, at Creation) context.Context {
	return context.WithValue(ctx, creationKey{}, at)
}
