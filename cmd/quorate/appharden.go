package main

import (
	"context"
	"fmt"
	"net/http"

	"github.com/quorate/quorate/internal/appsettings"
	"github.com/quorate/quorate/node"
)

type appHardenCmd struct {
	requestFlags
	DryRun bool `help:"Print the changes, and do not make them."`
	JSON   bool `name:"json" help:"Print JSON, one line per change."`

	ListImported bool `help:"Also list the imported conversations that stay open, and the members of imported conversations who joined or were added here."`
}

// Help returns the extended text for --help.
func (appHardenCmd) Help() string {
	return `Makes new and imported conversations private, lets only the back end choose conversation ids, stops blocked users from adding the blocker to them, and turns on rate limits for each user. It keeps every value that is already as strict, so a second run changes nothing. Conversations that were created here or have their own policy stay as they are, and no member is removed. It leaves files.id-urls on, because old messages may have such URLs.

To undo a change, run "quorate app set" with the old value. "quorate doctor" lists what is still open.`
}

// Run changes the app's settings to safer values, and prints each change. It then reports how the change affects
// conversations that were imported from another service.
func (c *appHardenCmd) Run(ctx context.Context, e *env) error {
	var app node.AppInfo
	if err := c.adminRequest(ctx, e, nodeRequest{method: http.MethodGet, path: "/v1/app"}, &app); err != nil {
		return err
	}
	wasClosed := appsettings.ByInvitation(app.Settings)
	if err := c.changeSettings(ctx, e, &app); err != nil {
		return err
	}
	err := c.reportImported(ctx, e, wasClosed)
	if err != nil && !c.ListImported && ctx.Err() == nil { // the settings are applied even if an older cluster cannot report on imports
		e.say("warning: %v", err)
		return nil
	}
	return err
}

func (c *appHardenCmd) changeSettings(ctx context.Context, e *env, app *node.AppInfo) error {
	changes, settings := appsettings.Harden(app.Settings), map[string]string{}
	if len(changes) == 0 {
		e.say("app %s is hardened already: nothing to change", app.ID)
		return nil
	}
	for _, change := range changes {
		settings[change.Setting] = change.To
	}
	if c.DryRun {
		e.say("dry run: nothing is changed")
	} else if err := c.adminRequest(ctx, e, nodeRequest{method: http.MethodPatch, path: "/v1/app", body: node.AppChange{Settings: settings}}, app); err != nil {
		return err
	}
	w := newTable(e, false, "")
	for _, change := range changes {
		if !c.JSON {
			fmt.Fprintf(w, "%s\t%s → %s\t%s\n", change.Setting, change.From, change.To, change.Effect)
		} else if err := e.printJSON(change); err != nil {
			return err
		}
	}
	return w.Flush()
}
