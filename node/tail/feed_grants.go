package tail

import "github.com/quorate/quorate/shard/state"

// FeedGrants grants subscriptions to change feeds together with their current data, which saves the
// subscriber a query. It returns a grant for each log.
type FeedGrants func(logs []state.LogKey) ([]Grant, error)

// UseFeedGrants sets the function that answers registrations that request a feed's data. Call it before [Hub.Serve].
// Without it, such registrations are answered without data.
func (h *Hub) UseFeedGrants(grants FeedGrants) { h.feedGrants = grants }

// wantsProfile reports whether a registration comes from a node's profile cache, which names no user. Earlier releases
// always name a user, and cannot decode an answer that has a name and an avatar.
func (g registration) wantsProfile() bool { return g.log.Pulse == state.FeedProfile && g.user == "" }

func (g registration) wantsData() bool {
	return g.wantsProfile() || g.withList && g.log.Pulse == state.FeedChats && g.user == g.log.User
}

// answerFeeds answers all registrations in one message that request a feed's data. Their interests are already
// recorded. They are read in one call, because opening the store costs more than reading a row.
func (w *requestHandler) answerFeeds() error {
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
