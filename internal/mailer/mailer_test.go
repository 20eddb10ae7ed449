package mailer

import (
	"bytes"
	"context"
	"crypto/x509"
	"errors"
	"io"
	"net"
	"net/mail"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/quorate/quorate/internal/mailer/mailertest"
)

func settings(server string) *Settings {
	return &Settings{Server: server, Password: mailertest.Password, From: "茶馆 <" + mailertest.User + ">", URL: "https://api.example.com"}
}

func message(to string) *Message {
	return DefaultVerify(true).Render(&Values{AppName: "茶馆", Email: to, Link: "https://api.example.com/x?a=1&b=2"})
}

// distant is a connection on loopback that reports another peer.
type distant struct {
	net.Conn

	peer string
}

func (d distant) RemoteAddr() net.Addr { return &net.TCPAddr{IP: net.ParseIP(d.peer), Port: 25} }

// dialTo connects to the test's server, whichever address is asked for.
func dialTo(server *mailertest.Server, peer string) Dial {
	return func(ctx context.Context, network, _ string) (net.Conn, error) {
		conn, err := new(net.Dialer).DialContext(ctx, network, server.Address)
		return distant{conn, peer}, err
	}
}

func TestTransport(t *testing.T) {
	const public, private, local = "203.0.113.1", "10.0.0.1", "127.0.0.1"
	type offers = mailertest.Options
	plain, login := []string{"PLAIN"}, []string{"LOGIN"}
	for _, c := range []struct {
		name, server, peer string
		offers             offers
		untrusted          bool
		failure            string
	}{
		{"TLS", "smtps://example.com", public, offers{ImplicitTLS: true, Mechanisms: plain}, false, ""},
		{"TLS with RSA key exchange", "smtps://example.com", public, offers{ImplicitTLS: true, OnlyRSA: true, Mechanisms: login}, false, ""},
		{"STARTTLS", "smtp://example.com", public, offers{StartTLS: true, Mechanisms: login}, false, ""},
		{"loopback", "smtp://example.com", local, offers{Mechanisms: plain}, false, ""},
		{"loopback, self-signed", "smtp://example.com", local, offers{StartTLS: true, Mechanisms: plain}, true, ""},
		{"private relay", "smtp://example.com", private, offers{}, false, ""},
		{"public relay", "smtp://example.com", public, offers{}, false, "nothing is sent without TLS"},
		{"no STARTTLS", "smtp://example.com", public, offers{Mechanisms: plain}, false, "nothing is sent without TLS"},
		{"no STARTTLS, private", "smtp://example.com", private, offers{Mechanisms: plain}, false, "nothing is sent without TLS"},
		{"unknown CA", "smtps://example.com", public, offers{ImplicitTLS: true, Mechanisms: plain}, true, "unknown authority"},
		{"another name", "smtp://other.example", public, offers{StartTLS: true, Mechanisms: plain}, false, "not other.example"},
		{"wrong scheme", "smtps://example.com:587", public, offers{StartTLS: true, Mechanisms: plain}, false, "needs smtp://"},
		{"other mechanisms", "smtp://example.com", public, offers{StartTLS: true, Mechanisms: []string{"XOAUTH2"}}, false, `but "XOAUTH2"`},
	} {
		t.Run(c.name, func(t *testing.T) {
			server, s := mailertest.Start(t, c.offers), settings(c.server)
			if c.untrusted {
				server.Roots = x509.NewCertPool()
			}
			if c.offers.Mechanisms == nil {
				s.Password = ""
			}
			err := NewSender(dialTo(server, c.peer), server.Roots).Send(t.Context(), s, message("ann@example.org"))
			got := server.Mails()
			if c.failure != "" {
				if err == nil || !strings.Contains(err.Error(), c.failure) || server.Logins()+len(got) > 0 {
					t.Fatalf("%v, want %q; the server has %d passwords and %d mails", err, c.failure, server.Logins(), len(got))
				}
				return
			}
			if err != nil || len(got) != 1 {
				t.Fatalf("%v, and %d mails", err, len(got))
			}
			m := got[0]
			from, _ := m.Header.AddressList("From")
			if m.TLS != (c.offers.ImplicitTLS || c.offers.StartTLS) || !slices.Equal(m.To, []string{"ann@example.org"}) || from[0].Name != "茶馆" ||
				m.Subject != "请验证你在 茶馆 的邮箱" || !strings.Contains(m.Text, "\nhttps://api.example.com/x?a=1&b=2\r\n") ||
				!strings.Contains(m.HTML, `href="https://api.example.com/x?a=1&amp;b=2"`) || m.Header.Get("Date") == "" || !strings.HasSuffix(m.Header.Get("Message-Id"), "@example.com>") {
				t.Errorf("received %+v", m)
			}
		})
	}
}

