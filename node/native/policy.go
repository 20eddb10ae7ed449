package native

import (
	"maps"
	"slices"

	"github.com/quorate/quorate/shard/state"
	"github.com/quorate/quorate/wire"
	"github.com/quorate/quorate/wire/pb"
)

// rights returns where a policy says who has each permission, from the first one on.
func rights(p *pb.Policy) []*pb.Who {
	return []*pb.Who{
		&p.Invite, &p.Remove, &p.Speak, &p.Change, &p.Mute, &p.Ban, &p.Recall, &p.Edit, &p.Pin, &p.Approve, &p.MentionAll,
		&p.Destroy, &p.Configure, &p.Appoint,
	}
}

// features returns where a policy says which features it has.
func features(p *pb.Policy) map[state.Feature]**bool {
	return map[state.Feature]**bool{
		state.FeaturePast: &p.Past, state.FeatureUnread: &p.Unread, state.FeatureFindable: &p.Findable, state.FeatureReceipts: &p.Receipts,
		state.FeatureExtensions: &p.Extensions, state.FeatureTargets: &p.Targets, state.FeatureManagers: &p.Managers, state.FeatureOwnerLeaves: &p.OwnerLeaves,
	}
}

func policy(p *state.Policy) *pb.Policy {
	c := p.Chartered()
	out := &pb.Policy{
		Preset: pb.Preset(c.Template), Join: pb.Join(p.Joining()), MemberLimit: new(p.MemberLimit),
		RecallSeconds: new(uint32(c.RecallMillis / 1000)), RetentionSeconds: new(uint32(p.RetentionMillis / 1000)), Roles: map[string]*pb.Permissions{},
	}
	for i, who := range rights(out) {
		*who = pb.Who(min(p.Who(state.Permission(i+1)), state.WhoMember) + 1)
	}
	for f, has := range features(out) {
		*has = new(p.Has(f))
	}
	for _, role := range c.Roles {
		granted := &pb.Permissions{}
		for may := state.MayInvite; may <= state.MayMentionAll; may++ {
			if role.Grants&(1<<may) != 0 {
				granted.Permissions = append(granted.Permissions, pb.Permission(may))
			}
		}
		out.Roles[role.Name] = granted
	}
	return out
}

// policyChange translates a policy in a request; nil changes nothing.
func (k *checker) policyChange(p *pb.Policy) (c state.PolicyChange) {
	if p == nil {
		return c
	}
	if p.GetPreset() != 0 {
		k.fail(wire.CodeInvalid, "a preset is chosen beside the policy, when the conversation is made")
	}
	c.Join, c.MemberLimit = state.Joining(k.known("join", p.GetJoin())), p.GetMemberLimit()
	for i, who := range rights(p) {
		if n := k.known("who", *who); n != 0 {
			c.Rights = append(c.Rights, state.Right{May: state.Permission(i + 1), Who: state.Who(n - 1)})
		}
	}
	for f, has := range features(p) {
		if *has != nil && **has {
			c.On |= f
		} else if *has != nil {
			c.Off |= f
		}
	}
	c.RecallMillis, c.RetentionMillis = millis(p.RecallSeconds), millis(p.RetentionSeconds)
	k.count("roles", len(p.GetRoles()), 0)
	for _, name := range slices.Sorted(maps.Keys(p.GetRoles())) {
		role := state.NamedRole{Name: k.id("role", name)}
		for _, may := range p.GetRoles()[name].GetPermissions() {
			role.Grants |= 1 << k.known("permission", may)
		}
		c.Roles = append(c.Roles, role)
	}
	return c
}

func millis(seconds *uint32) *int64 {
	if seconds == nil {
		return nil
	}
	return new(int64(*seconds) * 1000)
}

// found adds the policy and the officers of a new conversation to its command.
func found(r *pb.CreateConversation, c *state.CreateConversation) error {
	if !r.Founds() {
		return nil
	}
	k := &checker{op: "conversation.create"}
	c.More = &state.Founding{
		Template: state.Template(k.known("preset", r.GetPreset())), Change: k.policyChange(r.GetPolicy()), Managers: ids[wire.UserID](k, "user", r.GetManagers(), 0),
	}
	if r.GetOwner() != "" {
		c.More.Owner = k.user(r.GetOwner())
	}
	switch {
	case r.GetPreset() == pb.Preset_PRESET_PAIR:
		k.fail(wire.CodeInvalid, "a pair is not made, but opened")
	case r.GetPreset() != 0 && r.GetKind() != 0:
		k.fail(wire.CodeInvalid, "a conversation has a kind or a preset, not both")
	case r.GetPreset() != 0:
		if c.Preset = c.More.Template.Preset(); c.More.Change.Join == 0 {
			c.More.Change.Join = state.Joining(r.GetJoin())
		}
	}
	return k.err
}
