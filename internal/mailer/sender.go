package mailer

import (
	"bytes"
	"cmp"
	"context"
	"crypto/rand"
	"crypto/x509"
	"errors"
	"fmt"
	"net"
	"net/mail"
	"net/netip"
	"net/url"
	"strings"
	"time"
	"unicode"

	gomail "github.com/wneessen/go-mail"
	"github.com/wneessen/go-mail/smtp"

	"github.com/quorate/quorate/internal/keyedsem"
	"github.com/quorate/quorate/internal/tokencache"
)

const (
	timeout     = 8 * time.Second // for one mail, including the wait for a free connection; below the 10 s timeout of the client's request
	maxInFlight = 64              // connections to one server; further mails wait
	maxReceived = 1 << 20         // bytes from the server in one connection
)

// Dial connects to a server, as [net.Dialer.DialContext] does.
type Dial func(ctx context.Context, network, address string) (net.Conn, error)

// Sender sends each mail in a connection of its own. It may be used from any goroutine.
type Sender struct {
	dial     Dial
	roots    *x509.CertPool
	tokens   *tokencache.Cache[OAuth]
	inFlight *keyedsem.Semaphore[endpoint]
}

// NewSender returns a sender that trusts the given CAs, or those of the system if roots is nil.
func NewSender(dial Dial, roots *x509.CertPool) *Sender {
	return &Sender{dial: dial, roots: roots, tokens: newTokenCache(dial, roots), inFlight: keyedsem.New[endpoint](maxInFlight)}
}

// Send returns once the server has accepted the mail. An error names the step that failed and includes the server's
// response, so show the error only to the operator, not to users.
func (s *Sender) Send(ctx context.Context, settings *Settings, m *Message) error {
	if err := cmp.Or(settings.Complete(), CheckRecipient(m.To)); err != nil {
		return err
	}
	d, err := newDelivery(settings, m)
	if err != nil {
		return err
	}
	ctx, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	if s.inFlight.Acquire(ctx, d.server) != nil {
		return errors.New("too many mails are being sent: try again")
	}
	defer s.inFlight.Release(d.server)
	if err = s.deliver(ctx, d); err == nil {
		return nil
	}
	if ctx.Err() != nil {
		err = errors.New("no answer in time; check the port, whether it needs smtps:// or smtp://, and the firewall")
	}
	text := err.Error()
	for _, secret := range []string{d.password, d.oauth.Secret, d.token} {
		if secret != "" {
			text = strings.ReplaceAll(text, secret, "…")
		}
	}
	return fmt.Errorf("SMTP server %v: %s: %.400s", d.server, d.step, oneLine(text))
}

// delivery is one SMTP session.
type delivery struct {
	server         endpoint
	hello          string
	user, password string
	oauth          OAuth
	token          string // an access token, which takes the place of the password
	from, to       string
	content        []byte

	step string // the current step, for error messages
}

func newDelivery(settings *Settings, m *Message) (*delivery, error) {
	server, err := parseServer(settings.Server)
	if err != nil {
		return nil, fmt.Errorf("users.mail.server: %w", err)
	}
	from, err := mail.ParseAddress(settings.From)
	if err != nil {
		return nil, fmt.Errorf("users.mail.from: %w", err)
	}
	content, err := compose(from, m)
	if err != nil {
		return nil, fmt.Errorf("compose the mail: %w", err)
	}
	return &delivery{
		server: server, hello: helloName(settings.URL), user: cmp.Or(settings.User, from.Address), password: settings.Password,
		oauth: settings.OAuth, from: from.Address, to: m.To, content: content,
	}, nil
}

// helloName returns the name for the EHLO command, which is the host in the nodes' public URL. The machine's own name
// is unsuitable: some mail relays refuse "localhost", and a container's host name is meaningless to a relay.
func helloName(base string) string {
	u, err := url.Parse(base)
	if err != nil {
		return "localhost"
	}
	switch ip, err := netip.ParseAddr(u.Hostname()); {
	case err != nil:
		return u.Hostname()
	case ip.Is4():
		return "[" + ip.String() + "]"
	default:
		return "[IPv6:" + ip.String() + "]"
	}
}

func compose(from *mail.Address, m *Message) ([]byte, error) {
	msg := gomail.NewMsg(gomail.WithNoDefaultUserAgent())
	msg.FromMailAddress(from)
	msg.ToMailAddress(&mail.Address{Address: m.To})
	msg.Subject(oneLine(m.Subject))
	msg.SetMessageIDWithValue(rand.Text() + from.Address[strings.LastIndex(from.Address, "@"):])
	msg.SetGenHeader("Auto-Submitted", "auto-generated")
	if m.Text == "" {
		msg.SetBodyString(gomail.TypeTextHTML, m.HTML)
	} else {
		msg.SetBodyString(gomail.TypeTextPlain, m.Text)
		msg.AddAlternativeString(gomail.TypeTextHTML, m.HTML)
	}
	var content bytes.Buffer
	_, err := msg.WriteTo(&content)
	return content.Bytes(), err
}

func (s *Sender) deliver(ctx context.Context, d *delivery) (err error) {
	if d.oauth.URL != "" {
		d.step = "get an access token (users.mail.oauth.*)"
		if d.token, err = s.tokens.Get(ctx, d.oauth); err != nil {
			return err
		}
	}
	d.step = "connect"
	raw, err := s.dial(ctx, "tcp", d.server.String())
	if err != nil {
		return err
	}
	defer func() { _ = raw.Close() }()
	defer context.AfterFunc(ctx, func() { _ = raw.Close() })()
	client, err := d.open(ctx, &boundedConn{Conn: raw, left: maxReceived}, s.roots)
	if err != nil {
		return err
	}
	if err := d.authenticate(client); err != nil {
		s.tokens.Refused(d.oauth, d.token) // drop the cached token: a new one will include permissions that were granted in the meantime
		return err
	}
	return d.transfer(client)
}

func (d *delivery) transfer(client *smtp.Client) error {
	// Use the SMTPUTF8 extension only if an address needs it. A relay might refuse to pass a mail that uses the
	// extension to a server that lacks it.
	client.SkipSMTPUTF8(!strings.ContainsFunc(d.from+d.to, func(r rune) bool { return r > unicode.MaxASCII }))
	d.step = "send from " + d.from + " (users.mail.from)"
	if err := client.Mail("<" + d.from + ">"); err != nil {
		return err
	}
	d.step = "name the recipient"
	if err := client.Rcpt("<" + d.to + ">"); err != nil {
		return err
	}
	d.step = "send the mail"
	w, err := client.Data()
	if err != nil {
		return err
	}
	if _, err := w.Write(d.content); err != nil {
		return err
	}
	if err := w.Close(); err != nil {
		return err
	}
	_ = client.Quit() // the mail is already accepted, and some servers close without a reply
	return nil
}

// boundedConn bounds what a server can make the client read. SMTP replies have no limit of their own.
type boundedConn struct {
	net.Conn

	left int
}

// Read implements io.Reader.
func (c *boundedConn) Read(p []byte) (int, error) {
	if c.left <= 0 {
		return 0, errors.New("the server's answers are too long")
	}
	n, err := c.Conn.Read(p)
	c.left -= n
	return n, err
}
