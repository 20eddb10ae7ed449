package data

import (
	"context"
	"crypto/rand"
	"encoding/base64"
	"encoding/binary"
	"encoding/json"
	"errors"
	"fmt"
	"time"

	"github.com/quorate/quorate/clock"
	"github.com/quorate/quorate/node/ask"
	"github.com/quorate/quorate/node/internal/requests/frontend"
	"github.com/quorate/quorate/shard/document"
	"github.com/quorate/quorate/shard/kernel"
	"github.com/quorate/quorate/wire"
)

// Shards is the Store on a cluster's shards.
type Shards struct {
	log    frontend.Log
	millis func() int64 // the time, for ids
	knows  func() bool  // whether all nodes understand commands about objects

	knowsLarge func() bool // whether they accept large objects; nil: they do not

	cache            *ConstraintCache // nil: no constraints are enforced
	knowsConstraints func() bool
}

var _ Store = (*Shards)(nil)

// New returns a Store on the shards that a log brings commands to. Millis is the time in
// milliseconds since 1970; knows tells whether all nodes understand commands about
// objects, without which none is sent.
func New(log frontend.Log, millis func() int64, knows func() bool) *Shards {
	return &Shards{log: log, millis: millis, knows: knows}
}

// saveTries is how often a change begins anew because the object has changed meanwhile,
// or somebody was faster with a value.
const saveTries = 50

// errOldNodes is why nothing is changed during an upgrade.
var errOldNodes = &wire.Error{Code: wire.CodeUnavailable, Text: "some nodes still run a version without objects: upgrade all, then try again"}

// errContended is the error after saveTries.
var errContended = &wire.Error{Code: wire.CodeUnavailable, Text: "the object keeps changing, ask again"}

// Get implements Store.
func (s *Shards) Get(ctx context.Context, at Place, by Asker) (*Object, error) {
	if at.Class == "" || at.ID == "" {
		return nil, ErrNotFound
	}
	if len(by.Roles) > fewRoles { // the object's ACL names fewer
		o, err := s.Get(ctx, at, Asker{Node: true})
		if err == nil && !o.allows(&by, false) {
			return nil, ErrNotFound
		}
		if err == nil {
			o.Secrets = nil
		}
		return o, err
	}
	a, err := s.log.Ask(ctx, at.App, "", at.root(), &ask.Request{AppRequest: ask.AppRequest{Objects: &ask.Objects{
		Class: at.Class, By: by.document(), Of: []string{at.ID}, Limit: 1,
	}}})
	switch {
	case err != nil:
		return nil, err
	case a.Objects == nil || len(a.Objects.Objects) == 0:
		return nil, ErrNotFound
	default:
		return objectOf(at.Class, &a.Objects.Objects[0]), nil
	}
}

func (p Place) root() string { return document.Key{Class: p.Class, ID: p.ID}.Root() }

func (a *Asker) document() document.Asker {
	return document.Asker{App: a.Node, User: wire.UserID(a.User), Roles: a.Roles}
}

func objectOf(class string, o *ask.Object) *Object {
	return &Object{Class: class, ID: o.ID, Created: o.Created, Updated: o.Updated, Version: o.Version, Columns: o.Columns, Secrets: o.Secrets}
}

// Holder implements Store.
func (s *Shards) Holder(ctx context.Context, at Place, column, value string, by Asker) (*Object, error) {
	id, err := s.claimant(ctx, at, column, value)
	if err != nil {
		return nil, err
	}
	at.ID = id
	o, err := s.Get(ctx, at, by)
	if err == nil && o.text(column) != value { // it was claimed, and then not saved
		return nil, ErrNotFound
	}
	return o, err
}

// claimant returns the id of the object that has claimed a value in a class, or "".
func (s *Shards) claimant(ctx context.Context, at Place, path, value string) (string, error) {
	root := document.Value{Class: at.Class, Path: path, Text: value}.Root()
	a, err := s.log.Ask(ctx, at.App, "", root, &ask.Request{AppRequest: ask.AppRequest{Taken: &ask.Taken{Value: []byte(root)}}})
	if err != nil || a.Taken == nil {
		return "", err
	}
	return a.Taken.ID, nil
}

// Save implements Store.
func (s *Shards) Save(ctx context.Context, save *Save) (*Object, error) {
	switch {
	case save.ChangesConstraints():
		return s.saveConstraints(ctx, save)
	case s.enforces(save.Class) && (save.Mode != Update || len(save.Changes) > 0):
		return s.saveConstrained(ctx, save)
	default:
		return s.save(ctx, save)
	}
}

// save is Save without the constraints of the class.
func (s *Shards) save(ctx context.Context, save *Save) (*Object, error) {
	c, err := s.saveCommand(ctx, save)
	if err != nil {
		return nil, err
	}
	at := Place{App: save.App, Class: c.Class, ID: c.ID}
	u := &unique{shards: s, at: at, own: map[uint64]bool{}}
	var result kernel.Result
	err = u.ahead(ctx, save)
	if err == nil {
		result, err = s.change(ctx, &change{
			at: at, by: save.By, where: save.Where, only: save.If, token: save.Token, guard: listGuard(ctx, save.Changes),
			command: func(by *Asker, version uint64) kernel.Command {
				c.By, c.If, c.Claims = by.document(), version, u.claims
				return c
			},
			unclaimed: u.claim,
		})
	}
	if err != nil {
		if !uncertain(err) {
			u.renounce(ctx, "")
		}
		return nil, err
	}
	if len(result.Data) == 0 { // it is the answer to a retry
		u.renounce(ctx, "") // only the object can tell what it has by now
		return s.saved(ctx, at, &save.By)
	}
	d, err := document.Decode(c.ID, result.Data)
	if err != nil {
		return nil, &wire.Error{Code: wire.CodeInternal, Text: "a malformed answer of a shard", Err: err}
	}
	by := save.By.document()
	o := ask.ObjectOf(d, &by)
	return objectOf(c.Class, &o).shownTo(&save.By), nil
}

