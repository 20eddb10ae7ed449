package main

import (
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"net/url"
)

// importedPage is the response of GET /v1/app/imported.
type importedPage struct {
	Following int             `json:"following"`
	Open      []string        `json:"open"`
	Added     []importedLine  `json:"added"`
	Next      json.RawMessage `json:"next"`
}

// importedLine is a line of --list-imported: an open conversation, or a member who was not imported.
type importedLine struct {
	Conversation string `json:"conversation"`
	Open         bool   `json:"open,omitempty"`
	User         string `json:"user,omitempty"`
	By           string `json:"by,omitempty"`
}

func (l importedLine) describe() string {
	switch {
	case l.Open:
		return "its own policy lets anyone join"
	case l.By == l.User:
		return l.User + " joined"
	case l.By == "":
		return l.User + " was not imported"
	default:
		return l.User + " was added by " + l.By
	}
}

// reportImported says what conversation.join=invited does to imported conversations.
func (c *appHardenCmd) reportImported(ctx context.Context, e *env, wasClosed bool) error {
	var following, open, added int
	for after, first := "", true; first || after != ""; first = false {
		var page importedPage
		if err := c.operate(ctx, e, question{method: http.MethodGet, path: "/v1/app/imported?members=true&after=" + url.QueryEscape(after)}, &page); err != nil {
			return err
		}
		if err := c.listImported(e, &page); err != nil {
			return err
		}
		following, open, added, after = following+page.Following, open+len(page.Open), added+len(page.Added), string(page.Next)
	}
	switch {
	case following == 0:
	case wasClosed:
		e.say("imported conversations that are closed to strangers: %d", following)
	case c.DryRun:
		e.say("imported conversations that would be closed to strangers: %d", following)
	default:
		e.say("imported conversations that are now closed to strangers: %d", following)
	}
	if open > 0 {
		e.say("imported conversations that stay open by their own policy: %d; --list-imported names them, and set_policy closes one", open)
	}
	if added > 0 {
		e.say("members of imported conversations who joined or were added here, and stay: %d; --list-imported names them", added)
	}
	return nil
}

func (c *appHardenCmd) listImported(e *env, page *importedPage) error {
	if !c.ListImported {
		return nil
	}
	var lines []importedLine
	for _, id := range page.Open {
		lines = append(lines, importedLine{Conversation: id, Open: true})
	}
	w := table(e, false, "")
	for _, line := range append(lines, page.Added...) {
		if !c.JSON {
			fmt.Fprintf(w, "%s\t%s\n", line.Conversation, line.describe())
		} else if err := e.printJSON(line); err != nil {
			return err
		}
	}
	return w.Flush()
}
