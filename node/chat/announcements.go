package chat

import (
	"context"
	"slices"

	"github.com/quorate/quorate/shard/state"
	"github.com/quorate/quorate/wire"
)

// announcementsTitle is the default title of the chat that holds the app's announcements.
const announcementsTitle = "Announcements"

// hasAnnouncements reports whether the app has ever sent an announcement to all users. If not, chat lists skip the
// announcements chat at no cost.
func (c Client) hasAnnouncements() bool { return c.Host.Settings(c.App).Announced }

// readRows is readStoredRows plus the announcements chat, which is a warm chat of every user. The user's slot has a row
// for it only if the user has pinned it, marked it or put it in a folder.
func readRows(ctx context.Context, c Client, q *state.ChatListQuery) (state.ChatRows, error) {
	if !c.hasAnnouncements() {
		return readStoredRows(ctx, c, q)
	}
	with := *q
	with.Named = append(slices.Clip(q.Named), state.BroadcastLog)
	rows, err := readStoredRows(ctx, c, &with)
	if err != nil {
		return rows, err
	}
	for _, list := range [...][]state.ChatRow{rows.Named, rows.Edited} {
		for i := range list {
			if list[i].Conversation == state.BroadcastLog {
				list[i].Joined = 1
			}
		}
	}
	rows.Named, rows.Warm = rows.Named[:len(q.Named)], append(rows.Warm, rows.Named[len(q.Named)])
	return rows, nil
}

// noticeAnnouncements returns true once: the first time that the watch finds that the app has announcements.
func (w *chatWatch) noticeAnnouncements() bool {
	return !w.announced.Load() && w.hasAnnouncements() && !w.announced.Swap(true)
}

// account returns the official account that the chat belongs to, or "".
func (c *chat) account() wire.ConversationID {
	switch c.preview.Preset {
	case state.PresetSystem:
		return c.row.Conversation
	case state.PresetThread:
		account, _ := state.ServiceOf(c.row.Conversation)
		return account
	default:
		return ""
	}
}

func (c *chat) isWithAccount() bool { return c.preview.Preset == state.PresetThread }

// addAccounts sets the name and avatar of each private chat with an official account to those of the account. It reads
// as the app, because the user may not be a subscriber.
func addAccounts(ctx context.Context, c Client, chats []*chat) error {
	var private, accounts []*chat
	for _, one := range chats {
		if one.isWithAccount() {
			private, accounts = append(private, one), append(accounts, &chat{row: state.ChatRow{Conversation: one.account()}})
		}
	}
	if len(private) == 0 {
		return nil
	}
	c.User = ""
	err := readPreviews(ctx, c, accounts, true)
	for i, one := range private {
		if of := &accounts[i].preview; one.preview.Name == "" {
			one.preview.Name, one.preview.Avatar = of.Name, of.Avatar
		}
	}
	return err
}

// fallbackTitle is the title of a chat without a name.
func (c *chat) fallbackTitle() string {
	switch c.preview.Preset {
	case state.PresetBroadcast:
		return announcementsTitle
	case state.PresetThread:
		return string(c.account())
	default:
		return string(c.row.Conversation)
	}
}
