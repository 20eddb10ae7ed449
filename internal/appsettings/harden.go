package appsettings

import (
	"cmp"
	"slices"
	"strconv"

	"github.com/quorate/quorate/node/ratelimit"
)

// Hardening is a change to a setting that makes an app safer.
type Hardening struct {
	Setting string `json:"setting"`
	From    string `json:"from"`
	To      string `json:"to"`
	Effect  string `json:"effect"`

	// The field Open describes what users can do as long as the change is not made. It is empty if the change only
	// lowers an existing limit.
	Open string `json:"-"`
}

// Harden returns the changes that "quorate app harden" makes to an app's settings. It keeps every value that is already
// at least as strict.
func Harden(texts map[string]string) (changes []Hardening) {
	s, known := Parse(texts), List()
	change := func(needed bool, h Hardening) {
		if needed {
			usual := known[slices.IndexFunc(known, func(o Setting) bool { return o.Name == h.Setting })].Default
			h.From = cmp.Or(texts[h.Setting], usual)
			changes = append(changes, h)
		}
	}
	change(!s.Invited, Hardening{
		Setting: settingJoin, To: joinInvited, Effect: "new conversations are private, unless their creator opens them",
		Open: "join and read new and imported conversations whose id they know",
	})
	change(!s.Abuse.AppChoosesIDs, Hardening{
		Setting: settingIDs, To: onlyApp, Effect: "only the back end chooses conversation ids",
		Open: "take conversation ids that the back end means to use",
	})
	change(!ParseChatSettings(texts).BlocksStopAdds, Hardening{
		Setting: settingAdders, To: onlyUnblocked, Effect: "a blocked user cannot add the blocker to a conversation",
		Open: "add those who have blocked them to conversations",
	})
	queries := Hardening{Setting: settingPrefix + "private-queries", To: "on", Effect: "LeanCloud's SDKs find only their user's conversations"}
	if s.Allow.Enabled {
		queries.Open = "find other users' conversations with LeanCloud's SDKs"
	}
	change(!s.Allow.PrivateQueries, queries)
	change(!s.Push.VerifiedSender, Hardening{
		Setting: pushVerifiedSender, To: "on", Effect: "push notifications that users write have their name as the title",
		Open: "send push notifications and calls under another's name",
	})
	for _, l := range []struct {
		class ratelimit.Class
		limit int64
		what  string
	}{
		{ratelimit.Sends, 60, "send messages"},
		{ratelimit.Conversations, 60, "create conversations"},
		{ratelimit.FriendRequests, 30, "send friend requests"},
		{ratelimit.UploadBytes, max(1<<30, int64(s.Files.MaxBytes)), "upload bytes"}, // large enough for the largest file that the app allows
		{ratelimit.Writes, 300, "make other changes"},
		{ratelimit.Reads, 1200, "run queries"},
		{ratelimit.Searches, 120, "search"},
		{ratelimit.Background, 3000, "send cursors and receipts"},
		{ratelimit.SignIns, 120, "sign in"}, // high enough for all of a user's devices to reconnect at once
	} {
		now := s.Abuse.Limit(l.class)
		h := Hardening{Setting: l.class.Setting(), To: strconv.FormatInt(l.limit, 10)}
		h.Effect = "a user can " + l.what + ": " + h.To + " per " + l.class.PeriodName()
		if now == 0 {
			h.Open = l.what + " without a limit"
		}
		change(now == 0 || now > l.limit, h)
	}
	return changes
}
