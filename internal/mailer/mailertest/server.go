// Package mailertest runs the SMTP server of emersion/go-smtp on loopback, and parses what it receives.
package mailertest

import (
	"crypto/tls"
	"crypto/x509"
	"errors"
	"io"
	"log"
	"mime"
	"mime/multipart"
	"mime/quotedprintable"
	"net"
	"net/http/httptest"
	"net/mail"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/emersion/go-sasl"
	"github.com/emersion/go-smtp"
)

// The only account of the server. Like the providers QQ Mail and 163.com, the server requires the account's own address
// as the sender.
const (
	User     = "no-reply@example.com"
	Password = "authorization-code"
)

// Unknown is a recipient that the server refuses.
const Unknown = "unknown@example.org"

// Options choose what the server offers.
type Options struct {
	ImplicitTLS, StartTLS bool
	OnlyRSA               bool     // TLS 1.2 with RSA key exchange
	Mechanisms            []string // the AUTH mechanisms; with none, the server is an open relay
}

// Mail is what the server has received.
type Mail struct {
	To         []string // the envelope recipients
	TLS        bool
	Header     mail.Header
	Subject    string // decoded
	Text, HTML string
}

// Server is a running server. Its certificate is for example.com and 127.0.0.1.
type Server struct {
	Address string
	Roots   *x509.CertPool

	mu     sync.Mutex
	mails  []Mail
	logins int

	tokens  []string // access tokens that were issued
	revoked int      // how many of the oldest access tokens are refused
}

// Start runs a server until the test ends.
func Start(t testing.TB, opts Options) *Server {
	t.Helper()
	certified := httptest.NewTLSServer(nil)
	certified.Close()
	config := &tls.Config{Certificates: certified.TLS.Certificates}
	if opts.OnlyRSA {
		config.MaxVersion, config.CipherSuites = tls.VersionTLS12, []uint16{tls.TLS_RSA_WITH_AES_128_GCM_SHA256}
	}
	listener, err := new(net.ListenConfig).Listen(t.Context(), "tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	s := &Server{Address: listener.Addr().String(), Roots: x509.NewCertPool()}
	s.Roots.AddCert(certified.Certificate())
	server := smtp.NewServer(smtp.BackendFunc(func(c *smtp.Conn) (smtp.Session, error) {
		return &session{server: s, conn: c, mechanisms: opts.Mechanisms}, nil
	}))
	server.AllowInsecureAuth, server.ErrorLog, server.MaxLineLength = true, log.New(io.Discard, "", 0), maxLine
	if opts.StartTLS {
		server.TLSConfig = config
	}
	if opts.ImplicitTLS {
		listener = tls.NewListener(listener, config)
	}
	var serving sync.WaitGroup
	serving.Go(func() { _ = server.Serve(listener) })
	t.Cleanup(func() {
		_, _ = server.Close(), listener.Close() // close the listener too, because Serve might not have registered it yet
		serving.Wait()
	})
	return s
}

// Mails returns what was accepted, oldest first.
func (s *Server) Mails() []Mail {
	s.mu.Lock()
	defer s.mu.Unlock()
	return slices.Clone(s.mails)
}

// Logins returns how many passwords and access tokens the server has seen.
func (s *Server) Logins() int {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.logins
}

type session struct {
	server        *Server
	conn          *smtp.Conn
	mechanisms    []string
	authenticated bool
	to            []string
}

func (s *session) AuthMechanisms() []string { return s.mechanisms }
func (s *session) Reset()                   { s.to = nil }
func (s *session) Logout() error            { return nil }

func (s *session) Auth(mechanism string) (sasl.Server, error) {
	switch {
	case !slices.Contains(s.mechanisms, mechanism):
		return nil, smtp.ErrAuthUnknownMechanism
	case mechanism == "XOAUTH2":
		return xoauth2Server{s}, nil
	case mechanism == sasl.Login:
		return &loginServer{check: s.check}, nil
	default:
		return sasl.NewPlainServer(func(_, user, password string) error { return s.check(user, password) }), nil
	}
}

func (s *session) check(user, password string) error {
	s.server.mu.Lock()
	defer s.server.mu.Unlock()
	s.server.logins++
	if s.authenticated = user == User && password == Password; !s.authenticated {
		return &smtp.SMTPError{Code: 535, Message: "Login fail with " + password}
	}
	return nil
}

func (s *session) Mail(from string, _ *smtp.MailOptions) error {
	switch {
	case len(s.mechanisms) > 0 && !s.authenticated:
		return smtp.ErrAuthRequired
	case from != User:
		return &smtp.SMTPError{Code: 553, Message: "Mail from must equal authorized user"}
	default:
		return nil
	}
}

func (s *session) Rcpt(to string, _ *smtp.RcptOptions) error {
	if to == Unknown {
		return &smtp.SMTPError{Code: 550, Message: "User not found"}
	}
	s.to = append(s.to, to)
	return nil
}

func (s *session) Data(r io.Reader) error {
	message, err := mail.ReadMessage(r)
	if err != nil {
		return err
	}
	m := Mail{To: s.to, Header: message.Header}
	_, m.TLS = s.conn.TLSConnectionState()
	if m.Subject, err = new(mime.WordDecoder).DecodeHeader(m.Header.Get("Subject")); err != nil {
		return err
	}
	if err := m.read(m.Header.Get("Content-Type"), message.Body); err != nil {
		return err
	}
	s.server.mu.Lock()
	defer s.server.mu.Unlock()
	s.server.mails = append(s.server.mails, m)
	return nil
}

func (m *Mail) read(contentType string, body io.Reader) error {
	kind, parameters, err := mime.ParseMediaType(contentType)
	if err != nil {
		return err
	}
	if !strings.HasPrefix(kind, "multipart/") {
		text, err := io.ReadAll(quotedprintable.NewReader(body))
		if kind == "text/html" {
			m.HTML = string(text)
		} else {
			m.Text = string(text)
		}
		return err
	}
	for parts := multipart.NewReader(body, parameters["boundary"]); ; {
		part, err := parts.NextRawPart()
		if errors.Is(err, io.EOF) {
			return nil
		}
		if err == nil {
			err = m.read(part.Header.Get("Content-Type"), part)
		}
		if err != nil {
			return err
		}
	}
}

// loginServer implements the server side of AUTH LOGIN, which go-sasl lacks.
type loginServer struct {
	check func(user, password string) error
	user  []byte
}

func (l *loginServer) Next(response []byte) (challenge []byte, done bool, err error) {
	switch {
	case response == nil:
		return []byte("Username:"), false, nil
	case l.user == nil:
		l.user = response
		return []byte("Password:"), false, nil
	default:
		return nil, true, l.check(string(l.user), string(response))
	}
}
