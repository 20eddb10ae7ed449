package load

import (
	"context"
	"slices"
	"sync"

	"github.com/quorate/quorate/client"
	"github.com/quorate/quorate/e2e/sim/history"
	"github.com/quorate/quorate/wire"
)

// outgoing is a message that can be resent with the same idempotency key.
type outgoing struct {
	in    wire.ConversationID
	draft client.Draft
	tries int
}

// maxTries limits the retries of a call with an unknown outcome, before the final phase.
const maxTries = 6

func (d *device) newOutgoing(in conversation) *outgoing {
	l := &outgoing{in: in.id, draft: client.Text(d.text())}
	l.draft.Token = &client.Token{}
	switch d.rng.IntN(24) {
	case 0, 1:
		l.draft.Mentions = []wire.UserID{d.other()}
	case 2:
		l.draft.MentionAll = true
	case 3:
		if in.kind != client.Room {
			l.draft.Targets = []wire.UserID{d.other()}
		}
	}
	return l
}

// other returns a random user, possibly the device's own.
func (d *device) other() wire.UserID { return userName(d.rng.IntN(d.crew.opts.Users)) }

func send(ctx context.Context, d *device) {
	d.post(ctx, d.newOutgoing(d.pick()))
}

// post sends or resends a message, and keeps it for a later resend if appropriate.
func (d *device) post(ctx context.Context, l *outgoing) {
	ctx, cancel, e := d.call(ctx, history.OpSend, l.in)
	defer cancel()
	begin(&e, l)
	sent, err := d.q.Conversation(l.in).Send(ctx, l.draft)
	d.keepForResend(l, d.recordSend(e, sent, err))
}

// begin copies the message into the event, and counts the attempt.
func begin(e *history.Event, l *outgoing) {
	e.Try = l.tries
	l.tries++
	e.Message = &history.Message{
		Body: history.Text(l.draft.Body), From: e.User, Targets: slices.Clone(l.draft.Targets), Mentions: mentionsOf(l.draft.Mentions, l.draft.MentionAll),
	}
}

// recordSend records the outcome of a send.
func (d *device) recordSend(e history.Event, sent client.Sent, err error) history.Outcome {
	if err == nil {
		e.Message.ID, e.Message.Seq, e.Message.Offset, e.Message.Time = sent.ID, sent.Seq, sent.Offset, sent.Time.UnixMilli()
	}
	e.Outcome, e.Error = d.crew.outcome(d.q, err)
	e.Node = d.q.Node()
	d.crew.rec.Add(e)
	if e.Outcome == history.OK {
		d.crew.registry.addMessage(ackedMessage{in: e.Conversation, id: sent.ID, seq: sent.Seq, from: d.user})
	}
	return e.Outcome
}

// maxAcked is the number of acknowledged messages that a device keeps for resending.
const maxAcked = 8

// keepForResend adds a message to the outbox list that matches its outcome. Refused messages are dropped.
func (d *device) keepForResend(l *outgoing, o history.Outcome) {
	switch {
	case o == history.OK:
		d.outbox.acked = append(d.outbox.acked, l)
		if len(d.outbox.acked) > maxAcked {
			d.outbox.acked = d.outbox.acked[1:]
		}
	case o == history.Unknown && l.draft.Token.N > 0:
		d.outbox.unknown = append(d.outbox.unknown, l)
	}
}

// sendMany sends a burst of messages, so that they share Raft entries and are in flight together when a fault hits.
func sendMany(ctx context.Context, d *device) {
	in := d.pick()
	messages := make([]*outgoing, 2+d.rng.IntN(11))
	for i := range messages {
		messages[i] = d.newOutgoing(in)
	}
	postAll(ctx, d, messages)
}

// postAll sends the messages concurrently, and waits for all of them.
func postAll(ctx context.Context, d *device, messages []*outgoing) {
	ctx, cancel, first := d.call(ctx, history.OpSend, "")
	defer cancel()
	var all sync.WaitGroup
	outcomes := make([]history.Outcome, len(messages))
	for i, l := range messages {
		e := first
		e.Conversation = l.in
		begin(&e, l)
		all.Add(1)
		d.q.Conversation(l.in).SendAsync(ctx, l.draft, func(sent client.Sent, err error) {
			defer all.Done()
			outcomes[i] = d.recordSend(e, sent, err)
		})
	}
	all.Wait()
	for i, l := range messages {
		d.keepForResend(l, outcomes[i])
	}
}

// resendUnknown resends the oldest message whose outcome is unknown, with the same idempotency key.
func resendUnknown(ctx context.Context, d *device) {
	l := d.outbox.unknown[0]
	d.outbox.unknown = d.outbox.unknown[1:]
	if l.tries <= maxTries {
		postAgain(ctx, d, l)
	}
}

// resendAcked resends an acknowledged message. The response must be the same as before.
func resendAcked(ctx context.Context, d *device) {
	if len(d.outbox.acked) == 0 {
		send(ctx, d)
		return
	}
	i := d.rng.IntN(len(d.outbox.acked))
	l := d.outbox.acked[i]
	d.outbox.acked = slices.Delete(d.outbox.acked, i, i+1)
	postAgain(ctx, d, l)
}

// postAgain resends a message. It uses the current client if that has the same instance ID as the original sender.
// Otherwise it resumes the original instance at a random node.
func postAgain(ctx context.Context, d *device, l *outgoing) {
	if l.draft.Token.Instance == d.q.Identity().Instance {
		if d.rng.IntN(3) > 0 {
			d.post(ctx, l)
			return
		}
		d.signOut() // so that the retry may reach another node
		if !d.signIn(ctx) {
			d.keepForResend(l, history.Unknown)
			return
		}
	}
	if l.draft.Token.Instance == d.q.Identity().Instance {
		d.post(ctx, l)
		return
	}
	postResumed(ctx, d, l)
}

// postResumed resends a closed client's message through a temporary client that resumes the same instance.
func postResumed(ctx context.Context, d *device, l *outgoing) {
	dialing, cancel := context.WithTimeout(ctx, signInTimeout)
	defer cancel()
	q, err := d.crew.world.Dial(dialing, d.rng.IntN(d.crew.world.Nodes()), func(o *client.Options) {
		o.User, o.Device, o.Resume = d.user, d.name+"+", d.outbox.identities[l.draft.Token.Instance]
	})
	if err != nil {
		d.keepForResend(l, history.Unknown)
		return
	}
	main := d.q
	d.tempClients++
	d.q, d.activeTemp = q, d.tempClients // a separate session in the history, since it shares no reads with main
	d.post(ctx, l)
	d.q, d.activeTemp = main, 0
	_ = q.Close() // the connection may already be broken
}
