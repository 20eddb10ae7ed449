package classes

import (
	"cmp"
	"slices"

	"github.com/quorate/quorate/internal/tasks"
	"github.com/quorate/quorate/node/budget"
	"github.com/quorate/quorate/node/data"
	"github.com/quorate/quorate/node/lean/leandoc"
)

// having finds the roles that some users are in, or some roles, as a condition on ids. The value
// is what a query wants of the relation.
func (r *resolver) having(column string, value any) (map[string]any, error) {
	if err := r.classes.mayLook(r.ctx, r.v, &data.Search{Class: RoleClass}, column); err != nil {
		return nil, err
	}
	wanted, more, err := r.operators(column, value)
	if err != nil {
		return nil, err
	}
	ops, ok := wanted.(map[string]any)
	if _, one := asPointer(wanted); one {
		ops = map[string]any{"$in": []any{wanted}}
	}
	if !ok || len(more) > 0 {
		return nil, errHaving(column)
	}
	all := []any{}
	for op, operand := range ops {
		in := map[string]string{"$in": "$in", "$all": "$in", "$nin": "$nin", "$ne": "$nin"}[op]
		sets := [][]any{listed(operand)}
		if op == "$all" { // each of them, and not one of them
			sets = slices.Collect(slices.Chunk(listed(operand), 1))
		}
		if in == "" || len(sets) > mostQueries {
			return nil, errHaving(column)
		}
		for _, set := range sets {
			ids, err := r.rolesWith(column, set)
			if err != nil {
				return nil, err
			}
			all = append(all, among(in, ids))
		}
	}
	return map[string]any{"$and": all}, nil
}

// among is a condition on ids, $in or $nin, in as many parts as it takes: a query reads no longer lists.
func among(op string, ids []string) map[string]any {
	parts := []any{}
	for some := range slices.Chunk(ids, mostInner) {
		parts = append(parts, map[string]any{leandoc.ColumnID: map[string]any{op: list(some)}})
	}
	switch {
	case len(parts) == 0:
		return map[string]any{leandoc.ColumnID: map[string]any{op: []any{}}}
	case op == "$nin":
		return map[string]any{"$and": parts}
	default:
		return map[string]any{"$or": parts}
	}
}

func errHaving(column string) error {
	return invalid("roles are searched by their %s with pointers to these, and the operators $in, $nin, $ne and $all", column)
}

// rolesWith returns the ids of the roles that any of some members is in.
func (r *resolver) rolesWith(column string, members []any) ([]string, error) {
	if len(members) > mostInner {
		return nil, invalid("a query names more than %d %s", mostInner, column)
	}
	if err := budget.Of(r.ctx).Check(); err != nil {
		return nil, err
	}
	found := make([][]string, len(members))
	errs := make([]error, len(members))
	tasks.ForEach(len(members), sideBySide, func(i int) {
		p, ok := asPointer(members[i])
		if !ok {
			errs[i] = errHaving(column)
			return
		}
		found[i], errs[i] = r.classes.roster.In(r.ctx, Member(r.v.App, column, p.ID))
	})
	ids := slices.Concat(found...)
	slices.Sort(ids)
	return slices.Compact(ids), cmp.Or(errs...)
}