func TestErrorsNameTheStep(t *testing.T) {
	server := mailertest.Start(t, mailertest.Options{Mechanisms: []string{"PLAIN"}})
	for want, change := range map[string]func(*Settings, *Message){
		"users.mail.secret): 535":                func(s *Settings, _ *Message) { s.Password = "wrong-password" },
		"users.mail.from): 553":                  func(s *Settings, _ *Message) { s.User, s.From = mailertest.User, "other@example.com" },
		"name the recipient: 550":                func(_ *Settings, m *Message) { m.To = mailertest.Unknown },
		"set users.mail.from and users.mail.url": func(s *Settings, _ *Message) { s.From, s.URL = "", "" },
	} {
		s, m := settings("smtp://example.com"), message("ann@example.org")
		change(s, m)
		err := NewSender(dialTo(server, "127.0.0.1"), nil).Send(t.Context(), s, m)
		if err == nil || !strings.Contains(err.Error(), want) || strings.Contains(err.Error(), s.Password) {
			t.Errorf("%v, want %q and no password", err, want)
		}
	}
}

func TestServerThatDoesNotFinish(t *testing.T) {
	for want, serve := range map[string]func(net.Conn){
		"greeting: no answer in time": func(conn net.Conn) { _, _ = io.Copy(io.Discard, conn) },
		"too long":                    func(conn net.Conn) { _, _ = conn.Write(bytes.Repeat([]byte("220-hello\r\n"), maxReceived)) },
	} {
		synctest.Test(t, func(t *testing.T) {
			ours, theirs := net.Pipe()
			go serve(theirs)
			began := time.Now()
			err := NewSender(func(context.Context, string, string) (net.Conn, error) { return ours, nil }, nil).Send(t.Context(), settings("smtp://example.com"), message("ann@example.org"))
			if err == nil || !strings.Contains(err.Error(), want) || time.Since(began) > timeout {
				t.Errorf("%v after %v, want %q", err, time.Since(began), want)
			}
		})
	}
}

func TestOnlyOneBareRecipient(t *testing.T) {
	for _, to := range []string{
		"boss@example.com <eve@example.org>", `"boss@example.com" <eve@example.org>`, "<ann@example.org>", "ann@example.org, eve@example.org",
		"ann@example.org\r\nBcc: eve@example.org", "eve@example.org (boss@example.com)", " ann@example.org", "",
	} {
		if err := NewSender(nil, nil).Send(t.Context(), settings("smtp://example.com"), message(to)); !errors.Is(err, ErrRecipient) {
			t.Errorf("%q: %v", to, err)
		}
	}
}

// FuzzUsername: a user's text adds no header, no markup and no variable.
func FuzzUsername(f *testing.F) {
	for _, seed := range []string{"x\r\nBcc: eve@example.org", `"><script>`, "{{code}}", "\r\n\r\n.\r\n"} {
		f.Add(seed)
	}
	f.Fuzz(func(t *testing.T, name string) {
		for body, tags := range map[string]int{`<a title="{{username}}" href="{{link}}">{{{username}}}</a>`: 2, "{{username}}\n{{link}}": 3} {
			m := Template{"Hello {{username}}", body}.Render(&Values{Username: name, Email: "ann@example.org", Link: "l", Code: "\U0010fffd"})
			if strings.Count(m.HTML, "<") != tags || strings.Count(m.HTML, `"`) > 4 || strings.Count(m.Subject, "\U0010fffd") != strings.Count(name, "\U0010fffd") {
				t.Errorf("rendered %+v", m)
			}
			content, err := compose(&mail.Address{Address: mailertest.User}, m)
			if err != nil {
				t.Fatal(err)
			}
			parsed, err := mail.ReadMessage(bytes.NewReader(content))
			if err != nil || parsed.Header.Get("Bcc") != "" || parsed.Header.Get("To") != "<ann@example.org>" {
				t.Errorf("%v: %s", err, content)
			}
		}
	})
}

func TestHangingServerDelaysNoOther(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		sender := NewSender(func(ctx context.Context, _, address string) (net.Conn, error) {
			if address == "hangs.example:587" {
				<-ctx.Done()
			}
			return nil, errors.New("dialled")
		}, nil)
		for range 2 * maxInFlight {
			go func() { _ = sender.Send(t.Context(), settings("smtp://hangs.example"), message("ann@example.org")) }()
		}
		synctest.Wait()
		began := time.Now()
		if err := sender.Send(t.Context(), settings("smtp://example.com"), message("ann@example.org")); !strings.Contains(err.Error(), "dialled") || time.Since(began) > 0 {
			t.Errorf("%v after %v, want an attempt at once", err, time.Since(began))
		}
	})
}
