package native

import (
	"github.com/quorate/quorate/shard/state"
	"github.com/quorate/quorate/wire"
	"github.com/quorate/quorate/wire/pb"
)

func traitsOf(r *pb.SendMessage) (traits state.Trait) {
	for i, has := range [...]bool{r.GetAskReceipts(), r.GetUncounted(), r.GetUnlisted(), r.GetExtensible(), r.GetForwarded()} {
		if has {
			traits |= 1 << i
		}
	}
	return traits
}

// sendMore translates that, and adds what the node knows; nil: there is nothing.
func sendMore(op string, a *Asker, r *pb.SendMessage) (*state.SendMore, error) {
	if !r.Carries() && a.Face == nil {
		return nil, nil
	}
	k := checker{op: op}
	more := &state.SendMore{Carried: state.Carried{
		Traits: traitsOf(r), ClientID: k.optional("client id", r.GetClientId()), Custom: r.GetCustom(), Quote: r.GetQuote(),
		ReplyTo: wire.MessageID(k.optional("message id", r.GetReplyTo())), Platform: k.optional("platform", r.GetPlatform()),
	}}
	if a.Face != nil {
		more.Face = *a.Face
	}
	return more, k.err
}

// showMore adds to a message what only some have.
func showMore(out *pb.Message, m *state.Message) {
	more := m.More
	out.ClientId, out.Custom, out.Platform, out.Editor = more.ClientID, more.Custom, more.Platform, string(more.Editor)
	out.AsksReceipts, out.Uncounted, out.Unlisted = m.Is(state.TraitTallied), m.Is(state.TraitUncounted), m.Is(state.TraitUnlisted)
	out.Extensible, out.Forwarded, out.Pinned = m.Is(state.TraitExtensible), m.Is(state.TraitForwarded), m.Is(state.TraitPinned)
	if m.Is(state.TraitDropped) {
		out.Targets = nil
	}
	if more.ReplyTo != "" {
		out.Reply = &pb.Reply{Id: string(more.ReplyTo), Seq: uint64(more.ReplySeq), Quote: more.Quote}
	}
	if more.Face != (state.Face{}) || more.Role != state.RoleNone {
		out.Sender = &pb.Sender{Name: more.Face.Name, Avatar: more.Face.Avatar, Nickname: more.Nickname, Role: pb.Role(more.Role)}
	}
	for _, r := range more.Reactions {
		out.Reactions = append(out.Reactions, &pb.Reaction{Emoji: r.Emoji, Count: r.Count, Own: r.Own})
	}
}

func extensions(id wire.MessageID, seq wire.Seq, all []state.Extension) *pb.Extensions {
	out := &pb.Extensions{Id: string(id), Seq: uint64(seq)}
	for _, e := range all {
		out.Extensions = append(out.Extensions, &pb.Extension{Key: e.Key, Value: e.Value, Version: new(e.Version), Removed: e.Removed})
	}
	return out
}

func receipt(t *state.Tally) *pb.Receipt {
	return &pb.Receipt{Conversation: string(t.Log.Conversation), Id: string(t.ID), Seq: uint64(t.Seq), Read: t.Read, Audience: t.Audience}
}

// EncodeTally encodes the frame that tells a sender how many have read a message.
func EncodeTally(t state.Tally) ([]byte, error) {
	return EncodeEvents(&pb.Events{Receipts: []*pb.Receipt{receipt(&t)}})
}
