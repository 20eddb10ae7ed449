package shardclient

import (
	"context"
	"encoding/json"
	"errors"

	"google.golang.org/protobuf/proto"

	"github.com/quorate/quorate/node/ask"
	"github.com/quorate/quorate/node/internal/peer"
	"github.com/quorate/quorate/node/internal/protocol"
	"github.com/quorate/quorate/node/internal/query"
	"github.com/quorate/quorate/node/route"
	"github.com/quorate/quorate/shard/kernel"
	"github.com/quorate/quorate/wire"
	"github.com/quorate/quorate/wire/bin"
	"github.com/quorate/quorate/wire/pb"
)

// QueryFrame sends a request of the native protocol to the shard of root, and returns the encoded
// frame of the response. With atLeast, any replica that has this offset may answer.
func (c *Client) QueryFrame(ctx context.Context, caller *protocol.Caller, root string, atLeast wire.Offset, req *pb.Request) ([]byte, error) {
	encoded, err := proto.MarshalOptions{}.MarshalAppend([]byte{peer.QueryNative}, req)
	if err != nil {
		return nil, wire.Errorf(wire.CodeInvalid, "", "encode request: %v", err)
	}
	return c.opts.Router.Query(ctx, route.Query{
		Slot: wire.SlotOf(caller.App, root), App: caller.App, User: caller.User, Request: encoded, AtLeast: atLeast,
	})
}

// Query is a linearizable [Client.QueryFrame] that decodes the response.
func (c *Client) Query(ctx context.Context, caller protocol.Caller, root string, req *pb.Request) (*pb.Response, error) {
	encoded, err := c.QueryFrame(ctx, &caller, root, 0, req)
	if err != nil {
		return nil, err
	}
	frame := &pb.ServerFrame{}
	err = proto.Unmarshal(encoded, frame)
	return frame.GetResponse(), err
}

// RawQuery sends an encoded query of one of the kinds in package peer to the shard of q.Slot.
func (c *Client) RawQuery(ctx context.Context, kind byte, q route.Query) ([]byte, error) {
	q.Request = append([]byte{kind}, q.Request...)
	return c.opts.Router.Query(ctx, q)
}

// CountLoginAttempts sends a request of package people to the node that counts the failed logins
// of a name. A node of an earlier release refuses it.
func (c *Client) CountLoginAttempts(ctx context.Context, app wire.AppID, name string, request []byte) ([]byte, error) {
	return c.RawQuery(ctx, peer.QueryLoginAttempts, route.Query{Slot: wire.SlotOf(app, name), App: app, Request: request})
}

// Ask implements [door.Log].
func (c *Client) Ask(ctx context.Context, app wire.AppID, user wire.UserID, root string, r *ask.Request) (*ask.Answer, error) {
	a, err := c.AskSlot(ctx, route.Query{Slot: wire.SlotOf(app, root), App: app, User: user}, r)
	return admitted(ctx, a, err)
}

// AskSlot sends a request of package ask to the shard of q.Slot.
func (c *Client) AskSlot(ctx context.Context, q route.Query, r *ask.Request) (*ask.Answer, error) {
	r, err := withAllowance(ctx, r)
	if err != nil {
		return nil, err
	}
	if q.Request, err = json.Marshal(r); err != nil {
		return nil, wire.Errorf(wire.CodeInvalid, "", "encode a query: %v", err)
	}
	if err := c.AcquirePage(ctx); err != nil {
		return nil, err
	}
	defer c.ReleasePage()
	var a *ask.Answer
	encoded, err := c.RawQuery(ctx, peer.QueryJSON, q)
	if err == nil {
		a, err = decodeJSONResponse(encoded)
	}
	chargeQuery(ctx, r, q.Request, encoded, searchWork(r, a, err))
	return a, err
}

// Divide implements [door.Log].
func (c *Client) Divide(app wire.AppID, roots []string) [][]string {
	return c.Queries().Divide(app, roots)
}

// Queries returns the client for typed queries.
func (c *Client) Queries() query.Client {
	return query.Client{Router: c.opts.Router, Table: c.opts.Table}
}

// The response to a query of kind peer.QueryJSON is
//
//	| version 1 | refusal, 1 | text | the answer in JSON, unless it was refused |
const jsonResponseVersion = 1

var errMalformedResponse = &wire.Error{Code: wire.CodeInternal, Text: "a malformed response from another node"}

// ServeJSON is the shard's side of [Client.AskSlot].
func ServeJSON(ctx context.Context, from ask.Source, q route.Query) ([]byte, error) {
	answer, err := ask.Execute(ctx, from, q.App, q.User, q.Request)
	if refused, ok := errors.AsType[*kernel.RefusedError](err); ok {
		return bin.AppendString([]byte{jsonResponseVersion, byte(refused.Refusal)}, refused.Text), nil
	}
	if err != nil {
		return nil, err
	}
	return append(bin.AppendString([]byte{jsonResponseVersion, byte(kernel.None)}, ""), answer...), nil
}

func decodeJSONResponse(b []byte) (*ask.Answer, error) {
	r := bin.NewReader(b)
	version, refusal, text := r.Byte(), kernel.Refusal(r.Byte()), r.String()
	body := r.Rest()
	switch {
	case r.Close() != nil || version != jsonResponseVersion:
		return nil, errMalformedResponse
	case refusal != kernel.None:
		return nil, &kernel.RefusedError{Refusal: refusal, Text: text}
	}
	a := &ask.Answer{}
	if err := json.Unmarshal(body, a); err != nil {
		return nil, errMalformedResponse
	}
	return a, nil
}
