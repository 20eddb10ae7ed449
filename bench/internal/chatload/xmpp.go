package main

import (
	"context"
	"encoding/base64"
	"encoding/xml"
	"errors"
	"fmt"
	"net"
	"sync"
	"time"
)

// xmpp drives clients with a roster, presence, carbons, stream management (XEP-0198) and chat markers (XEP-0333).
type xmpp struct {
	load    *workload
	servers []string
	users   []xmppUser
}

type xmppUser struct {
	load *workload
	conn net.Conn
	in   *xml.Decoder

	mu      sync.Mutex // held while writing, so that unacked has the order of the stream
	acked   int
	unacked []*message // one entry for each stanza; nil if the stanza is not a workload message
}

type stanza struct {
	XMLName   xml.Name
	Type      string    `xml:"type,attr"`
	Handled   int       `xml:"h,attr"`
	Body      []byte    `xml:"body"`
	Archived  *struct{} `xml:"stanza-id"`
	Displayed struct {
		ID []byte `xml:"id,attr"`
	} `xml:"displayed"`
}

func (u *xmppUser) next() (s stanza, _ error) {
	for {
		token, err := u.in.Token()
		if err != nil {
			return s, err
		}
		if start, ok := token.(xml.StartElement); ok && start.Name.Local != "stream" {
			err = u.in.DecodeElement(&s, &start)
			return s, err
		}
	}
}

func (u *xmppUser) write(m *message, format string, args ...any) {
	u.mu.Lock()
	defer u.mu.Unlock()
	u.unacked = append(u.unacked, m)
	if _, err := fmt.Fprintf(u.conn, format, args...); err != nil {
		u.load.fail(err)
	}
}

func (x *xmpp) connect(ctx context.Context, user int) (err error) {
	u := &x.users[user]
	u.load = x.load
	if u.conn, err = new(net.Dialer).DialContext(ctx, "tcp", x.servers[user%len(x.servers)]); err != nil {
		return err
	}
	u.in = xml.NewDecoder(u.conn)
	_ = u.conn.SetDeadline(time.Now().Add(30 * time.Second)) // a broken connection fails the next read
	const open = "<stream:stream to='localhost' version='1.0' xmlns='jabber:client' xmlns:stream='http://etherx.jabber.org/streams'>"
	login := base64.StdEncoding.EncodeToString([]byte("\x00" + userName(user) + "\x00bench"))
	for _, turn := range [][2]string{
		{open, "features"},
		{"<auth xmlns='urn:ietf:params:xml:ns:xmpp-sasl' mechanism='PLAIN'>" + login + "</auth>", "success"},
		{open, "features"},
		{"<iq type='set' id='b'><bind xmlns='urn:ietf:params:xml:ns:xmpp-bind'><resource>r</resource></bind></iq>", "iq"},
		{"<iq type='get' id='r'><query xmlns='jabber:iq:roster'/></iq>", "iq"},
		{"<iq type='set' id='c'><enable xmlns='urn:xmpp:carbons:2'/></iq>", "iq"},
		{"<enable xmlns='urn:xmpp:sm:3' resume='true'/>", "enabled"},
	} {
		fmt.Fprint(u.conn, turn[0])
		if s, err := u.next(); err != nil {
			return fmt.Errorf("read the response to %s: %w", turn[0], err)
		} else if s.XMLName.Local != turn[1] || s.Type == "error" {
			return fmt.Errorf("<%s type=%q> in response to %s", s.XMLName.Local, s.Type, turn[0])
		}
	}
	_ = u.conn.SetDeadline(time.Time{})
	u.write(nil, "<presence/>")
	go u.receive(user)
	return nil
}

func (u *xmppUser) receive(user int) {
	for handled := 0; ; {
		s, err := u.next()
		if err != nil {
			u.load.fail(fmt.Errorf("disconnected: %w", err))
			u.load.userLost.Store(true)
			return
		}
		switch s.XMLName.Local {
		case "r":
			fmt.Fprintf(u.conn, "<a xmlns='urn:xmpp:sm:3' h='%d'/>", handled)
		case "a":
			u.mu.Lock()
			for ; u.acked < s.Handled; u.acked, u.unacked = u.acked+1, u.unacked[1:] {
				if m := u.unacked[0]; m != nil {
					m.acked.record()
				}
			}
			u.mu.Unlock()
		case "message":
			u.handleMessage(user, s)
			fallthrough
		case "presence", "iq":
			handled++
		}
	}
}

func (u *xmppUser) handleMessage(user int, s stanza) {
	if s.Type == "error" || s.Archived == nil {
		u.load.fail(errors.New("a message bounced, or was delivered without being archived"))
	} else if m := u.load.messageOf(s.Displayed.ID); m != nil {
		m.marked.record()
	} else if m := u.load.messageOf(s.Body); m.arrive(user) {
		const hint = "<store xmlns='urn:xmpp:hints'/>" // without it, a marker is only relayed
		u.write(nil, "<message type='chat' to='%s@localhost' id='d%d'><displayed xmlns='urn:xmpp:chat-markers:0' id='%[2]d'/>%s</message>", userName(m.from), m.id, hint)
	}
}

func (x *xmpp) send(_ context.Context, m *message) {
	x.users[m.from].write(m, "<message type='chat' to='%s@localhost' id='%d'><body>%s</body><markable xmlns='urn:xmpp:chat-markers:0'/></message><r xmlns='urn:xmpp:sm:3'/>", userName(m.to), m.id, m.body())
}

func (x *xmpp) create(ctx context.Context, m *message) error {
	for x.send(ctx, m); m.acked.Load() == nil && ctx.Err() == nil; {
		time.Sleep(20 * time.Millisecond)
	}
	return ctx.Err()
}

// openList does nothing, because the server has no chat list and the client keeps its own.
func (*xmpp) openList(context.Context, int) error { return nil }