// saved reads an object for who has saved it.
func (s *Shards) saved(ctx context.Context, at Place, by *Asker) (*Object, error) {
	o, err := s.Get(ctx, at, Asker{Node: true})
	if err != nil {
		return nil, err
	}
	if !by.Node {
		o.Secrets = nil
	}
	return o.shownTo(by), nil
}

// Delete implements Store.
func (s *Shards) Delete(ctx context.Context, at Place, by Asker, where json.RawMessage) error {
	defer s.forgetConstraints(at)
	_, err := s.change(ctx, &change{at: at, by: by, where: where, command: func(by *Asker, version uint64) kernel.Command {
		return &document.Delete{Class: at.Class, ID: at.ID, By: by.document(), If: version}
	}})
	return err
}

// change is a command about an object, with what must hold for it.
type change struct {
	at    Place
	by    Asker
	where json.RawMessage
	only  uint64 // the version that is to be changed; 0: any
	token kernel.Token
	guard func(*Object) error // may refuse the object as it is; nil: there is none

	command   func(by *Asker, version uint64) kernel.Command
	unclaimed func(ctx context.Context, values []document.Claimed) error // claims values; nil: there are none
}

// noVersion is one that no object has: only a retry is answered.
const noVersion = 1

// change does it, as often as it takes until nobody else is in between.
func (s *Shards) change(ctx context.Context, c *change) (kernel.Result, error) {
	if !s.knows() {
		return kernel.Result{}, errOldNodes
	}
	if c.at.Class == "" || c.at.ID == "" {
		return kernel.Result{}, ErrNotFound
	}
	h := kernel.Header{App: c.at.App, Token: c.token}
	retried := c.token != kernel.Token{}
	if !retried {
		h.Token.Random = randomText()
	}
	for try := range saveTries {
		by := c.by
		version, err := s.holds(ctx, c, &by)
		if retried && (errors.Is(err, ErrCondition) || errors.Is(err, ErrForbidden) || errors.Is(err, ErrNotFound)) {
			version, err = noVersion, nil // it may have held the first time
		}
		if err != nil {
			return kernel.Result{}, err
		}
		command := c.command(&by, version)
		result, err := s.log.Change(ctx, h, withEvent(ctx, c.at, command))
		if err != nil {
			return result, err
		}
		chargeDecoding(ctx, command, &result)
		if result.Refusal != kernel.Conflict {
			return result, refused(&result)
		}
		if err := c.settle(ctx, &result, version, try); err != nil {
			return result, err
		}
	}
	return kernel.Result{}, errContended
}

// settle does what a change lacks that was refused with Conflict: then it can be tried again.
func (c *change) settle(ctx context.Context, r *kernel.Result, version uint64, try int) error {
	switch {
	case len(r.Data) > 0:
		values, err := document.DecodeUnclaimed(r.Data)
		if err != nil {
			return &wire.Error{Code: wire.CodeInternal, Text: "a malformed answer of a shard", Err: err}
		}
		return c.unclaimed(ctx, values)
	case version == noVersion, c.only != 0:
		return ErrCondition
	default:
		return pause(ctx, try)
	}
}

// pause lets others finish, who change the same object.
func pause(ctx context.Context, try int) error {
	if try < 2 {
		return nil
	}
	if clock.Sleep(ctx, time.Duration(random()%uint64(time.Duration(min(try, 10))*5*time.Millisecond))) != nil {
		return &wire.Error{Code: wire.CodeUnavailable, Text: "the object keeps changing, ask again", Err: ctx.Err()}
	}
	return nil
}

// refused is the error for a refusal.
func refused(r *kernel.Result) error {
	reason := map[kernel.Refusal]error{
		kernel.NotFound: ErrNotFound, kernel.Forbidden: ErrForbidden, kernel.Exists: ErrExists, kernel.Invalid: ErrInvalid, kernel.Limit: ErrTooLarge,
	}[r.Refusal]
	switch {
	case r.Refusal == kernel.None:
		return nil
	case reason == nil:
		return &wire.Error{Code: wire.CodeUnavailable, Text: r.Text, Err: &kernel.RefusedError{Refusal: r.Refusal, Text: r.Text}}
	case r.Text == "":
		return reason
	default:
		return fmt.Errorf("%w: %s", reason, r.Text)
	}
}

// uncertain tells whether a change may have been made, or still be, in spite of an error.
func uncertain(err error) bool {
	_, ok := errors.AsType[*wire.Error](err)
	return ok
}

func random() uint64 {
	var b [8]byte
	_, _ = rand.Read(b[:]) // never fails
	return binary.BigEndian.Uint64(b[:])
}

func randomText() string {
	var b [16]byte
	_, _ = rand.Read(b[:]) // never fails
	return base64.RawURLEncoding.EncodeToString(b[:])
}
