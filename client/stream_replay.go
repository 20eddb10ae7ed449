package client

import (
	"context"
	"strings"

	"github.com/quorate/quorate/wire"
	"github.com/quorate/quorate/wire/pb"
)

// replay is the state of a [Stream] whose writer has not yet passed what an earlier attempt has stored.
type replay struct {
	in      *Conversation
	draft   Draft  // of the present message
	first   string // its text
	written string // by this writer, with the first text
	stored  string
	at      int // the position after it, which a word list may have made differ from its length

	duplicate bool // the last send has found an earlier attempt
}

// begin sends the draft. If that is a duplicate, it finds the last attempt that can go on or has ended.
func (s *Stream) begin(ctx context.Context) error {
	for r := s.replay; ; {
		if err := s.send(ctx); err != nil || !r.duplicate {
			return err
		}
		resp, err := read(ctx, r.in.link, &pb.GetStream{Conversation: string(r.in.id), Id: string(s.ID)})
		m := resp.GetStream().GetMessage()
		switch code := wire.CodeOf(err); {
		case err != nil && code == wire.CodeNotFound: // it was deleted, or has disappeared
			s.Ended = true
			return nil
		case err != nil && code != wire.CodeGone: // gone: it was recalled
			return err
		case err != nil || StreamEnd(m.GetStreamEnd()) == StreamTimedOut:
			if _, err := s.recall(ctx); err != nil {
				return err
			}
			r.replace(s.ID)
			continue
		}
		s.Previous, s.Ended = string(m.GetBody())+resp.GetStream().GetWithheld(), !m.GetStreaming()
		if r.stored, r.at = s.Previous, int(resp.GetStream().GetLength()); s.Ended {
			return nil
		}
		// This restarts the timeout. It fails if the message has changed since the read.
		if _, err = s.writeAt(ctx, r.at, "", false); err == nil || wire.CodeOf(err) != wire.CodeGone && wire.CodeOf(err) != wire.CodeConflict {
			return err
		}
	}
}

func (s *Stream) send(ctx context.Context) error {
	r := s.replay
	send := r.draft.encode(r.in.id)
	send.Streaming = true
	payload, err := encode(opSend, &pb.Request{Op: &pb.Request_SendMessage{SendMessage: send}})
	if err != nil {
		return err
	}
	resp, err := r.in.link.do(ctx, r.in.sendCommand(payload, r.draft))
	if err != nil {
		return err
	}
	sent, err := r.in.sent(resp, r.draft.ReportDuplicate)
	if err == nil {
		s.Sent, s.ref, s.Previous, r.stored, r.at = sent, r.in.Message(sent.ID), "", r.first, len(r.first)
		r.duplicate = resp.GetSent().GetDuplicate()
	}
	return err
}

// replace makes the draft that of a message's replacement. Every attempt derives the same client id, in
// the TypeScript client too.
func (r *replay) replace(id wire.MessageID) {
	r.draft.ClientID, r.draft.Token = "replaces-"+string(id), nil
}

// recall reports false if a policy or a hook forbids it.
func (s *Stream) recall(ctx context.Context) (bool, error) {
	err := s.replay.in.Recall(ctx, s.ID)
	if code := wire.CodeOf(err); err != nil && (code == wire.CodeForbidden || code == wire.CodeRefused) {
		return false, nil
	}
	return err == nil, err
}

// writeAgain is write during a replay. After an error it can be called again with the same text.
func (s *Stream) writeAgain(ctx context.Context, text string, end bool) error {
	r := s.replay
	for all := r.written + text; ; {
		rest, passed := strings.CutPrefix(all, r.stored)
		if !passed && !end && strings.HasPrefix(r.stored, all) {
			_, err := s.writeAt(ctx, r.at, "", false)
			if err == nil {
				r.written, s.length = all, len(all)
			}
			return err
		}
		if !passed {
			replaced, err := s.startAgain(ctx)
			if err != nil {
				return err
			} else if replaced {
				continue
			}
			rest = "\n\n" + all // the earlier text has to stay
		}
		length, err := s.writeAt(ctx, r.at, rest, end)
		if err == nil {
			s.length, s.replay = length, nil
		}
		return err
	}
}

// startAgain replaces the message, unless it cannot be recalled.
func (s *Stream) startAgain(ctx context.Context) (replaced bool, _ error) {
	if s.Ended {
		return false, wire.Errorf(wire.CodeGone, opAppend, "the stream has ended")
	}
	if recalled, err := s.recall(ctx); !recalled {
		return false, err
	}
	s.replay.replace(s.ID)
	return true, s.begin(ctx)
}
