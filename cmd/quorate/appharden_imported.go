package main

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"net/url"
)

var errImportedOpen = errors.New("strangers can still join imported conversations, because nodes or edges of release 0.5.0 or earlier leave them open: " +
	"upgrade all nodes and edges, and run this command again")

// importedPage is the response of GET /v1/app/imported. It describes one page of the app's imported conversations.
type importedPage struct {
	Following int             `json:"following"` // number of conversations for which the app setting conversation.join decides who can join
	Open      []string        `json:"open"`      // ids of conversations whose own policy lets anyone join
	Added     []importedLine  `json:"added"`     // members who were not in the imported data
	Next      json.RawMessage `json:"next"`      // the cursor for the next page; empty after the last one

	Outdated    int `json:"outdated"`    // number of nodes whose release ignores conversation.join for imported conversations
	Unreachable int `json:"unreachable"` // number of nodes that did not report their release
}

// importedLine is one line of the output of --list-imported. It names either a conversation that anyone can join, or a
// member who was added after the import.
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

// reportImported prints how the app setting conversation.join=invited affects imported conversations. The parameter
// wasClosed is true if the app had that setting before this command ran.
func (c *appHardenCmd) reportImported(ctx context.Context, e *env, wasClosed bool) error {
	var following, open, added, outdated, unreachable int
	for after, first := "", true; first || after != ""; first = false {
		var page importedPage
		if err := c.adminRequest(ctx, e, nodeRequest{method: http.MethodGet, path: "/v1/app/imported?members=true&after=" + url.QueryEscape(after)}, &page); err != nil {
			return importedError(err)
		}
		if err := c.listImported(e, &page); err != nil {
			return err
		}
		following, open, added, after = following+page.Following, open+len(page.Open), added+len(page.Added), string(page.Next)
		outdated, unreachable = outdated+page.Outdated, unreachable+page.Unreachable
	}
	switch {
	case following == 0, outdated > 0:
	case unreachable > 0:
		e.say("warning: %d of the nodes and edges did not report a version: the imported conversations (%d) are closed only if all run 0.6.0 or later", unreachable, following)
	case wasClosed:
		e.say("imported conversations that are closed to strangers: %d", following)
	case c.DryRun:
		e.say("imported conversations that would be closed to strangers: %d", following)
	default:
		e.say("imported conversations that are now closed to strangers: %d", following)
	}
	c.reportRemaining(e, open, added)
	if outdated > 0 {
		return errImportedOpen
	}
	return nil
}

// importedError explains why the request for a page failed. Two HTTP statuses mean that the cluster has nodes of an old
// release. 404 means that the responding node lacks the route. 409 means that another node refused the responding
// node's query.
func importedError(err error) error {
	if refused, ok := errors.AsType[*refusedError](err); ok && (refused.status == http.StatusNotFound || refused.status == http.StatusConflict) {
		return errImportedOpen
	}
	return fmt.Errorf("imported conversations were not checked: %w", err)
}

func (c *appHardenCmd) reportRemaining(e *env, open, added int) {
	advice := "; --list-imported names them"
	if c.ListImported {
		advice = ""
	}
	if open > 0 {
		e.say("imported conversations that stay open by their own policy: %d%s; set_policy closes one", open, advice)
	}
	if added > 0 {
		e.say("members of imported conversations who joined or were added here, and stay: %d%s", added, advice)
	}
}

func (c *appHardenCmd) listImported(e *env, page *importedPage) error {
	if !c.ListImported {
		return nil
	}
	var lines []importedLine
	for _, id := range page.Open {
		lines = append(lines, importedLine{Conversation: id, Open: true})
	}
	w := newTable(e, false, "")
	for _, line := range append(lines, page.Added...) {
		if !c.JSON {
			fmt.Fprintf(w, "%s\t%s\n", line.Conversation, line.describe())
		} else if err := e.printJSON(line); err != nil {
			return err
		}
	}
	return w.Flush()
}
