package classes

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"slices"
	"strings"
	"time"

	"github.com/quorate/quorate/internal/tasks"
	"github.com/quorate/quorate/node/budget"
	"github.com/quorate/quorate/node/data"
	"github.com/quorate/quorate/shard/jsonop"
	"github.com/quorate/quorate/wire"
)

// undoTimeout is how long a new role is tried to be removed that could not have its members.
const undoTimeout = 5 * time.Second

// placing is who comes into a role, or leaves it.
type placing struct {
	column string // of the role
	ids    []string
	in     bool
}

// placings takes out of a role's changes who comes into it and who leaves it: that is not
// stored there.
func placings(changes []data.Change) (placed []placing, rest []data.Change, err error) {
	for i := range changes {
		one := &changes[i]
		column, inside, _ := strings.Cut(one.Path, ".")
		class := memberClass(column)
		if class == "" {
			rest = append(rest, *one)
			continue
		}
		p := placing{column: column, in: one.Op == jsonop.AddUnique}
		switch {
		case inside == related && (p.in || one.Op == jsonop.Remove) && json.Unmarshal(one.Value, &p.ids) == nil:
			placed = append(placed, p)
		case one.Op == jsonop.Set && (inside == "__type" || inside == "className" && string(one.Value) == string(text(class))):
			rest = append(rest, *one)
		case one.Op == jsonop.Set && inside == "" && isShown(one.Value): // he sends back what he was told
		default:
			return nil, nil, invalid("the %s of a role are changed by AddRelation and RemoveRelation, with objects of class %s", column, class)
		}
	}
	return placed, rest, nil
}

// isShown tells whether a value is a relation as clients see it.
func isShown(value json.RawMessage) bool {
	r := relationOf(value)
	return r != nil && len(r.Objects) == 0
}

// saveRole saves a role, and then who is in it.
func (c *Classes) saveRole(ctx context.Context, s *data.Save) (*data.Object, error) {
	if err := checkRole(s.Changes); err != nil {
		return nil, err
	}
	placed, rest, err := placings(s.Changes)
	if err != nil {
		return nil, err
	}
	if err := mayPlace(ctx, placed); err != nil {
		return nil, err
	}
	roster := c.roster
	if slices.ContainsFunc(placed, func(p placing) bool { return p.in }) {
		if roster, err = c.counting(ctx, s.App); err != nil {
			return nil, err
		}
	}
	s.Changes = rest
	o, err := c.store.Save(ctx, s)
	news := s.Mode != data.Create && maybeDone(err) && slices.ContainsFunc(rest, func(one data.Change) bool { return one.Path == roleName })
	if err == nil {
		err = roster.placeAll(ctx, s, o, placed)
		news = news || slices.ContainsFunc(placed, func(p placing) bool { return p.column == roleRoles })
	}
	if news {
		err = cmp.Or(err, c.roster.Changed(ctx, s.App))
	}
	return o, err
}

// mayPlace refuses more members than the request's budget has room for, before any is changed.
func mayPlace(ctx context.Context, placed []placing) error {
	const memberWork = int64(450 * time.Microsecond)
	members := 0
	for _, p := range placed {
		members += len(p.ids)
	}
	if !budget.NewMeter(budget.Allowance(ctx)).Spend(memberWork * int64(members)) {
		return invalid("%d members of a role exceed the work limit (leanmessage.limit.work): save up to 2,000 at a time", members)
	}
	return nil
}

// placeAll does what a role was saved with. A new role is gone again if that fails.
func (r Roster) placeAll(ctx context.Context, s *data.Save, o *data.Object, placed []placing) (err error) {
	at := data.Place{App: s.App, Class: RoleClass, ID: o.ID}
	if s.Mode == data.Create {
		_, _ = r.hold(ctx, s.App, o, nil) // else it is looked for once in the lists of others
	}
	for _, p := range placed {
		errs := make([]error, len(p.ids))
		tasks.ForEach(len(errs), sideBySide, func(i int) { _, errs[i] = r.Place(ctx, Member(s.App, p.column, p.ids[i]), []string{o.ID}, p.in) })
		err = cmp.Or(err, cmp.Or(errs...))
	}
	if err != nil && s.Mode == data.Create {
		ctx, done := context.WithTimeout(context.WithoutCancel(ctx), undoTimeout) // who asked may have gone
		defer done()
		_ = r.store.Delete(ctx, at, node(), nil)
	}
	return err
}

// maybeDone tells whether a change was made, or may have been in spite of an error.
func maybeDone(err error) bool {
	_, unknown := errors.AsType[*wire.Error](err)
	return err == nil || unknown
}

// checkRole refuses names that no role can have: each command of a user says which he has.
func checkRole(changes []data.Change) error {
	for i := range changes {
		one := &changes[i]
		if column, _, _ := strings.Cut(one.Path, "."); column != roleName {
			continue
		}
		var name string
		if one.Path != roleName || one.Op != jsonop.Set || json.Unmarshal(one.Value, &name) != nil || name == "" || len(name) > wire.MaxIDBytes {
			return invalid("the name of a role is a text of 1 to %d bytes", wire.MaxIDBytes)
		}
	}
	return nil
}
