package mux

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"sync/atomic"
	"time"

	"github.com/quorate/quorate/transport"
	"github.com/quorate/quorate/wire"
	"github.com/quorate/quorate/wire/bin"
)

// A visit is a connection for one call and its answer:
//
//	dialer    | visit |          | call |
//	acceptor           | hello |         | answer or failure |
//
// It takes nobody's place. So a process that has not been admitted as its node yet can
// ask the others without pushing out another one that has; see [Options.Apart].

// holdHello is how long a connection waits that comes before this process is admitted. Its
// dialer gives it up a little later.
const holdHello = helloTimeout - time.Second

// Enter says that this process is its node: from now on it has links. Those to the given
// nodes are made at once.
func (m *Mux) Enter(to ...wire.NodeID) {
	m.entering.Do(func() { close(m.entered) })
	for _, id := range to {
		m.peer(id) // a new one is dialed
	}
}

// awaitEntry waits until this process may have links, and tells whether it may.
func (m *Mux) awaitEntry(ctx context.Context) bool {
	ctx, cancel := context.WithTimeout(ctx, holdHello)
	defer cancel()
	select {
	case <-m.entered:
		return true
	case <-ctx.Done():
		m.counters.sought.Add(1)
		return false
	}
}

// Visit is Call for small questions between nodes that may not have been admitted yet. It
// takes the link where there is one, and makes one only to a node of an earlier version.
func (m *Mux) Visit(ctx context.Context, to wire.NodeID, method uint8, body []byte) ([]byte, error) {
	if to == m.self || m.Linked(to) {
		return m.Call(ctx, to, method, body)
	}
	w := &wait{done: make(chan struct{})}
	if !m.start(func(running context.Context) { // closing the connection may take a while
		ctx, cancel := context.WithCancel(ctx)
		defer cancel()
		defer context.AfterFunc(running, cancel)()
		m.visit(ctx, to, alone(append(appendID(nil, kindCall, 0), method), body), w.finish)
	}) {
		return nil, unavailable(to, ErrClosed)
	}
	select {
	case <-w.done:
	case <-ctx.Done():
		return nil, fmt.Errorf("visit node %s: %w", to, ctx.Err())
	}
	if told, ok := errors.AsType[*transport.CloseError](w.err); ok && told.Code == transport.CloseProtocol {
		if p := m.peer(to); p != nil { // an earlier version, which knows no visits
			p.early.Do(func() { close(p.linkable) })
		}
		return m.Call(ctx, to, method, body)
	}
	return w.answer, w.err
}

// Linked reports whether there is a link to a node, without asking for one.
func (m *Mux) Linked(to wire.NodeID) bool { return m.Status(to).Connected }

// visit brings a question and has done called with the answer.
func (m *Mux) visit(ctx context.Context, to wire.NodeID, question []byte, done func([]byte, error)) {
	own := m.hello()
	own.visit = true
	conn, _, err := m.dial(ctx, to, m.resolver.Resolve(to), own)
	if err != nil {
		done(nil, unavailable(to, err))
		return
	}
	defer func() { _ = conn.Close(transport.CloseNormal, "") }()
	defer context.AfterFunc(ctx, func() { _ = conn.Close(transport.CloseTimeout, "no answer") })()
	_ = conn.SetReadDeadline(time.Time{})
	conn.SetReadLimit(MaxMessageBytes)
	err = conn.WriteFrames([][]byte{question})
	var answer message
	if err == nil {
		answer, err = readAlone(conn)
	}
	switch {
	case err != nil:
		m.endedBy(to, err)
		done(nil, unavailable(to, err))
	case answer.kind == kindFailure:
		done(nil, decodeError(answer.body))
	case answer.kind == kindAnswer:
		done(bytes.Clone(answer.body), nil)
	default:
		done(nil, unavailable(to, fmt.Errorf("%w: kind %d for an answer", errMessage, answer.kind)))
	}
}

// receive answers a visit.
func (m *Mux) receive(ctx context.Context, conn transport.NodeConn, theirs hello) {
	defer func() { _ = conn.Close(transport.CloseNormal, "") }()
	question, err := readAlone(conn)
	if err != nil || question.kind != kindCall {
		return // the dialer has given it up
	}
	// An earlier version would not understand the refusal.
	if m.opts.CheckVisits && theirs.process.id != 0 && !m.admit(ctx, &newcomer{hello: theirs, conn: conn}) {
		return
	}
	answer := make(chan []byte, 1) // for the first reply
	var replied atomic.Bool
	m.handler.Call(conn.Peer(), question.method, bytes.Clone(question.body), func(body []byte, err error) {
		switch {
		case replied.Swap(true):
		case err != nil:
			answer <- alone(appendID(nil, kindFailure, 0), encodeError(err))
		default:
			answer <- alone(appendID(nil, kindAnswer, 0), body)
		}
	})
	select {
	case frame := <-answer:
		_ = conn.SetWriteDeadline(time.Now().Add(m.opts.WriteTimeout))
		_ = conn.WriteFrames([][]byte{frame})
	case <-ctx.Done():
	}
}

// alone makes a frame of one message.
func alone(head, body []byte) []byte {
	frame := bin.AppendUvarint(nil, uint64(len(head)+len(body)))
	return append(append(frame, head...), body...)
}

func readAlone(conn transport.Conn) (message, error) {
	frame, err := conn.ReadFrame()
	if err != nil {
		return message{}, err
	}
	m, rest, err := nextMessage(frame)
	if err == nil && len(rest) > 0 {
		err = fmt.Errorf("%w: more than one in a visit", errMessage)
	}
	if err != nil {
		return message{}, err
	}
	return decodeMessage(m)
}
