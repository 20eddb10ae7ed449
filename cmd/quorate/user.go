package main

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"slices"
	"time"

	"github.com/quorate/quorate/node"
	"github.com/quorate/quorate/wire"
)

type userCmd struct {
	Show     userShowCmd     `cmd:"" help:"Show a user's profile and presence."`
	Chats    userChatsCmd    `cmd:"" help:"List a user's chats as they see them, with unread counts."`
	Contacts userContactsCmd `cmd:"" help:"List a user's friends, friend requests and blocked users."`
	Devices  userDevicesCmd  `cmd:"" help:"List the devices on which a user is signed in."`
	Link     userLinkCmd     `cmd:"" help:"Print a link that opens the chat page as a user."`
	SignOut  userSignOutCmd  `cmd:"" help:"Sign a user out on one device, or on all others."`
	Ban      userBanCmd      `cmd:"" help:"End a user's sessions and refuse new ones."`
	Unban    userUnbanCmd    `cmd:"" help:"Allow a banned user to sign in again."`
	Kick     userKickCmd     `cmd:"" help:"End a user's sessions. They can sign in again."`
	Online   userOnlineCmd   `cmd:"" help:"Show which of the given users are online."`
	Export   userExportCmd   `cmd:"" help:"Write all that is stored about a user, with their files, to a ZIP archive."`
	Erase    userEraseCmd    `cmd:"" help:"Erase a user and their messages from all disks."`
}

// userFlags selects a user of the app.
type userFlags struct {
	requestFlags
	User string `arg:"" help:"The user's id."`
	JSON bool   `name:"json" help:"Print JSON."`
}

type userBanCmd struct {
	userFlags
	Reason string `help:"The reason, which the user sees."`
	For    string `help:"How long the ban lasts, such as 12h or 7d. Default: until it is lifted." placeholder:"DURATION"`
}

// Help returns the extended text for --help.
func (userBanCmd) Help() string {
	return "Needs the app's master key (QUORATE_MASTER_KEY or the profile).\n\nExample: quorate user ban eve --for 7d --reason spam"
}

// Run bans the user.
func (c *userBanCmd) Run(ctx context.Context, e *env) error {
	length, ok := parseDuration(c.For)
	if c.For != "" && !ok {
		return misused("--for must be a duration of at least a second, such as 12h or 7d")
	}
	u, err := c.ban(ctx, e, nodeRequest{method: http.MethodPut, body: map[string]any{"reason": c.Reason, "seconds": int64(length.Seconds())}})
	if err == nil && (c.For != "" && u.Until == 0 || c.Reason != "" && u.Reason == "") {
		return errors.New(`the node is of an earlier release, so the ban has no reason and no end: lift it with "quorate user unban"`)
	}
	return err
}

type userUnbanCmd struct{ userFlags }

// Run lifts the user's ban.
func (c *userUnbanCmd) Run(ctx context.Context, e *env) error {
	_, err := c.ban(ctx, e, nodeRequest{method: http.MethodDelete})
	return err
}

// ban sets q's path to the URL path of the user's ban, and sends q. It prints whether the user is now banned.
func (f *userFlags) ban(ctx context.Context, e *env, q nodeRequest) (u node.UserInfo, _ error) {
	if err := wire.ValidID(f.User); err != nil {
		return u, misused("the user's id %v", err)
	}
	q.path = "/v1/users/" + url.PathEscape(f.User) + "/ban"
	if err := f.adminRequest(ctx, e, q, &u); err != nil {
		return u, err
	}
	if f.JSON {
		return u, e.printJSON(u)
	}
	state := "may sign in"
	if u.Banned {
		state = "is banned"
	}
	if u.Until != 0 {
		state += " until " + formatLocalTime(time.UnixMilli(u.Until))
	}
	_, err := fmt.Fprintf(e.stdout, "%s %s\n", oneLine(string(u.ID)), state)
	return u, err
}

type userKickCmd struct {
	userFlags
	Reason string `help:"The reason, in at most 20 characters (the setting leanmessage.limit.kick-reason). LeanMessage SDKs get it with the close, and native clients in the user's log."`
}

// Help returns the extended text for --help.
func (userKickCmd) Help() string {
	return "Signs the user out on all devices. Tokens that were issued before the kick no longer sign them in, and a device gets no push notifications until it signs in again.\n\nExample: quorate user kick eve --reason 'Please sign in again'"
}

// Run ends the user's sessions.
func (c *userKickCmd) Run(ctx context.Context, e *env) error {
	if err := wire.ValidID(c.User); err != nil {
		return misused("the user's id %v", err)
	}
	q := nodeRequest{
		method: http.MethodPost, path: "/1.2/rtm/clients/" + url.PathEscape(c.User) + "/kick", body: map[string]string{"reason": c.Reason},
	}
	if err := c.adminRequest(ctx, e, q, new(struct{})); err != nil {
		return err
	}
	if c.JSON {
		return e.printJSON(map[string]string{"kicked": c.User})
	}
	e.say("the sessions of %s have ended", c.User)
	return nil
}

type userOnlineCmd struct {
	requestFlags
	Users []string `arg:"" help:"The users' ids."`
	JSON  bool     `name:"json" help:"Print JSON."`
}

// Help returns the extended text for --help.
func (userOnlineCmd) Help() string {
	return "Prints the users who are online, one per line.\n\nExample: quorate user online tom jerry mary"
}

// onlineBatchSize is the maximum number of users in one request.
const onlineBatchSize = 20

// Run prints the users who are online.
func (c *userOnlineCmd) Run(ctx context.Context, e *env) error {
	for batch := range slices.Chunk(c.Users, onlineBatchSize) {
		var online struct {
			Results []string `json:"results"`
		}
		q := nodeRequest{method: http.MethodPost, path: "/1.2/rtm/clients/check-online", body: map[string][]string{"client_ids": batch}}
		if err := c.adminRequest(ctx, e, q, &online); err != nil {
			return err
		}
		for _, user := range online.Results {
			var err error
			if c.JSON {
				err = e.printJSON(map[string]string{"user": user})
			} else {
				_, err = fmt.Fprintln(e.stdout, oneLine(user))
			}
			if err != nil {
				return err
			}
		}
	}
	return nil
}
