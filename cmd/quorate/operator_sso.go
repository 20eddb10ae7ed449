package main

import (
	"cmp"
	"context"
	"fmt"
	"net/http"
	"regexp"
	"strings"
	"time"

	"github.com/quorate/quorate/internal/sso"
)

type operatorSSOCmd struct {
	Set    operatorSSOSetCmd    `cmd:"" help:"Let people sign in to the console through an OpenID Connect provider."`
	Show   operatorSSOShowCmd   `cmd:"" help:"Show the settings of single sign-on, without the client secret."`
	Remove operatorSSORemoveCmd `cmd:"" help:"Turn single sign-on off and end its sessions."`
}

type operatorSSOSetCmd struct {
	requestFlags

	Issuer           string   `required:"" help:"The provider's issuer, exactly as in its tokens." placeholder:"URL"`
	ClientID         string   `required:"" help:"The id that the provider has given the console." placeholder:"ID"`
	ClientSecretFile string   `xor:"secret" help:"A file with the client secret, or - for stdin. Default: the stored secret of the same client." placeholder:"FILE"`
	PublicClient     bool     `xor:"secret" help:"The client has no secret."`
	ConsoleURL       string   `required:"" name:"console-url" help:"Where people open the console. Register it with the provider as the redirect URI." placeholder:"URL"`
	Role             []string `required:"" sep:"none" help:"Give a group a role: full, read-only or moderator:APP_ID. Repeat it for each group. The first that matches applies." placeholder:"GROUP=ROLE"`
	GroupsClaim      string   `help:"The claim that lists a person's groups. Default: groups." placeholder:"CLAIM"`
	NameClaim        string   `help:"The claim that names a person in the audit log. Default: email, or else preferred_username, name or sub." placeholder:"CLAIM"`
	Scope            []string `help:"The scopes to request besides openid. Default: profile, email and groups, if the provider offers them." placeholder:"SCOPE"`
	Session          string   `help:"How long a session lasts, up to 24h. Default: 8h." placeholder:"DURATION"`
	JSON             bool     `name:"json" help:"Print JSON."`
}

// Help returns the extended text for --help.
func (operatorSSOSetCmd) Help() string {
	return `The command replaces all settings, after a node has checked them with the provider. A change ends all sessions of single sign-on. Operator keys keep working.

Example: quorate operator sso set --issuer https://login.example.com --client-id quorate --client-secret-file secret.txt --console-url https://chat.example.com/console/ --role sre=full --role support=read-only`
}

// listedRole matches what a list of rules, such as "sre=full,support=read-only", would leave in a group's name. A comma
// alone is no sign of a list, because a group from LDAP has commas.
var listedRole = regexp.MustCompile(`=(full|read-only|moderator:[^,;]+)[,;][^=]+$`)

// Run stores the settings.
func (c *operatorSSOSetCmd) Run(ctx context.Context, e *env) error {
	ttl, ok := parseDuration(c.Session)
	if c.Session != "" && !ok {
		return misused("--session must be a duration such as 30m or 8h")
	}
	change := sso.Change{PublicClient: c.PublicClient, Config: sso.Config{
		Issuer: c.Issuer, ClientID: c.ClientID, URL: c.ConsoleURL, Scopes: c.Scope, GroupsClaim: c.GroupsClaim, NameClaim: c.NameClaim, Seconds: int64(ttl / time.Second),
	}}
	for _, text := range c.Role {
		at := strings.LastIndex(text, "=") // a group from LDAP has the character too
		if at < 0 {
			return misused("--role must be GROUP=ROLE, such as support=read-only")
		}
		if listedRole.MatchString(text[:at]) {
			return misused("--role %q has several roles: repeat the flag for each group", text)
		}
		change.Roles = append(change.Roles, sso.Rule{Group: text[:at], Role: sso.Role(text[at+1:])})
	}
	if err := change.Normalize(); err != nil {
		return misused("%v", err)
	}
	if c.ClientSecretFile != "" {
		text, err := e.readCredentials(c.ClientSecretFile)
		if err != nil {
			return err
		}
		if change.ClientSecret = strings.TrimSpace(string(text)); change.ClientSecret == "" {
			return misused("%s has no client secret", c.ClientSecretFile)
		}
	}
	return c.requestSSO(ctx, e, nodeRequest{method: http.MethodPut, path: sso.Path, body: change}, c.JSON)
}

type operatorSSOShowCmd struct {
	requestFlags

	JSON bool `name:"json" help:"Print JSON."`
}

// Help returns the extended text for --help.
func (operatorSSOShowCmd) Help() string {
	return `"quorate operator key list" lists the sessions, under names that begin with "sso:".`
}

// Run prints the settings.
func (c *operatorSSOShowCmd) Run(ctx context.Context, e *env) error {
	return c.requestSSO(ctx, e, nodeRequest{method: http.MethodGet, path: sso.Path}, c.JSON)
}

type operatorSSORemoveCmd struct {
	requestFlags

	Yes  bool `help:"Confirm the change."`
	JSON bool `name:"json" help:"Print JSON."`
}

// Help returns the extended text for --help.
func (operatorSSORemoveCmd) Help() string {
	return `It works while the provider is down. Operator keys keep working.

Example: quorate operator sso remove --yes`
}

// Run removes the settings.
func (c *operatorSSORemoveCmd) Run(ctx context.Context, e *env) error {
	if !c.Yes {
		return misused("this turns single sign-on off and ends its sessions: add --yes to confirm")
	}
	return c.requestSSO(ctx, e, nodeRequest{method: http.MethodDelete, path: sso.Path}, c.JSON)
}

// requestSSO prints the settings in the response to a request.
func (a *requestFlags) requestSSO(ctx context.Context, e *env, q nodeRequest, asJSON bool) error {
	var s sso.Status
	if err := a.adminRequest(ctx, e, q, &s); err != nil {
		return err
	}
	if asJSON {
		return e.printJSON(s)
	}
	if s.Config == nil {
		_, err := fmt.Fprintln(e.stdout, "Single sign-on is off.")
		return err
	}
	client := s.ClientID + ", with a secret"
	if s.PublicClient {
		client = s.ClientID + ", public"
	}
	rows := [][]any{
		{"issuer", s.Issuer},
		{"client", client},
		{"redirect URI", s.URL},
		{"scopes", cmp.Or(strings.Join(s.Scopes, " "), "default")},
		{"groups claim", s.GroupsClaim},
		{"name claim", cmp.Or(s.NameClaim, "default")},
		{"session", time.Duration(s.Seconds) * time.Second},
		{"open sessions", s.Sessions},
	}
	for _, rule := range s.Roles {
		rows = append(rows, []any{"role", rule.Group + "=" + string(rule.Role)})
	}
	return printList(e, false, rows, "SETTING\tVALUE", func(row []any) []any { return row })
}
