package main

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strings"
	"text/tabwriter"
)

// personJSON is the server API's description of a user. It has only the fields that the commands in this file print.
type personJSON struct {
	User    string
	Profile struct {
		Name, Avatar, Befriend, Presence string
		Properties                       map[string]json.RawMessage
	}
	Presence struct {
		Online, Status string
		Seen           apiTime `json:"seen_millis"`
	}
	Contact struct {
		Remark         string
		Blocked        bool
		Sent, Received *struct{}
	}
}

// enumLabel converts an enum value to readable text, such as "signed out" for ONLINE_SIGNED_OUT.
func enumLabel(value string) string {
	_, rest, _ := strings.Cut(value, "_")
	return strings.ReplaceAll(strings.ToLower(rest), "_", " ")
}

// printAllPages fetches all pages of a list from the server API. With --json, it prints each item as the API returned
// it. Otherwise it calls list.show for each item.
func printAllPages[T any](ctx context.Context, e *env, f *userFlags, op apiOperation, list pagedList[T]) error {
	if err := checkUserID(f.User); err != nil {
		return err
	}
	for {
		var page map[string]json.RawMessage
		var items []json.RawMessage
		if err := f.call(ctx, e, op, list.request, &page); err != nil {
			return err
		}
		_ = json.Unmarshal(page[list.field], &items) // the response omits an empty list
		for _, item := range items {
			var one T
			err := json.Unmarshal(item, &one)
			if f.JSON {
				err = e.printJSON(item)
			} else if err == nil {
				list.show(&one)
			}
			if err != nil {
				return err
			}
		}
		if list.request["after"] = page["next"]; page["next"] == nil {
			return nil
		}
	}
}

// pagedList describes a list for printAllPages.
type pagedList[T any] struct {
	request map[string]any
	field   string // the response field that holds the items
	show    func(*T)
}

// newTable returns a writer that aligns columns. It writes the header first, unless the output is JSON.
func newTable(e *env, asJSON bool, header string) *tabwriter.Writer {
	w := tabwriter.NewWriter(e.stdout, 0, 0, 2, ' ', 0)
	if !asJSON {
		fmt.Fprint(w, header)
	}
	return w
}

type userShowCmd struct{ userFlags }

// Help returns the extended text for --help.
func (userShowCmd) Help() string { return "Example: quorate user show ann" }

// Run shows the user.
func (c *userShowCmd) Run(ctx context.Context, e *env) error {
	w := newTable(e, c.JSON, "")
	err := printAllPages(ctx, e, &c.userFlags, apiOperation{name: "get_people"}, pagedList[personJSON]{map[string]any{"users": []string{c.User}}, "people", func(p *personJSON) {
		fmt.Fprintf(w, "%s\nname\t%s\navatar\t%s\nonline\t%s\nseen\t%s\nstatus\t%s\nshown to\t%s\nfriends by\t%s\n",
			oneLine(p.User), oneLine(p.Profile.Name), oneLine(p.Profile.Avatar), cmp.Or(enumLabel(p.Presence.Online), "not known: see the app's setting presence"),
			p.Presence.Seen, oneLine(p.Presence.Status), enumLabel(p.Profile.Presence), enumLabel(p.Profile.Befriend))
		for _, name := range slices.Sorted(maps.Keys(p.Profile.Properties)) {
			fmt.Fprintf(w, "%s\t%s\n", oneLine(name), oneLine(string(p.Profile.Properties[name])))
		}
	}})
	return cmp.Or(err, w.Flush())
}

type userChatsCmd struct{ userFlags }

// Help returns the extended text for --help.
func (userChatsCmd) Help() string { return "Example: quorate user chats ann" }

type chatJSON struct {
	Conversation, Title, Unread, Notify string
	Pinned                              bool
	Active                              apiTime `json:"active_millis"`
}

// Run lists the chats.
func (c *userChatsCmd) Run(ctx context.Context, e *env) error {
	w := newTable(e, c.JSON, "ID\tTITLE\tUNREAD\tACTIVE\tNOTIFY\tPINNED\n")
	err := printAllPages(ctx, e, &c.userFlags, apiOperation{"list_chats", c.User}, pagedList[chatJSON]{map[string]any{"limit": 100}, "chats", func(c *chatJSON) {
		fmt.Fprintf(w, "%s\t%s\t%s\t%s\t%s\t%t\n", oneLine(c.Conversation), oneLine(c.Title), cmp.Or(c.Unread, "0"), c.Active, enumLabel(c.Notify), c.Pinned)
	}})
	if err != nil {
		return err
	}
	return w.Flush()
}

type userContactsCmd struct{ userFlags }

// Help returns the extended text for --help.
func (userContactsCmd) Help() string { return "Example: quorate user contacts ann" }

// Run lists the contacts.
func (c *userContactsCmd) Run(ctx context.Context, e *env) error {
	w := newTable(e, c.JSON, "USER\tNAME\tRELATIONSHIP\tREMARK\n")
	for _, relation := range []string{"RELATION_FRIENDS", "RELATION_REQUESTS", "RELATION_BLOCKED"} {
		err := printAllPages(ctx, e, &c.userFlags, apiOperation{"list_contacts", c.User}, pagedList[personJSON]{map[string]any{"relation": relation}, "people", func(p *personJSON) {
			is := "was asked"
			switch {
			case relation == "RELATION_FRIENDS":
				is = "friend"
			case p.Contact.Blocked:
				is = "blocked"
			case p.Contact.Received != nil:
				is = "has asked"
			}
			fmt.Fprintf(w, "%s\t%s\t%s\t%s\n", oneLine(p.User), oneLine(p.Profile.Name), is, oneLine(p.Contact.Remark))
		}})
		if err != nil {
			return err
		}
	}
	return w.Flush()
}
