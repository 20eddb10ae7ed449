package client

import (
	"time"

	"github.com/quorate/quorate/wire/pb"
)

// maxReceipts is how many conversations one request can name.
const maxReceipts = 100

// deliveries gathers a session's delivery receipts, and sends them together. They end with the session, and
// none is retried: the next message, or the next reset of the chat list, makes up for a lost one. The link's
// lock guards it.
type deliveries struct {
	pending map[string]uint64 // by conversation
	unkept  map[string]bool   // the conversations that keep no receipts
	waiting bool              // for the pause after which they are sent
}

// noteDelivered takes the messages of some events or of a response.
func noteDelivered(s *session, logs []*pb.LogBatch, chats []*pb.Chat, messages []*pb.Message) {
	l, d := s.link, &s.deliveries
	if s.welcome.GetReceiptDelayMillis() == 0 || l.opts.ManualDelivery || len(logs)+len(chats)+len(messages) == 0 {
		return
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	for _, batch := range logs {
		for _, e := range batch.GetEntries() {
			d.noteLocked(s, batch.GetLog().GetConversation(), e.GetMessage())
		}
	}
	for _, m := range messages {
		d.noteLocked(s, m.GetConversation(), m)
	}
	for _, c := range chats {
		id := c.GetConversation()
		if c.GetLast().GetSeq() > c.GetReadSeq() {
			d.noteLocked(s, id, c.GetLast())
		} else if d.pending[id] <= c.GetReadSeq() { // what was read was delivered
			delete(d.pending, id)
		}
	}
}

// noteHistory takes a page of a conversation's history.
func noteHistory(l *link, conversation string, page []*pb.Message) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if s := l.mu.session; s != nil && s.welcome.GetReceiptDelayMillis() != 0 && !l.opts.ManualDelivery {
		for _, m := range page {
			s.deliveries.noteLocked(s, conversation, m)
		}
	}
}

func (d *deliveries) noteLocked(s *session, conversation string, m *pb.Message) {
	if m.GetSeq() <= d.pending[conversation] || m.GetFrom() == s.welcome.GetUser() || d.unkept[conversation] || conversation == "" {
		return
	}
	if d.pending == nil {
		d.pending = map[string]uint64{}
	}
	if d.pending[conversation] = m.GetSeq(); !d.waiting {
		d.waiting = true
		delay := time.Duration(s.welcome.GetReceiptDelayMillis()) * time.Millisecond
		s.link.pauseLocked(pause{due: time.Now().Add(delay), resume: func() { d.sendLocked(s) }})
	}
}

func (d *deliveries) sendLocked(s *session) {
	l := s.link
	for d.waiting = false; len(d.pending) > 0 && l.mu.session == s; {
		req := &pb.MarkDelivered{Seqs: map[string]uint64{}}
		for id, seq := range d.pending {
			if len(req.Seqs) < maxReceipts {
				req.Seqs[id] = seq
				delete(d.pending, id)
			}
		}
		payload, _ := encode(requestOf(req)) // that many ids fit into a frame
		l.boundLocked(payload, func(resp *pb.Response, _ error) {
			l.mu.Lock()
			defer l.mu.Unlock()
			for _, skipped := range resp.GetDone().GetSkipped() {
				if d.unkept == nil {
					d.unkept = map[string]bool{}
				}
				d.unkept[skipped.GetSubject()] = true
			}
		})
	}
}
