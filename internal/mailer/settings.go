// Package mailer sends the verification and password reset mails of an app through SMTP.
//
// A password, client secret or access token leaves the machine only over TLS with a verified certificate. No error
// contains such a secret. A mail goes to exactly one address, and text from users can add neither headers nor markup.
package mailer

import (
	"cmp"
	"errors"
	"fmt"
	"net"
	"net/mail"
	"net/url"
	"strconv"
	"strings"
)

// Settings are an app's settings users.mail.*.
type Settings struct {
	Server   string // see [CheckServer]; empty: the app does not use SMTP
	User     string // empty: the address of From
	Password string // empty: no authentication
	From     string // an address, with or without a name
	URL      string // the public URL of the nodes; links begin with it
	OAuth    OAuth  // takes the place of Password

	Verify, Reset Template
}

// ErrIncomplete is returned if a setting that every mail needs is missing.
var ErrIncomplete = errors.New("the app's mail settings are incomplete")

// Complete returns an error that names the missing settings, or nil if no setting is missing.
func (s *Settings) Complete() error {
	var missing []string
	for _, setting := range [][2]string{{"server", s.Server}, {"from", s.From}, {"url", s.URL}} {
		if setting[1] == "" {
			missing = append(missing, "users.mail."+setting[0])
		}
	}
	if o := s.OAuth; o.URL+o.Client+o.Secret != "" {
		for _, setting := range [][2]string{{"url", o.URL}, {"client", o.Client}, {"secret", o.Secret}} {
			if setting[1] == "" {
				missing = append(missing, "users.mail.oauth."+setting[0])
			}
		}
	} else if s.User != "" && s.Password == "" {
		missing = append(missing, "users.mail.secret")
	}
	if len(missing) > 0 {
		return fmt.Errorf("%w: set %s", ErrIncomplete, strings.Join(missing, " and "))
	}
	return nil
}

// AppName returns the app's name for mails and pages: the display name of the sender, or else fallback.
func (s *Settings) AppName(fallback string) string {
	from, err := mail.ParseAddress(s.From)
	if err != nil {
		return fallback
	}
	return cmp.Or(from.Name, fallback, from.Address)
}

// endpoint is a parsed [Settings.Server].
type endpoint struct {
	host, port  string
	implicitTLS bool
}

func (e endpoint) String() string { return net.JoinHostPort(e.host, e.port) }

// CheckServer accepts smtps://host[:465] for implicit TLS and smtp://host[:587] for STARTTLS.
func CheckServer(text string) error {
	_, err := parseServer(text)
	return err
}

// parseServer does not repeat the text in its errors, since the text might contain a password.
func parseServer(text string) (endpoint, error) {
	errForm := errors.New("must be smtps://HOST:465 for TLS or smtp://HOST:587 for STARTTLS, without a user or a password")
	u, err := url.Parse(strings.TrimSuffix(text, "/"))
	if err != nil || u.Hostname() == "" || u.User != nil || u.Path+u.RawQuery+u.Fragment != "" {
		return endpoint{}, errForm
	}
	usual := map[string]string{"smtps": "465", "smtp": "587"}[u.Scheme]
	e := endpoint{host: u.Hostname(), port: cmp.Or(u.Port(), usual), implicitTLS: u.Scheme == "smtps"}
	if port, err := strconv.ParseUint(e.port, 10, 16); usual == "" || err != nil || port == 0 {
		return endpoint{}, errForm
	}
	if e.port == "465" && !e.implicitTLS {
		return endpoint{}, errors.New("port 465 expects TLS from the start: write smtps:// in place of smtp://")
	}
	return e, nil
}

// CheckSender accepts "ann@example.com" and "Name <ann@example.com>".
func CheckSender(text string) error {
	if _, err := mail.ParseAddress(text); err != nil {
		return fmt.Errorf("is %q, want an address such as \"Tea <no-reply@example.com>\"", text)
	}
	return nil
}

// ErrRecipient is returned for a recipient that is not one bare address.
var ErrRecipient = errors.New("the recipient is no e-mail address such as ann@example.com")

// CheckRecipient accepts only a bare address, without a display name. Otherwise a user could register "boss@example.com
// <eve@example.org>", which looks like the boss's address, and the verification mail would go to Eve.
func CheckRecipient(text string) error {
	if to, err := mail.ParseAddress(text); err != nil || to.Name != "" || to.Address != text {
		return ErrRecipient
	}
	return nil
}
