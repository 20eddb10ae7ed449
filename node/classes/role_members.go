package classes

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"math"
	"slices"

	"github.com/quorate/quorate/internal/tasks"
	"github.com/quorate/quorate/node/data"
	"github.com/quorate/quorate/node/lean/leandoc"
	"github.com/quorate/quorate/shard/jsonop"
	"github.com/quorate/quorate/wire"
)

// mostHeld is how many roles a user is in himself, or a role. They have half of the room in
// his account.
const mostHeld = 2000

// Roster knows who is in which roles. A member of a role is a user or another role, and lists its roles
// in its own object.
//
// Every request of a signed-in user reads their account anyway, so finding the roles of a user who has
// none costs nothing. For other users, one more query checks that the node's cached roles are current.
// A list of users in each role would be reread whenever someone joined, and the size of an object would
// limit it. The column index finds a role's users instead.
type Roster struct {
	store data.Store
	fits  func(ctx context.Context, roles []string) error // refuses those that nobody can be in together; nil: none
	full  access                                          // the versions of members that had no room to say it
}

// NewRoster returns the roster of the apps whose objects a store keeps.
func NewRoster(store data.Store) Roster { return Roster{store: store, full: newAccess()} }

// rolesPlace is an object that changes with the names of an app's roles, and with the roles in
// them: who has read a role knows by its version whether it is still the same.
func rolesPlace(app wire.AppID) data.Place {
	return data.Place{App: app, Class: PermissionClass, ID: RoleClass}
}

// Changed tells all nodes that roles of an app are others than they may know. The object also has the
// rules of the class, so it keeps its time: an import must not take them for newer than its own.
func (r Roster) Changed(ctx context.Context, app wire.AppID) error {
	s := &data.Save{Place: rolesPlace(app), By: node(), Mode: data.Upsert, Created: 1, Updated: 1}
	mark, err := r.store.Get(ctx, s.Place, node())
	if err == nil {
		s.Updated = mark.Updated
	}
	_, err = r.store.Save(ctx, s)
	return err
}

func (r Roster) version(ctx context.Context, app wire.AppID) (uint64, error) {
	mark, err := r.store.Get(ctx, rolesPlace(app), node())
	switch {
	case errors.Is(err, data.ErrNotFound):
		return 0, nil
	case err != nil:
		return 0, err
	default:
		return mark.Version, nil
	}
}

// held returns the ids of the roles that a member is in; false: its object does not say it yet.
func held(member *data.Object) ([]string, bool) {
	var ids []string
	if member.Secrets[data.SecretRoles] == nil {
		return nil, false
	}
	_ = json.Unmarshal(member.Columns[data.ColumnRoles], &ids) // else it is in none
	return ids, true
}

// rolesOf returns the ids of the roles that a member is in. One that does not say it yet does so
// from then on.
func (r Roster) rolesOf(ctx context.Context, app wire.AppID, member *data.Object) ([]string, error) {
	ids, ok := held(member)
	if ok {
		return ids, nil
	}
	ids, err := r.listed(ctx, app, member)
	if err == nil {
		_, _ = r.say(ctx, app, member, ids) // else the next one asks again
	}
	return ids, err
}

// listed returns the ids of the roles that have a member in a list of their own, as they had
// once. Nobody is added to such a list any more.
func (r Roster) listed(ctx context.Context, app wire.AppID, member *data.Object) ([]string, error) {
	return r.ids(ctx, app, RoleClass, map[string]any{listOf(member.Class): pointer{typePointer, member.Class, member.ID}}, mostRoles)
}

// Unlisted tells whether no role has any of some members of a class in a list of its own.
func (r Roster) Unlisted(ctx context.Context, app wire.AppID, class string, ids []string) (bool, error) {
	for some := range slices.Chunk(ids, mostInner) {
		members := make([]pointer, 0, len(some))
		for _, id := range some {
			members = append(members, pointer{typePointer, class, id})
		}
		if roles, err := r.ids(ctx, app, RoleClass, map[string]any{listOf(class): map[string]any{"$in": members}}, 0); err != nil || len(roles) > 0 {
			return false, err
		}
	}
	return true, nil
}

// listOf returns the column of a role with the list of its members of a class.
func listOf(class string) string {
	if class == RoleClass {
		return roleRoles
	}
	return roleUsers
}

