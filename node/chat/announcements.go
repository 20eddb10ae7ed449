package chat

import (
	"context"
	"slices"

	"github.com/quorate/quorate/shard/state"
	"github.com/quorate/quorate/wire"
)

// announcementsTitle is the title of the chat with the messages to all users, unless the app has named it.
const announcementsTitle = "Announcements"

// hasAnnouncements reports whether the app has sent a message to all users. Other apps' lists read nothing for it.
func (c Client) hasAnnouncements() bool { return c.Host.Settings(c.App).Announced }

// readRows is readStoredRows with the app's announcements, which are a warm chat of every user. The
// user's slot has a row for them only if the user has pinned, marked or filed them.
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

// learnAnnouncements reports whether the app has announcements of which the watch has not known.
func (w *chatWatch) learnAnnouncements() bool {
	return !w.announced.Load() && w.hasAnnouncements() && !w.announced.Swap(true)
}

// account returns the official account of which the chat is a part, or "".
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

// addAccounts gives private chats with official accounts those accounts' names and avatars. It reads
// as the app, because the user need not be subscribed.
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
