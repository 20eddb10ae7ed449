package state

// Rules select one of LeanCloud's permission models for a new conversation. They modify the policy of its [Preset]. The
// numbers are stored on disk.
type Rules uint8

// The rules.
const (
	RulesPreset Rules = 0 // the preset's own permissions
	RulesOpen   Rules = 1 // all members are equal: each may add, remove and ban any other; only the app mutes and assigns roles
	RulesRoles  Rules = 2 // the owner and managers add users, and remove, mute, ban and assign roles to lower-ranked members
	rulesEnd    Rules = 3
)

// withRules returns the policy with the rules applied. Under any rules other than [RulesPreset], messages are kept
// indefinitely. The rules change nothing else in system and temporary conversations, which the app manages.
func (p Policy) withRules(r Rules) Policy {
	if r == RulesPreset {
		return p
	}
	p.RetentionMillis = 0
	if p.Preset != PresetBasic && p.Preset != PresetRoom {
		return p
	}
	who := WhoMember
	p.Change, p.Recall = WhoMember, WhoApp
	p.Manage, p.Ranked = WhoApp, false
	if r == RulesRoles {
		who, p.Manage, p.Ranked, p.OwnerStays = WhoManager, WhoManager, true, true
	}
	p.Block = who
	if p.Members {
		p.Invite, p.Remove = who, who
	}
	return p
}

// HasLeanCloudRules reports whether a basic conversation or a room was created or imported through LeanCloud's
// protocols.
func (p *Policy) HasLeanCloudRules() bool { return p.creatorOwns() }

// creatorOwns reports whether the creator is the owner whenever they are a member, even after rejoining. This holds
// in basic conversations and rooms, under all rules except [RulesPreset].
func (p *Policy) creatorOwns() bool { return !p.Ranked || p.OwnerStays }
