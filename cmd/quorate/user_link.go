package main

import (
	"cmp"
	"crypto/rand"
	"fmt"
	"net/url"
	"strings"
	"time"

	"github.com/quorate/quorate/client"
	"github.com/quorate/quorate/internal/operatorkey"
	"github.com/quorate/quorate/wire"
)

type userLinkCmd struct {
	connection
	User string        `arg:"" help:"The user's id. It need not exist yet."`
	TTL  time.Duration `name:"ttl" default:"12h" help:"How long the link works, at most 24h."`
	JSON bool          `name:"json" help:"Print JSON."`
}

// Help returns the extended text for --help.
func (userLinkCmd) Help() string {
	return `Anyone with the link can act as that user, so treat it like a password. Signing out on the page ends the link. The page is served by the nodes of "quorate up", and by others with chat_page = true.

Example: quorate user link tom`
}

// Run prints a link that opens the chat page as the user. The access token is in the URL's fragment, which browsers do
// not send to the server.
func (c *userLinkCmd) Run(e *env) error {
	if err := checkUserID(c.User); err != nil {
		return err
	}
	if c.TTL < time.Second || c.TTL > 24*time.Hour {
		return misused("--ttl must be between 1s and 24h")
	}
	p, err := c.profile()
	if err != nil {
		return err
	}
	base, ok := httpURL(cmp.Or(p.PublicURL, p.Servers[0]))
	if !ok {
		return misused("a link needs an HTTP address: add --server https://HOST")
	}
	key := p.Key
	if c.Key == "" {
		if operatorkey.Is(p.MasterKey) { // the operator chose an operator key; silently using the saved app key instead could grant more rights
			return misused("an operator key cannot sign a link: set QUORATE_KEY to a key of the app")
		}
		key = cmp.Or(p.MasterKey, key) // prefer the master key, because the app key cannot sign access tokens if it has been declared public
	}
	if key == "" || p.App == "" {
		return misused("a link is signed with a key of the app: set QUORATE_APP, and QUORATE_KEY or QUORATE_MASTER_KEY")
	}
	// The token names a single device. All browsers that open the link count as that device, so signing out in any of
	// them revokes the token.
	device := client.TokenDevice{Name: "link-" + strings.ToLower(rand.Text()[:10]), Platform: "web"}
	token, err := client.SignDeviceToken(wire.AppID(p.App), wire.UserID(c.User), device, key, time.Now(), c.TTL)
	if err != nil {
		return err
	}
	link := base + "/chat/#" + url.Values{"app": {p.App}, "user": {c.User}, "token": {token}}.Encode()
	if c.JSON {
		return e.printJSON(map[string]string{"user": c.User, "url": link})
	}
	_, err = fmt.Fprintln(e.stdout, link)
	return err
}
