package chat

import (
	"context"
	"encoding/json"
	"fmt"

	"github.com/quorate/quorate/node/internal/protocol"
	"github.com/quorate/quorate/node/internal/query"
	"github.com/quorate/quorate/shard/state"
	"github.com/quorate/quorate/wire"
)

// question goes to one shard, in JSON. One of its parts is set.
type question struct {
	Desk      *state.DeskQuery    `json:",omitempty"`
	Labels    bool                `json:",omitempty"`
	Approvals bool                `json:",omitempty"`
	Calls     *callQuery          `json:",omitempty"`
	Contacts  *state.ContactQuery `json:",omitempty"`

	Glances []wire.ConversationID `json:",omitempty"`
	Full    bool                  `json:",omitempty"`

	Persons []wire.UserID  `json:",omitempty"`
	Widest  state.Audience `json:",omitempty"`
}

// GeneralQuery carries any question. Its response is the answer itself from a local replica, and a
// json.RawMessage from another node.
var GeneralQuery = &query.Kind[question, any]{Name: "chat", Formats: []query.Format[question, any]{{ //nolint:gochecknoglobals // a kind of query
	Number: query.ChatJSON, Request: query.JSON[question](),
	Response: query.Codec[any]{Append: query.JSON[any]().Append, Decode: func(b []byte) (any, error) { return json.RawMessage(b), nil }},
}}}

// Execute answers an encoded question of a user from a shard's state.
func Execute(st *state.State, app wire.AppID, user wire.UserID, encoded []byte) ([]byte, error) {
	var q question
	if err := json.Unmarshal(encoded, &q); err != nil {
		return nil, wire.Errorf(wire.CodeInvalid, "", "decode a question: %v", err)
	}
	answer, err := AnswerGeneral(st, query.Header{App: app, User: user}, q)
	if err != nil {
		return nil, protocol.FromRefusal("", err)
	}
	return json.Marshal(answer)
}

// AnswerGeneral is the handler of [GeneralQuery].
func AnswerGeneral(st *state.State, h query.Header, q question) (answer any, err error) {
	switch app, user := h.App, h.User; {
	case q.Desk != nil:
		answer, err = st.Chats.Desk(app, user, q.Desk)
	case q.Labels:
		answer, err = st.Chats.Labels(app, user)
	case q.Calls != nil:
		answer, err = q.Calls.answer(st, app, user)
	case q.Approvals:
		answer, err = st.Groups.Approvals(app, user)
	case q.Contacts != nil:
		answer, err = st.People.Contacts(app, user, q.Contacts)
	case q.Glances != nil:
		answer, err = st.Chats.Glances(app, user, q.Glances, q.Full)
	case q.Persons != nil:
		answer, err = st.People.Persons(app, user, q.Persons, q.Widest)
	default:
		err = wire.Errorf(wire.CodeInvalid, "", "this node does not know the question")
	}
	return answer, err
}

// typedHost is a [Host] that runs typed queries, as a node does.
type typedHost interface{ Queries() query.Client }

// queryShard sends a query to the shard of a conversation or user. A host without typed queries gets
// the kind's first format, which must be a question in JSON: {Number: query.ChatJSON, Borrowed: true}.
func queryShard[Request, Response any, S ~string](ctx context.Context, c Client, kind *query.Kind[Request, Response], root S, request Request) (none Response, _ error) {
	if host, ok := c.Host.(typedHost); ok {
		return query.One(ctx, host.Queries(), kind, query.To(c.App, c.User, root), request)
	}
	encoded, err := kind.Formats[0].Request.Append(nil, request)
	if err == nil {
		encoded, err = c.Host.Question(ctx, c.App, c.User, string(root), encoded)
	}
	if err != nil {
		return none, err
	}
	return kind.Formats[0].Response.Decode(encoded)
}

// ask sends a [GeneralQuery]. A must be the very type that [AnswerGeneral] returns for the question.
func ask[A any, S ~string](ctx context.Context, c Client, root S, q *question) (answer A, _ error) {
	response, err := queryShard(ctx, c, GeneralQuery, root, *q)
	if local, ok := response.(A); ok || err != nil {
		return local, err
	}
	encoded, _ := response.(json.RawMessage)
	if err := json.Unmarshal(encoded, &answer); err != nil {
		return answer, fmt.Errorf("decode the answer to a question: %w", err)
	}
	return answer, nil
}