// ids returns the ids of the objects of a class that match, of more than so many only some.
func (r Roster) ids(ctx context.Context, app wire.AppID, class string, where any, most int) ([]string, error) {
	query, err := json.Marshal(where)
	if err != nil {
		return nil, err
	}
	ids := []string{}
	s := &data.Search{App: app, Class: class, By: node(), Where: query, Order: leandoc.ColumnID, Limit: mostInner, Only: []string{leandoc.ColumnID}}
	for {
		found, err := r.store.Find(ctx, s)
		if err != nil {
			return nil, err
		}
		for i := range found.Objects {
			ids = append(ids, found.Objects[i].ID)
		}
		if len(found.Objects) < s.Limit || len(ids) > most {
			return ids, nil
		}
		s.After = ids[len(ids)-1]
	}
}

// hold has a member's object say in which roles it is, if nobody has changed it meanwhile. It is
// no change that anybody is told of.
func (r Roster) hold(ctx context.Context, app wire.AppID, member *data.Object, ids []string) (*data.Object, error) {
	return r.store.Save(ctx, holding(app, member, ids))
}

func holding(app wire.AppID, member *data.Object, ids []string) *data.Save {
	return &data.Save{
		Place: data.Place{App: app, Class: member.Class, ID: member.ID}, By: node(), If: member.Version, Updated: member.Updated,
		Changes: []data.Change{{Path: data.ColumnRoles, Op: jsonop.Set, Value: texts(append([]string{}, ids...))}}, Secrets: map[string]json.RawMessage{data.SecretRoles: json.RawMessage("true")},
	}
}

// say is hold for a member that does not say it yet. One that had no room for that is only asked again
// after it has changed.
func (r Roster) say(ctx context.Context, app wire.AppID, member *data.Object, ids []string) (*data.Object, error) {
	at := data.Place{App: app, Class: member.Class, ID: member.ID}
	if tried, ok := r.full.get(at, 0); ok && tried.version == member.Version {
		return nil, data.ErrTooLarge
	}
	o, err := r.hold(ctx, app, member, ids)
	if errors.Is(err, data.ErrTooLarge) {
		r.full.put(at, remembered{version: member.Version, until: math.MaxInt64})
	}
	return o, err
}

// member reads a member, which says in which roles it is, if it did not before. One without room for
// that stays in the lists of its roles.
func (r Roster) member(ctx context.Context, at data.Place) (*data.Object, []string, error) {
	for {
		o, err := r.store.Get(ctx, at, node())
		if err != nil {
			return nil, nil, err
		}
		if ids, ok := held(o); ok {
			return o, ids, nil
		}
		ids, err := r.listed(ctx, at.App, o)
		if err != nil {
			return nil, nil, err
		}
		said, err := r.say(ctx, at.App, o, ids)
		switch {
		case err == nil:
			ids, _ = held(said) // if the answer was lost, others may have changed them since
			return said, ids, nil
		case errors.Is(err, data.ErrTooLarge):
			return o, ids, nil
		case !errors.Is(err, data.ErrCondition):
			return nil, nil, err
		}
	}
}

// Member returns where the object of a role's member is, by the name of the relation.
func Member(app wire.AppID, column, id string) data.Place {
	return data.Place{App: app, Class: memberClass(column), ID: id}
}

// In returns the ids of the roles that a user is in himself, or another role. Who is not there is
// in none.
func (r Roster) In(ctx context.Context, who data.Place) ([]string, error) {
	_, ids, err := r.member(ctx, who)
	if errors.Is(err, data.ErrNotFound) {
		return nil, nil
	}
	return ids, err
}

// Place puts a user into roles, or another role; or takes him out. It returns those for which that
// was necessary. If it was no user, [Roster.Changed] has to follow.
func (r Roster) Place(ctx context.Context, who data.Place, roles []string, in bool) (changed []string, err error) {
	for {
		o, ids, err := r.member(ctx, who)
		if errors.Is(err, data.ErrNotFound) && !in {
			return nil, nil
		}
		if errors.Is(err, data.ErrNotFound) {
			return nil, invalid("there is no %s %s to be put into a role", who.Class, who.ID)
		}
		changed = slices.DeleteFunc(slices.Clone(roles), func(id string) bool { return slices.Contains(ids, id) == in })
		if err != nil || len(changed) == 0 {
			return nil, err
		}
		if _, says := held(o); !says && !in {
			return changed, r.unlist(ctx, who, changed)
		}
		if in {
			ids, err = r.more(ctx, who, ids, changed)
		} else {
			ids = slices.DeleteFunc(ids, func(id string) bool { return slices.Contains(changed, id) })
		}
		if err != nil {
			return nil, err
		}
		if _, err = r.hold(ctx, who.App, o, ids); err == nil {
			return changed, nil
		}
		if !errors.Is(err, data.ErrCondition) {
			return nil, err
		}
	}
}

