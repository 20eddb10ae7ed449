package mailer

import (
	"context"
	"net"
	"strings"
	"testing"
	"time"

	"github.com/quorate/quorate/internal/mailer/mailertest"
)

// microsoft starts a server like Exchange Online, which looks public, and its token endpoint.
func microsoft(t *testing.T, offers mailertest.Options) (*mailertest.Server, *Sender, *Settings) {
	t.Helper()
	server, s := mailertest.Start(t, offers), settings("smtp://example.com")
	s.Password, s.OAuth = "left-over", OAuth{URL: server.StartTokenEndpoint(t), Client: mailertest.Client, Secret: mailertest.ClientSecret}
	return server, NewSender(func(ctx context.Context, network, address string) (net.Conn, error) {
		if address == "example.com:587" {
			return dialTo(server, "10.0.0.1")(ctx, network, address)
		}
		return new(net.Dialer).DialContext(ctx, network, address)
	}, server.Roots), s
}

func TestOAuthTokenIsReusedAndRenewed(t *testing.T) {
	server, sender, s := microsoft(t, mailertest.Options{StartTLS: true, Mechanisms: []string{"LOGIN", "XOAUTH2"}})
	send := func(when string, tokens int) {
		t.Helper()
		if err := sender.Send(t.Context(), s, message("ann@example.org")); err != nil || server.Tokens() != tokens {
			t.Fatalf("%s: %v, with %d tokens, want %d", when, err, server.Tokens(), tokens)
		}
	}
	send("first", 1)
	send("second", 1)
	sender.tokens.Now = func() time.Time { return time.Now().Add(3599*time.Second - renewBefore) }
	send("expired", 2)
	server.RevokeTokens()
	if err := sender.Send(t.Context(), s, message("ann@example.org")); err == nil || !strings.Contains(err.Error(), "535") {
		t.Errorf("with a revoked token: %v", err)
	}
	send("revoked", 3)
	if mails := server.Mails(); len(mails) != 4 || !mails[0].TLS {
		t.Errorf("received %+v", mails)
	}
}

func TestOAuthErrors(t *testing.T) {
	usual := mailertest.Options{StartTLS: true, Mechanisms: []string{"XOAUTH2"}}
	for want, c := range map[string]struct {
		offers mailertest.Options
		change func(*Settings)
	}{
		"status 401: AADSTS7000215":   {usual, func(s *Settings) { s.OAuth.Secret = "wrong-secret" }},
		"status 400: AADSTS70011":     {usual, func(s *Settings) { s.OAuth.Scope = "https://graph.microsoft.com/.default" }},
		"status 404: the answer has":  {usual, func(s *Settings) { s.OAuth.URL += "/x" }},
		"set users.mail.oauth.client": {usual, func(s *Settings) { s.OAuth.Client = "" }},
		"set users.mail.oauth.url":    {usual, func(s *Settings) { s.OAuth.URL = "" }},
		"535":                         {usual, func(s *Settings) { s.User, s.Password = "other@example.com", "" }},
		"does not offer AUTH XOAUTH2": {mailertest.Options{StartTLS: true, Mechanisms: []string{"PLAIN"}}, func(*Settings) {}},
		"nothing is sent without TLS": {mailertest.Options{Mechanisms: []string{"XOAUTH2"}}, func(s *Settings) { s.Password = "" }},
		"needs users.mail.oauth.url":  {usual, func(s *Settings) { s.OAuth = OAuth{} }},
	} {
		server, sender, s := microsoft(t, c.offers)
		c.change(s)
		err := sender.Send(t.Context(), s, message("ann@example.org"))
		if err == nil || !strings.Contains(err.Error(), want) || strings.Contains(err.Error(), "wrong-secret") || len(server.Mails()) > 0 {
			t.Errorf("%v, want %q, no secret and no mail", err, want)
		}
	}
	if CheckTokenURL("http://login.example.com/token") == nil {
		t.Error("a client secret may be sent without TLS")
	}
}
