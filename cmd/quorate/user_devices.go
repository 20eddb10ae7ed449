package main

import (
	"context"
	"fmt"
	"strings"
)

type userDevicesCmd struct{ userFlags }

// Help returns the extended text for --help.
func (userDevicesCmd) Help() string {
	return "Clients that name no device are not listed.\n\nExample: quorate user devices ann"
}

type deviceJSON struct {
	Name, Platform, Agent string
	Connected, Foreground bool
	SignedIn              apiTime `json:"signed_in_millis"`
	LastLogin             apiTime `json:"last_login_millis"`
}

func (d *deviceJSON) state() string {
	switch {
	case d.Foreground:
		return "foreground"
	case d.Connected:
		return "background"
	default:
		return "offline"
	}
}

// Run lists the devices.
func (c *userDevicesCmd) Run(ctx context.Context, e *env) error {
	w := newTable(e, c.JSON, "DEVICE\tPLATFORM\tSTATE\tSIGNED IN\tLAST LOGIN\tAGENT\n")
	err := printAllPages(ctx, e, &c.userFlags, apiOperation{name: "list_devices"}, pagedList[deviceJSON]{map[string]any{"user": c.User}, "devices", func(d *deviceJSON) {
		fmt.Fprintf(w, "%s\t%s\t%s\t%s\t%s\t%s\n", oneLine(d.Name), oneLine(d.Platform), d.state(), d.SignedIn, d.LastLogin, oneLine(d.Agent))
	}})
	if err != nil {
		return err
	}
	return w.Flush()
}

type userSignOutCmd struct {
	userFlags
	Device string `arg:"" help:"The device's name."`
	Others bool   `help:"Keep this device, and sign out all others."`
}

// Help returns the extended text for --help.
func (userSignOutCmd) Help() string {
	return "The device's tokens no longer sign it in, and it gets no push notifications. " +
		"\"quorate user kick\" signs out all devices.\n\nExample: quorate user sign-out ann phone"
}

// Run signs the device out.
func (c *userSignOutCmd) Run(ctx context.Context, e *env) error {
	if err := checkUserID(c.User); err != nil {
		return err
	}
	var list struct{ Devices []deviceJSON }
	if err := c.call(ctx, e, apiOperation{name: "list_devices"}, map[string]any{"user": c.User}, &list); err != nil {
		return err
	}
	known, names := false, make([]string, len(list.Devices))
	for i, d := range list.Devices {
		known, names[i] = known || d.Name == c.Device, oneLine(d.Name)
	}
	if len(names) == 0 {
		return fmt.Errorf(`%s is not signed in on any named device: "quorate user kick" also signs out clients without a name`, c.User)
	}
	if !known { // with a typo in the name, the intended device would stay signed in, or with --others be signed out
		return fmt.Errorf("%s is not signed in on %q; their devices are [%s]", c.User, c.Device, strings.Join(names, ", "))
	}
	request := map[string]any{"user": c.User, "device": c.Device, "others": c.Others}
	if err := c.call(ctx, e, apiOperation{name: "sign_out"}, request, new(struct{})); err != nil {
		return err
	}
	switch {
	case c.JSON:
		return e.printJSON(request)
	case c.Others:
		e.say("%s is signed out everywhere except on %s", c.User, c.Device)
	default:
		e.say("%s is signed out on %s", c.User, c.Device)
	}
	return nil
}
