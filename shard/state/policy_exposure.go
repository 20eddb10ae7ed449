package state

// Exposure determines what a non-member can learn about a conversation through the LeanMessage protocol, whose queries
// search all conversations of an app. It is derived from the policy and is not stored.
type Exposure uint8

// The exposures, from the widest to the narrowest.
const (
	// ExposureFull is found by any query, with its members. It applies to chat rooms, system conversations, and
	// conversations created through LeanMessage.
	ExposureFull Exposure = iota
	// ExposureListed is found by any query, without its members.
	ExposureListed
	// ExposureUnlisted is found only by its id, without its members. The id is enough to join it.
	ExposureUnlisted
	// ExposurePrivate is not found.
	ExposurePrivate
)

// Exposure returns the exposure of a conversation with this policy.
func (p *Policy) Exposure() Exposure {
	leanMessage := p.creatorOwns() // holds only under LeanMessage's [Rules]
	switch findable := p.Has(FeatureFindable); {
	case p.Preset == PresetRoom, p.Preset == PresetSystem, leanMessage && (findable || p.Charter == nil):
		return ExposureFull
	case findable:
		return ExposureListed
	case p.Join == WhoAnyone && p.Charter == nil:
		return ExposureUnlisted
	default:
		return ExposurePrivate
	}
}