// more adds to the roles that a member is in, and refuses too many.
func (r Roster) more(ctx context.Context, who data.Place, ids, added []string) ([]string, error) {
	if len(ids)/manyRoles < (len(ids)+len(added))/manyRoles {
		var err error
		if ids, err = r.there(ctx, who.App, ids); err != nil {
			return nil, err
		}
	}
	if ids = append(ids, added...); len(ids) > mostHeld {
		return nil, invalid("%s %s can be in no more than %d roles", who.Class, who.ID, mostHeld)
	}
	if r.fits == nil {
		return ids, nil
	}
	return ids, r.fits(ctx, ids)
}

// unlist takes a member out of the lists of roles.
func (r Roster) unlist(ctx context.Context, who data.Place, roles []string) error {
	for _, id := range roles {
		_, err := r.store.Save(ctx, &data.Save{
			Place: data.Place{App: who.App, Class: RoleClass, ID: id}, By: node(),
			Changes: []data.Change{{Path: listOf(who.Class) + "." + related, Op: jsonop.Remove, Value: texts([]string{who.ID})}},
		})
		if err != nil && !errors.Is(err, data.ErrNotFound) {
			return err
		}
	}
	return nil
}

// Vacate takes out of some roles who was in them when they were removed, before they are made
// again with the ids that they had.
func (r Roster) Vacate(ctx context.Context, app wire.AppID, roles []string) error {
	there, err := r.there(ctx, app, roles)
	gone := slices.DeleteFunc(slices.Clone(roles), func(id string) bool { return slices.Contains(there, id) })
	if err != nil || len(gone) == 0 {
		return err
	}
	for _, column := range []string{roleUsers, roleRoles} {
		for some := range slices.Chunk(gone, mostInner) {
			members, err := r.ids(ctx, app, memberClass(column), map[string]any{data.ColumnRoles: map[string]any{"$in": some}}, math.MaxInt)
			if err != nil {
				return err
			}
			errs := make([]error, len(members))
			tasks.ForEach(len(members), sideBySide, func(i int) { errs[i] = r.forget(ctx, Member(app, column, members[i]), gone) })
			if err := cmp.Or(errs...); err != nil {
				return err
			}
		}
	}
	return nil
}

// there leaves of some roles those that are not gone.
func (r Roster) there(ctx context.Context, app wire.AppID, ids []string) ([]string, error) {
	var there []string
	for some := range slices.Chunk(ids, mostInner) {
		found, err := r.ids(ctx, app, RoleClass, map[string]any{leandoc.ColumnID: map[string]any{"$in": some}}, len(some))
		if err != nil {
			return nil, err
		}
		there = append(there, found...)
	}
	return there, nil
}

// settle has those who are in a list of a role say so themselves, and ends the list. Who is not
// there stays in it, and who has no room to say it: these are left in the list that it was given.
func (r Roster) settle(ctx context.Context, app wire.AppID, role *data.Object, column string, list *relation) error {
	all := list.Objects
	list.Objects = nil
	if len(all) == 0 {
		return nil
	}
	errs, says := make([]error, len(all)), make([]bool, len(all))
	tasks.ForEach(len(errs), sideBySide, func(i int) {
		var o *data.Object
		if o, _, errs[i] = r.member(ctx, Member(app, column, all[i])); errs[i] == nil {
			_, says[i] = held(o)
		}
	})
	var left []string
	for i, err := range errs {
		switch {
		case errors.Is(err, data.ErrNotFound):
			left = append(left, all[i])
		case err != nil:
			return err
		case !says[i]:
			left, list.Objects = append(left, all[i]), append(list.Objects, all[i])
		}
	}
	if len(left) == len(all) {
		return nil
	}
	_, err := r.store.Save(ctx, &data.Save{
		Place: data.Place{App: app, Class: RoleClass, ID: role.ID}, By: node(), If: role.Version, Updated: role.Updated,
		Changes: []data.Change{{Path: column + "." + related, Op: jsonop.Set, Value: texts(append([]string{}, left...))}},
	})
	if errors.Is(err, data.ErrCondition) {
		return nil // the next one who asks does it
	}
	return err
}
