package data

import (
	"cmp"
	"context"
	"errors"
)

// checkPreconditions checks a change's query condition (c.where) and its guard function against the current object. It
// returns the version that the object must still have when the command is applied, or 0 for any version.
//
// The condition is evaluated only for a caller with read access, since other callers could use it to guess the content.
// If the caller has too many roles to fit in a command, by.Roles is reduced to the one role that grants access.
func (s *Shards) checkPreconditions(ctx context.Context, c *change, by *Asker) (uint64, error) {
	many := len(by.Roles) > maxCommandRoles
	if len(c.where) == 0 && !many && c.guard == nil {
		return c.ifVersion, nil
	}
	now, err := s.Get(ctx, c.at, Asker{Node: true})
	if errors.Is(err, ErrNotFound) && len(c.where) == 0 {
		by.Roles = nil // there is no ACL yet
		return c.ifVersion, c.checkGuard(&Object{})
	}
	if err != nil {
		return 0, err
	}
	if err := now.checkWrite(by, len(c.where) > 0); err != nil {
		return 0, err
	}
	if c.ifVersion != 0 && c.ifVersion != now.Version {
		return 0, ErrCondition
	}
	if many {
		by.Roles = now.writerRole(by.Roles)
	}
	return now.Version, cmp.Or(c.checkGuard(now), c.checkWhere(ctx, now))
}

func (c *change) checkGuard(now *Object) error {
	if c.guard == nil {
		return nil
	}
	return c.guard(now)
}

func (c *change) checkWhere(ctx context.Context, now *Object) error {
	if len(c.where) == 0 {
		return nil
	}
	ok, err := now.matches(ctx, c.where)
	if err == nil && !ok {
		return ErrCondition
	}
	return err
}
