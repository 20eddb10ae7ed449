package state

import (
	"slices"

	"github.com/quorate/quorate/shard/kernel"
	"github.com/quorate/quorate/wire"
)

// Permission is something that a policy leaves to some. Its numbers are durable, and up
// to MayMentionAll those of the protocol.
type Permission uint8

// The permissions. A role can grant those up to MayMentionAll.
const (
	MayInvite Permission = iota + 1
	MayRemove
	MaySpeak
	MayChange
	MayMute
	MayBan
	MayRecall // others' messages, and any after the window
	MayEdit   // others' messages
	MayPin
	MayApprove
	MayMentionAll
	MayDestroy
	MayConfigure
	MayAppoint
	permissionEnd
)

// Feature is a set of things that a conversation has. Its bits are durable.
type Feature uint32

// The features.
const (
	FeaturePast     Feature = 1 << iota // kept in [Policy.Past]
	FeatureUnread                       // kept in [Policy.Unread]
	FeatureApproval                     // strangers ask to join
	FeatureFindable                     // strangers read name, properties and policy
	FeatureReceipts
	FeatureExtensions
	FeatureTargets
	FeatureManagers
	FeatureOwnerLeaves
	FeatureHideMemberChanges // turns [Policy.Notices] off; format level 13
	FeatureListed            // it is in the directory, and so findable; format level 22
	featureEnd
)

// Charter is the part of a policy that only conversations have whose policy was chosen
// or changed. It is shared, and never changed: a change makes another.
type Charter struct {
	Template     Template
	Features     Feature
	Who          [permissionEnd - MayEdit]Who // of the permissions from MayEdit on
	RecallMillis int64                        // how long senders can recall; 0: always
	Roles        []NamedRole                  // by name

	// SlowMillis is the interval of slow mode; 0: off. The info's row has it after the other fields.
	SlowMillis int64 `json:",omitempty"`
}

// NamedRole is what members with a title may, beside their rank.
type NamedRole struct {
	Name   string
	Grants uint32 // bit n: permission n
}

func (r *NamedRole) fields(f *form) {
	short(f, &r.Name)
	f.of(&r.Grants)
}

func (c *Charter) fields(f *form) {
	below(f, &c.Template, templateEnd)
	below(f, &c.Features, featureEnd)
	for i := range c.Who {
		below(f, &c.Who[i], WhoAnyone+1)
	}
	f.of(&c.RecallMillis)
	several(f, &c.Roles)
}

// Chartered returns the policy's charter or, of one without, what holds there.
func (p *Policy) Chartered() Charter {
	if p.Charter != nil {
		return *p.Charter
	}
	c := Charter{Features: FeatureReceipts | FeatureExtensions | FeatureTargets | FeatureManagers | FeatureOwnerLeaves}
	configure := WhoApp
	if p.Preset.EndsIdle() && p.Manage != WhoApp {
		configure = WhoOwner
	}
	c.Who = [...]Who{WhoApp, p.Change, p.Invite, WhoMember, WhoOwner, configure, p.givesRoles()}
	if p.Invite == WhoMember {
		*c.who(MayApprove) = WhoManager
	}
	return c
}

func (c *Charter) who(may Permission) *Who { return &c.Who[may-MayEdit] }

// Who says who has a permission by their rank.
func (p *Policy) Who(may Permission) Who {
	if may < MayEdit {
		return *p.first(may)
	}
	c := p.Chartered()
	return *c.who(may)
}

// first returns where one of the permissions before MayEdit is kept.
func (p *Policy) first(may Permission) *Who {
	return [...]*Who{&p.Invite, &p.Remove, &p.Speak, &p.Change, &p.Manage, &p.Block, &p.Recall}[may-1]
}

// Has tells whether the conversation has a feature.
func (p *Policy) Has(f Feature) bool {
	switch f {
	case FeaturePast:
		return p.Past
	case FeatureUnread:
		return p.Unread
	default:
		return p.Chartered().Features&f != 0
	}
}

// role returns the role with a name; nil: there is none.
func (p *Policy) role(name string) *NamedRole {
	if p.Charter == nil || name == "" {
		return nil
	}
	if i := slices.IndexFunc(p.Charter.Roles, func(r NamedRole) bool { return r.Name == name }); i >= 0 {
		return &p.Charter.Roles[i]
	}
	return nil
}

// grants tells whether a member's title gives a permission.
func (p *Policy) grants(m *Member, may Permission) bool {
	r := p.role(m.more().Title)
	return r != nil && r.Grants&(1<<may) != 0
}

// permits tells whether a member has a permission, by rank or by title.
func (p *Policy) permits(m *Member, may Permission) bool {
	who := p.Who(may)
	return who != WhoApp && m.Role >= who.least() || p.grants(m, may)
}

// may refuses an actor who lacks a permission. The app has all.
func (c *conversation) may(t *txn, actor wire.UserID, may Permission) kernel.Refusal {
	p := &c.info.Policy
	r := c.allow(t, actor, p.Who(may))
	switch {
	case !p.Members && (p.Charter != nil || t.AtLevel(11)):
		return orBanned(c, t, actor, r)
	case p.Charter == nil:
		return r
	case r == kernel.Forbidden && p.grants(&t.member(c.scope, actor).Member, may):
		return kernel.None
	default:
		return r
	}
}

// allow refuses an actor who may not do what the policy leaves to some. The app
// may do everything.
func (c *conversation) allow(t *txn, actor wire.UserID, who Who) kernel.Refusal {
	if actor == "" || who == WhoAnyone {
		return kernel.None
	}
	role := c.role(t, actor)
	if role == RoleNone {
		return kernel.NotMember
	}
	if who == WhoApp || role < who.least() {
		return kernel.Forbidden
	}
	return kernel.None
}

// least is the lowest role that may.
func (w Who) least() Role {
	switch w {
	case WhoOwner:
		return RoleOwner
	case WhoManager:
		return RoleManager
	default:
		return RoleMember
	}
}
