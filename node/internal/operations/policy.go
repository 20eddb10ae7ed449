package operations

import (
	"cmp"
	"maps"
	"slices"

	"github.com/quorate/quorate/node/door"
	"github.com/quorate/quorate/node/internal/protocol"
	"github.com/quorate/quorate/node/internal/shardclient"
	"github.com/quorate/quorate/shard/kernel"
	"github.com/quorate/quorate/shard/state"
	"github.com/quorate/quorate/wire"
	"github.com/quorate/quorate/wire/pb"
)

func setPolicy(c *call) kernel.Command {
	r := c.req.GetSetPolicy()
	command := &state.SetPolicy{Conversation: c.Conversation(r.GetConversation()), Change: policyChange(&c.Checker, r.GetPolicy())}
	if command.Change.RetentionMillis == nil {
		return command
	}
	// Released clients expect the change at once, so this request has a grace period only if the app sets one.
	if app, ok := c.Table().App(c.caller.App); ok && app.Settings[door.SettingRetentionGrace] != "" {
		command.GraceMillis = shardclient.RetentionGrace(c.Table(), c.caller.App)
	}
	return command
}

// policyFields is the FieldLevel of the requests that carry a policy.
func policyFields(req *pb.Request) uint32 {
	if p := cmp.Or(req.GetSetPolicy().GetPolicy(), req.GetCreateConversation().GetPolicy()); p != nil && p.HideMemberChanges != nil {
		return 13
	}
	if p := cmp.Or(req.GetSetPolicy().GetPolicy(), req.GetCreateConversation().GetPolicy()); p != nil && p.SlowSeconds != nil {
		return 11
	}
	return chatFields(req)
}

// policyChange converts the policy in a request. Nil changes nothing.
func policyChange(k *protocol.Checker, p *pb.Policy) (c state.PolicyChange) {
	if p == nil {
		return c
	}
	if p.GetPreset() != 0 {
		k.Fail(wire.CodeInvalid, "a preset is no part of the policy: give it when the conversation is created")
	}
	c.Join, c.MemberLimit = state.Joining(k.Enum("join", p.GetJoin())), p.GetMemberLimit()
	for i, who := range rights(p) {
		if n := k.Enum("who", *who); n != 0 {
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
	c.SlowMillis = millis(p.SlowSeconds)
	k.Count("roles", len(p.GetRoles()), 0)
	for _, name := range slices.Sorted(maps.Keys(p.GetRoles())) {
		role := state.NamedRole{Name: k.ID("role", name)}
		for _, may := range p.GetRoles()[name].GetPermissions() {
			role.Grants |= 1 << k.Enum("permission", may)
		}
		c.Roles = append(c.Roles, role)
	}
	return c
}

// policy converts a policy for a client.
func policy(p *state.Policy) *pb.Policy {
	c := p.Chartered()
	out := &pb.Policy{
		Preset: pb.Preset(c.Template), Join: pb.Join(p.Joining()), MemberLimit: new(p.MemberLimit),
		RecallSeconds: new(uint32(c.RecallMillis / 1000)), RetentionSeconds: new(uint32(p.RetentionMillis / 1000)), Roles: map[string]*pb.Permissions{},
	}
	if c.SlowMillis != 0 {
		out.SlowSeconds = new(uint32(c.SlowMillis / 1000))
	}
	for i, who := range rights(out) {
		*who = pb.Who(min(p.Who(state.Permission(i+1)), state.WhoMember) + 1)
	}
	for f, has := range features(out) {
		*has = new(p.Has(f))
	}
	if !out.GetHideMemberChanges() {
		out.HideMemberChanges = nil // as earlier releases respond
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

// rights returns the fields that say who has each permission, in the order of [state.Permission].
func rights(p *pb.Policy) []*pb.Who {
	return []*pb.Who{
		&p.Invite, &p.Remove, &p.Speak, &p.Change, &p.Mute, &p.Ban, &p.Recall, &p.Edit, &p.Pin, &p.Approve, &p.MentionAll,
		&p.Destroy, &p.Configure, &p.Appoint,
	}
}

// features returns the field of each feature.
func features(p *pb.Policy) map[state.Feature]**bool {
	return map[state.Feature]**bool{
		state.FeaturePast: &p.Past, state.FeatureUnread: &p.Unread, state.FeatureFindable: &p.Findable, state.FeatureReceipts: &p.Receipts,
		state.FeatureExtensions: &p.Extensions, state.FeatureTargets: &p.Targets, state.FeatureManagers: &p.Managers, state.FeatureOwnerLeaves: &p.OwnerLeaves,
		state.FeatureHideMemberChanges: &p.HideMemberChanges,
	}
}

func millis(seconds *uint32) *int64 {
	if seconds == nil {
		return nil
	}
	return new(int64(*seconds) * 1000)
}
