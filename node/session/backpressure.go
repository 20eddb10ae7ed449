package session

import "context"

// awaitRoom waits while too much is unsent: who does not take the answers to what
// he asked is not listened to. It returns false when the session is closing.
func (s *Session) awaitRoom() bool { return s.q.AwaitRoom(s.opts.MaxQueueBytes) }

// maxPages is how many answers with a page of history or of a log a session may
// have that are being made or are not written yet.
const maxPages = 4

// BeginPage waits until the session may have one more page made for it: pages
// are large, and who does not take them gets no more. It returns false when the
// session is closing or ctx is done. EndPage must follow.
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
	if !s.awaitRoom() {
		<-s.pages
		return false
	}
	return true
}

// EndPage waits until what the page has added is written, or the session closes.
func (s *Session) EndPage() {
	s.awaitRoom()
	<-s.pages
}
