package bench

import (
	"context"
	"crypto/rand"
	"crypto/tls"
	"errors"
	"fmt"
	"io"
	"sync"
	"sync/atomic"
	"time"

	"google.golang.org/protobuf/proto"

	"github.com/quorate/quorate/client"
	"github.com/quorate/quorate/transport"
	"github.com/quorate/quorate/wire"
	"github.com/quorate/quorate/wire/pb"
)

// Flood compares the send latency of ordinary users with and without one user who floods the
// app. The flooder ignores refusals and their retry times.
type Flood struct {
	Load

	Users       int // ordinary users, who share the load so that each stays below the app's rate limit
	Connections int // the flooder's connections, spread over the servers
}

// floodWindow is how many requests a flooding connection keeps in flight. It is the maximum that a node allows.
const floodWindow = 64

// Validate implements Scenario.
func (b Flood) Validate() error {
	var c checks
	b.check(&c)
	c.that(b.Rate > 0, "a rate of %v a second, expected more than 0", b.Rate)
	c.that(b.Users >= 1 && b.Users <= maxConnections, "%d users, expected 1 to %d", b.Users, maxConnections)
	c.that(b.Connections >= 1 && b.Connections <= 1000, "%d flooding connections, expected 1 to 1000", b.Connections)
	return c.err()
}

// FloodReport shows the effect of a flood on other users.
type FloodReport struct {
	Setting

	Quiet    Figures `json:"quiet"`
	Flooded  Figures `json:"flooded"`
	Ratio    float64 `json:"p99_ratio"`      // the flooded p99 divided by the quiet p99
	Accepted uint64  `json:"flood_accepted"` // messages of the flooder, including the warm-up
	Refused  uint64  `json:"flood_refused"`
}

// Print implements Report.
func (r *FloodReport) Print(w io.Writer) error {
	return printRows(w, "flood", append([][2]string{
		{"quiet, ms", r.Quiet.Latency.String()},
		{"flooded, ms", r.Flooded.Latency.String()},
		{"p99 ratio", fmt.Sprintf("%.2f", r.Ratio)},
		{"the flooder's messages", fmt.Sprintf("%d accepted, %d refused", r.Accepted, r.Refused)},
	}, r.rows()...))
}

// Failure implements Report.
func (r *FloodReport) Failure() error { return errors.Join(r.Quiet.Failure(), r.Flooded.Failure()) }

// Run implements Scenario.
func (b Flood) Run(ctx context.Context, t Target) (Report, error) {
	set, err := setting("flood", t.ProbeDir)
	if err != nil {
		return nil, err
	}
	run := newName()
	clients, err := t.openAll(ctx, run, b.Users+1) // the last one is the flooder
	defer closeAll(clients)
	if err != nil {
		return nil, fmt.Errorf("set up: %w", err)
	}
	groups, err := t.makeGroups(ctx, clients, len(clients), func(int) client.NewConversation { return newGroup(run, 2) })
	if err != nil {
		return nil, fmt.Errorf("set up: %w", err)
	}
	measure := func() Figures {
		return b.run(ctx, b.Users, func(ctx context.Context, lane int, _ time.Time, done func(error)) {
			go func() { // the load waits for done
				_, err := groups[lane].Send(ctx, client.Draft{Body: []byte("tea at five")})
				done(err)
			}()
		}, nil).figures(Cost{})
	}
	r := &FloodReport{Setting: set, Quiet: measure()}
	f := &flooder{target: t, user: userOf(run, b.Users), conversation: groups[b.Users].ID()}
	flooding, stop := context.WithCancel(ctx)
	errs := make([]error, b.Connections)
	var connections sync.WaitGroup
	for i := range errs {
		connections.Go(func() { errs[i] = f.flood(flooding, i) })
	}
	r.Flooded = measure()
	stop()
	connections.Wait()
	if err := errors.Join(errs...); err != nil {
		return nil, fmt.Errorf("flood: %w", err)
	}
	r.Accepted, r.Refused = f.accepted.Load(), f.refused.Load()
	r.Ratio = r.Flooded.Latency.P99 / max(r.Quiet.Latency.P99, 0.001)
	return r, ctx.Err()
}

// flooder writes raw frames, because the client library would back off after a refusal.
type flooder struct {
	target       Target
	user         wire.UserID
	conversation wire.ConversationID

	accepted, refused atomic.Uint64
}

// flood sends a new message for every response, until ctx is done.
func (f *flooder) flood(ctx context.Context, connection int) (err error) {
	defer func() {
		if ctx.Err() != nil {
			err = nil
		}
	}()
	conn, err := f.dial(ctx, connection)
	if err != nil {
		return err
	}
	defer context.AfterFunc(ctx, func() { _ = conn.Close(transport.CloseNormal, "") })()
	defer func() { _ = conn.Close(transport.CloseNormal, "") }()
	token, err := client.SignToken(f.target.App, f.user, f.target.Key, time.Now(), 24*time.Hour)
	if err != nil {
		return err
	}
	conn.SetReadLimit(wire.MaxPageBytes)
	hello := &pb.Hello{Version: 1, App: string(f.target.App), Token: token, Instance: []byte(rand.Text()[:16])}
	err = writeFrame(conn, &pb.ClientFrame{Body: &pb.ClientFrame_Hello{Hello: hello}})
	send := &pb.Request_SendMessage{SendMessage: &pb.SendMessage{Conversation: string(f.conversation), Body: []byte("flood")}}
	for n, credit := uint64(1), 0; err == nil; {
		if credit == 0 {
			credit, err = f.read(conn)
			continue
		}
		err = writeFrame(conn, &pb.ClientFrame{Body: &pb.ClientFrame_Request{Request: &pb.Request{Id: n, N: n, Op: send}}})
		n, credit = n+1, credit-1
	}
	return err
}

// read reads a frame, and returns how many more requests may now be sent.
func (f *flooder) read(conn transport.Conn) (int, error) {
	b, err := conn.ReadFrame()
	frame := &pb.ServerFrame{}
	if err == nil {
		err = proto.Unmarshal(b, frame)
	}
	switch {
	case err != nil:
		return 0, fmt.Errorf("read a frame: %w", err)
	case frame.GetClosing() != nil:
		return 0, fmt.Errorf("the node has closed the session: %s", frame.GetClosing().GetText())
	case frame.GetWelcome() != nil:
		return floodWindow, nil
	case frame.GetResponse() == nil:
		return 0, nil
	case frame.GetResponse().GetError() != nil:
		f.refused.Add(1)
	default:
		f.accepted.Add(1)
	}
	return 1, nil
}

func writeFrame(conn transport.Conn, frame *pb.ClientFrame) error {
	b, err := proto.Marshal(frame)
	if err != nil {
		return fmt.Errorf("encode a frame: %w", err)
	}
	return conn.WriteFrames([][]byte{b})
}

// dial opens a raw connection to a server. To parse the server's address, it starts a client and cancels that client's
// first dial.
func (f *flooder) dial(ctx context.Context, connection int) (*serverConn, error) {
	var server client.Server
	parsing, stop := context.WithCancel(ctx)
	defer stop()
	_, err := f.target.dial(parsing, connection, f.user, func(o *client.Options) {
		o.Servers = o.Servers[:1]
		o.Dialer = func(_ context.Context, s client.Server, _ *tls.Config) (transport.Conn, error) {
			server = s
			stop()
			return nil, context.Canceled
		}
	})
	if server.Scheme == "" {
		return nil, err
	}
	return dialServer(ctx, server, f.target.TLS)
}
