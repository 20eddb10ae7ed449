package classes

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"github.com/quorate/quorate/node/data"
	"github.com/quorate/quorate/shard/jsonop"
)

// The field list ([RuleFields]) names the known columns of a class. It is stored in one object, together with the
// class's other rules. These constants limit its length, and the length of each name that clients add to it. Without
// them, clients could fill that object so that no further rule fits.
const maxFields, maxFieldBytes = 500, 64

// addFields adds columns to the field list, up to its limits. A column that does not fit is left out, so later writes
// to it still need the permission [OpAddFields].
func (c *Classes) addFields(ctx context.Context, at data.Place, r *rules, columns []string) error {
	columns = slices.DeleteFunc(slices.Compact(columns), func(column string) bool { return len(jsonString(column)) > maxFieldBytes+len(`""`) })
	columns = columns[:min(len(columns), max(maxFields-len(r.lists[RuleFields]), 0))]
	if len(columns) == 0 {
		return nil
	}
	defer c.cache.forget(at)
	_, err := c.store.Save(ctx, &data.Save{
		Place: at, By: asNode(), Changes: []data.Change{{Path: RuleFields, Op: jsonop.AddUnique, Value: jsonStrings(columns)}},
		Where: fmt.Appendf(nil, `{"%s.%d":{"$exists":false}}`, RuleFields, maxFields-len(columns)), // check the length again, because r may be out of date
	})
	if errors.Is(err, data.ErrCondition) {
		return nil
	}
	return err
}
