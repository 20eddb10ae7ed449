package tunnel

import "context"

// pause opens a tunnel to another storage node, and then holds the client's frames back for it.
func (c *Client) pause(ctx context.Context, s *session) {
	current, o := s.stream.Load(), s.opening
	o.Protocol = protocolResume
	stream, node, err := c.open(ctx, o)
	if err != nil {
		_ = current.Send([]byte{kindNoNode}) // if it fails, so does deliver
		return
	}
	select {
	case s.sending <- struct{}{}:
		s.next <- attempt{node, stream}
		_ = current.Send([]byte{kindPaused}) // the same
	case <-ctx.Done():
		_ = stream.Close()
	}
}

// switchNode passes the sessions' state to the next node, and lets the client's frames follow it.
func (c *Client) switchNode(s *session, state []byte) {
	select {
	case next := <-s.next:
		_ = next.stream.Send(state) // if it fails, so does deliver
		c.mu.Lock()
		c.load[s.node]--
		c.load[next.node]++
		s.node, s.previous = next.node, s.stream.Swap(next.stream)
		closed := c.closed
		c.mu.Unlock()
		if closed {
			_ = next.stream.Close()
		}
		<-s.sending
	default:
	}
}

// confirmHandover tells the previous node, if there is one, that the next one runs the sessions.
func (s *session) confirmHandover() {
	if s.previous != nil {
		_, _ = s.previous.TrySend([]byte{kindResumed}) // it has read everything, so there is room
		_ = s.previous.Close()
		s.previous = nil
	}
}

// abandonHandover closes the streams of an unfinished handover, once the session's helpers have ended.
func (s *session) abandonHandover() {
	if s.previous != nil {
		_ = s.previous.Close()
	}
	if len(s.next) > 0 {
		_ = (<-s.next).stream.Close()
	}
}
