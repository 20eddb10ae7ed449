package main

import (
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"net/url"
	"strconv"
)

type appOpenGroupsCmd struct {
	requestFlags
	Members bool `help:"Also list the members of imported conversations who joined or were added here."`
	JSON    bool `name:"json" help:"Print JSON, one line each."`
}

// Help returns the extended text for --help.
func (appOpenGroupsCmd) Help() string {
	return `Lists the groups whose own policy lets anyone join, and the native groups that have no join rule and are therefore by invitation. The request set_policy closes or opens one. LeanCloud's conversations are open unless the app has conversation.join=invited, and are not listed. The command changes nothing.`
}

// groupsPage is the response of GET /v1/app/imported. It describes one page of the app's groups.
type groupsPage struct {
	Open    []string        `json:"open"`    // groups whose own policy lets anyone join
	Unruled []string        `json:"unruled"` // native groups without a join rule
	Added   []groupLine     `json:"added"`   // members who were not in the imported data
	Next    json.RawMessage `json:"next"`    // the cursor for the next page; empty after the last one
}

// groupLine is one line of the output. It names a group, or a member who was added after the group's import.
type groupLine struct {
	Conversation string `json:"conversation"`
	Open         bool   `json:"open,omitempty"`
	User         string `json:"user,omitempty"`
	By           string `json:"by,omitempty"`
}

func (l groupLine) describe() string {
	switch {
	case l.Open:
		return "its own policy lets anyone join"
	case l.User == "":
		return "it has no join rule, so it is by invitation unless conversation.join is anyone"
	case l.By == l.User:
		return l.User + " joined"
	case l.By == "":
		return l.User + " was not imported"
	default:
		return l.User + " was added by " + l.By
	}
}

// Run lists the groups.
func (c *appOpenGroupsCmd) Run(ctx context.Context, e *env) error {
	for after, first := "", true; first || after != ""; first = false {
		var page groupsPage
		query := url.Values{"members": {strconv.FormatBool(c.Members)}, "after": {after}}
		if err := c.adminRequest(ctx, e, nodeRequest{method: http.MethodGet, path: "/v1/app/imported?" + query.Encode()}, &page); err != nil {
			return fmt.Errorf("list the groups: %w", err)
		}
		if err := c.print(e, &page); err != nil {
			return err
		}
		after = string(page.Next)
	}
	return nil
}

func (c *appOpenGroupsCmd) print(e *env, page *groupsPage) error {
	var lines []groupLine
	for _, id := range page.Open {
		lines = append(lines, groupLine{Conversation: id, Open: true})
	}
	for _, id := range page.Unruled {
		lines = append(lines, groupLine{Conversation: id})
	}
	w := newTable(e, false, "")
	for _, line := range append(lines, page.Added...) {
		if !c.JSON {
			fmt.Fprintf(w, "%s\t%s\n", oneLine(line.Conversation), oneLine(line.describe()))
		} else if err := e.printJSON(line); err != nil {
			return err
		}
	}
	return w.Flush()
}
