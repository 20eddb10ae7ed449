package session

import "context"

// awaitQueueSpace blocks while the send queue is over its limit, so that a client that does not read its responses
// cannot send more requests. It returns false when the session is closing.
func (s *Session) awaitQueueSpace() bool { return s.q.AwaitRoom(s.opts.MaxQueueBytes) }

// maxPages limits a session's history and log pages that are being built or not yet written.
const maxPages = 4

// BeginPage blocks until another page may be built for the session. Pages are large, so a client that does not read
// them gets no more. It returns false when the session is closing or ctx is done. After true, the caller must call
// EndPage.
func (s *Session) BeginPage(ctx context.Context) bool {
	s.q.Lock()
	if s.pages == nil {
		s.pages = make(chan struct{}, maxPages)
	}
	s.q.Unlock()
	select {
	case s.pages <- struct{}{}:
	case <-ctx.Done():
		return false
	}
	if !s.awaitQueueSpace() {
		<-s.pages
		return false
	}
	return true
}

// EndPage releases the page's slot once the send queue is within its limit again, or the session closes.
func (s *Session) EndPage() {
	s.awaitQueueSpace()
	<-s.pages
}
