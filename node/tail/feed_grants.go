package tail

import "github.com/quorate/quorate/shard/state"

// FeedGrants grants subscriptions to change feeds together with their current data, which saves the
// subscriber a query. It returns a grant for each log.
type FeedGrants func(logs []state.LogKey) ([]Grant, error)

// UseFeedGrants sets how registrations that want data are answered. Call it before the hub serves.
// Without it they get none.
func (h *Hub) UseFeedGrants(grants FeedGrants) { h.feedGrants = grants }

// wantsFace reports whether a registration is that of a node's cache of profiles, which names no user.
// Earlier releases always name one, and could not read an answer with a name and an avatar.
func (g register) wantsFace() bool { return g.log.Pulse == state.FeedProfile && g.user == "" }

func (g register) wantsData() bool {
	return g.wantsFace() || g.withList && g.log.Pulse == state.FeedChats && g.user == g.log.User
}

// answerFeeds answers the registrations of one message that want data. Their interests are noted. One
// call has them all, because opening the store costs more than reading a row.
func (w *wishing) answerFeeds() error {
	if len(w.feeds) == 0 {
		return nil
	}
	logs := make([]state.LogKey, len(w.feeds))
	for i := range w.feeds {
		logs[i] = w.feeds[i].log
	}
	grants, err := w.hub.feedGrants(logs)
	if err != nil {
		return err
	}
	var records []byte
	for i := range grants {
		records = answerOf(w.feeds[i].id, &grants[i]).append(records)
	}
	w.feeds = nil
	w.hub.mu.Lock()
	defer w.hub.mu.Unlock()
	w.feed.add(records)
	return nil
}
