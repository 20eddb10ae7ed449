package mailer

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"net"
	"net/netip"
	"slices"
	"strings"

	"github.com/wneessen/go-mail/smtp"
)

// open greets the server and sets up TLS. If the server does not offer TLS, open continues without it in only two
// cases:
//
//   - The server is on loopback.
//   - The server is in a private network, and no credentials will be sent to it.
func (d *delivery) open(ctx context.Context, conn net.Conn, roots *x509.CertPool) (*smtp.Client, error) {
	peer, _ := netip.ParseAddrPort(conn.RemoteAddr().String()) // on failure, the peer counts as neither loopback nor private
	local, private := peer.Addr().IsLoopback(), peer.Addr().IsPrivate()
	config := &tls.Config{ServerName: d.server.host, RootCAs: roots, MinVersion: tls.VersionTLS12, CipherSuites: cipherSuites()}
	if d.server.implicitTLS {
		d.step = "start TLS (a port for STARTTLS needs smtp://)"
		secure := tls.Client(conn, config)
		if err := secure.HandshakeContext(ctx); err != nil {
			return nil, err
		}
		conn = secure
	}
	d.step = "greeting"
	client, err := smtp.NewClient(conn, d.server.host)
	if err != nil {
		return nil, err
	}
	if err := client.Hello(d.hello); err != nil || d.server.implicitTLS {
		return client, err
	}
	d.step = "STARTTLS"
	switch offered, _ := client.Extension("STARTTLS"); {
	case offered:
		config.InsecureSkipVerify = local // a relay on loopback has a self-signed certificate, and would be accepted even without TLS
		return client, client.StartTLS(config)
	case local, private && d.password+d.token == "":
		return client, nil
	default:
		return nil, errors.New("the server does not offer it, and nothing is sent without TLS; use smtps:// and port 465")
	}
}

// cipherSuites adds RSA key exchange to Go's default cipher suites, since some mail providers in China offer nothing
// else. Go chooses RSA key exchange only if the server offers nothing better.
func cipherSuites() []uint16 {
	suites := []uint16{
		tls.TLS_RSA_WITH_AES_128_GCM_SHA256, tls.TLS_RSA_WITH_AES_256_GCM_SHA384, tls.TLS_RSA_WITH_AES_128_CBC_SHA, tls.TLS_RSA_WITH_AES_256_CBC_SHA,
	}
	for _, suite := range tls.CipherSuites() {
		suites = append(suites, suite.ID)
	}
	return suites
}

// authenticate logs in, if there are credentials. It does not check for TLS, because the method open has already done
// that.
func (d *delivery) authenticate(client *smtp.Client) error {
	if d.token != "" {
		return d.authenticateWithToken(client)
	}
	if d.password == "" {
		return nil
	}
	d.step = "log in as " + d.user + " (users.mail.user, users.mail.secret)"
	_, offered := client.Extension("AUTH")
	switch mechanisms := strings.Fields(strings.ToUpper(offered)); {
	case slices.Contains(mechanisms, "PLAIN"):
		return client.Auth(smtp.PlainAuth("", d.user, d.password, d.server.host, true))
	case slices.Contains(mechanisms, "LOGIN"):
		return client.Auth(smtp.LoginAuth(d.user, d.password, d.server.host, true))
	case slices.Contains(mechanisms, "XOAUTH2"):
		return fmt.Errorf("the server offers neither AUTH PLAIN nor AUTH LOGIN, but %q, which needs users.mail.oauth.url", offered)
	default:
		return fmt.Errorf("the server offers neither AUTH PLAIN nor AUTH LOGIN, but %q", offered)
	}
}

func (d *delivery) authenticateWithToken(client *smtp.Client) error {
	d.step = "log in as " + d.user + " with OAuth (users.mail.user; the client needs access to this mailbox)"
	if _, offered := client.Extension("AUTH"); !slices.Contains(strings.Fields(strings.ToUpper(offered)), "XOAUTH2") {
		return fmt.Errorf("the server does not offer AUTH XOAUTH2, but %q", offered)
	}
	return client.Auth(&xoauth2{response: []byte("user=" + d.user + "\x01auth=Bearer " + d.token + "\x01\x01")})
}

// xoauth2 implements AUTH XOAUTH2, and sends the token after the server's prompt. The SMTP library's own implementation
// is unusable, because it puts the token in the AUTH command. That command is limited to 512 bytes (RFC 4954, section
// 4), and tokens are longer.
type xoauth2 struct{ response []byte }

// Start implements [smtp.Auth].
func (*xoauth2) Start(*smtp.ServerInfo) (string, []byte, error) { return "XOAUTH2", nil, nil }

// Next implements [smtp.Auth]. A second prompt means failure: the client must reply with an empty line, and the server
// then sends the error.
func (x *xoauth2) Next(_ []byte, more bool) (response []byte, _ error) {
	if more {
		response, x.response = x.response, []byte{}
	}
	return response, nil
}
