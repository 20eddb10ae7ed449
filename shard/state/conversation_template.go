package state

import (
	"slices"

	"github.com/quorate/quorate/shard/kernel"
	"github.com/quorate/quorate/wire"
)

// Founding is what a new conversation has beside its preset.
type Founding struct {
	Template Template // none: the preset's policy
	Change   PolicyChange
	Owner    wire.UserID // of the app: who owns it
	Managers []wire.UserID

	// Defaults are the app's changes to the template, which Change overrides. They need format level 22.
	Defaults *PolicyChange `json:",omitempty"`
}

func (n *Founding) fields(f *form) {
	below(f, &n.Template, TemplatePair)
	f.of(&n.Change, &n.Owner)
	several(f, &n.Managers)
	if f.in == nil && n.Defaults != nil {
		f.of(&n.Change.SlowMillis)
	} else {
		n.Change.slowModeField(f)
	}
	if f.hasTail(n.Defaults != nil) {
		if f.in != nil {
			n.Defaults = new(PolicyChange)
		}
		f.of(n.Defaults, &n.Defaults.SlowMillis)
	}
}

// policy returns the policy of the new conversation instead of the preset's, or refuses.
func (n *Founding) policy(c *CreateConversation, p Policy, actor wire.UserID) (Policy, kernel.Result) {
	if n.Template != 0 {
		p = n.Template.policy()
	}
	switch {
	case p.Preset != c.Preset || isReserved(c.ID) || c.Unique:
		return p, kernel.Refuse(kernel.Invalid, "this kind of conversation has no such policy")
	case n.Owner != "" && actor != "" && n.Owner != actor:
		return p, kernel.Refuse(kernel.Forbidden, "who makes a conversation owns it")
	case actor != "" && p.Who(MayConfigure) == WhoApp:
		return p, kernel.Refuse(kernel.Forbidden, "only the app chooses the policy of such a conversation")
	}
	p, r := n.changed(p, actor)
	if r.Refusal == kernel.None && len(n.Managers) > 0 && !p.Has(FeatureManagers) {
		r = kernel.Refuse(kernel.Invalid, "this conversation has no managers")
	}
	return p, r
}

// changed applies the defaults with the app's rights, and then the creator's change with theirs.
func (n *Founding) changed(p Policy, actor wire.UserID) (Policy, kernel.Result) {
	if n.Defaults != nil {
		var r kernel.Result
		if p, r = n.Defaults.of(p, ""); r.Refusal != kernel.None {
			return p, r
		}
		if actor != "" && p.Who(MayConfigure) == WhoApp && (!n.Change.onlyJoin() || n.Change.Join != 0) {
			return p, kernel.Refuse(kernel.Forbidden, "only the app changes the policy of this type of group: leave out the policy")
		}
	}
	return n.Change.of(p, actor)
}

// CheckDefaults returns why a change cannot be [Founding.Defaults] for the template, or nil.
func (t Template) CheckDefaults(c *PolicyChange) error {
	if _, r := c.of(t.policy(), ""); r.Refusal != kernel.None {
		return &kernel.RefusedError{Refusal: r.Refusal, Text: r.Text}
	}
	return nil
}

// members returns who is to be in it from the start.
func (n *Founding) members(p *Policy, others []wire.UserID) []wire.UserID {
	if n.Owner != "" && p.Members {
		return slices.Concat([]wire.UserID{n.Owner}, n.Managers, others)
	}
	return slices.Concat(n.Managers, others)
}

// creator returns who owns a new conversation; empty: nobody.
func (c *CreateConversation) creator(actor wire.UserID) wire.UserID {
	if c.More != nil && actor == "" {
		return c.More.Owner
	}
	return actor
}

// rank returns what a user is in a new conversation.
func (c *CreateConversation) rank(conv *conversation, user wire.UserID) Role {
	switch {
	case user == conv.info.Creator:
		return RoleOwner
	case c.More != nil && slices.Contains(c.More.Managers, user):
		conv.head.managers++
		return RoleManager
	default:
		return RoleMember
	}
}

// begin begins what a conversation with a charter has from the start.
func (n *Founding) begin(t *txn, conv *conversation) {
	conv.updateDirectory(t, false)
	if n.Change.RetentionMillis != nil || n.Defaults != nil && n.Defaults.RetentionMillis != nil || n.Template == TemplateLive {
		conv.head.flags |= headRetains
	}
	if conv.info.Policy.Members {
		listing{conv, t}.begin(t.Stamp + coolMillis)
	}
}
