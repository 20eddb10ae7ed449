// Package query sends typed queries to shards, and serves them. A feature declares a [Kind], and
// node/shard_queries.go has the table that gives each kind its handler.
//
// Invariants:
//
//   - A replica on the caller's node answers without any encoding. So a handler must not modify or retain its request,
//     and its response must not share memory with a cache.
//   - Between nodes, a query uses the newest format that the cluster's format level allows.
//   - Every query goes through the router, which counts it and makes the read linearizable.
//   - A shard never answers for ids that a split has moved to another shard: [Each] regroups them.
package query

import (
	"encoding/json"
	"slices"

	"google.golang.org/protobuf/proto"
)

// Kind is one kind of query. It is identified by its pointer, and is immutable.
type Kind[Request, Response any] struct {
	Name    string                      // used in errors, and as the name of its golden file
	Formats []Format[Request, Response] // the oldest first
}

// Format is one encoding of a kind between nodes.
type Format[Request, Response any] struct {
	Number byte   // the first byte of the request; see numbers.go
	Level  uint32 // the format level from which it replaces the format before it
	// Borrowed means that Number belongs to another kind, whose handler serves the requests in this format.
	Borrowed bool

	Request  Codec[Request]
	Response Codec[Response]
}

// NewKind returns a kind with one format.
func NewKind[Request, Response any](name string, number byte, request Codec[Request], response Codec[Response]) *Kind[Request, Response] {
	return &Kind[Request, Response]{Name: name, Formats: []Format[Request, Response]{{Number: number, Request: request, Response: response}}}
}

// WithBinary returns a kind that also has the [Binary] format, from [BinaryLevel] on.
func (k *Kind[Request, Response]) WithBinary(number byte) *Kind[Request, Response] {
	format := Format[Request, Response]{Number: number, Level: BinaryLevel, Request: Binary[Request](), Response: Binary[Response]()}
	return &Kind[Request, Response]{Name: k.Name, Formats: append(slices.Clip(k.Formats), format)}
}

// FormatAt returns the format that nodes send at a format level.
func (k *Kind[Request, Response]) FormatAt(level uint32) *Format[Request, Response] {
	i := len(k.Formats) - 1
	for i > 0 && k.Formats[i].Level > level {
		i--
	}
	return &k.Formats[i]
}

// Codec encodes and decodes a request or a response. What it decodes may share memory with its input.
type Codec[T any] struct {
	Append func([]byte, T) ([]byte, error)
	Decode func([]byte) (T, error)
}

// JSON returns the codec of package encoding/json.
func JSON[T any]() Codec[T] {
	return Codec[T]{
		Append: func(b []byte, v T) ([]byte, error) {
			encoded, err := json.Marshal(&v)
			if b == nil {
				return encoded, err
			}
			return append(b, encoded...), err
		},
		Decode: func(b []byte) (v T, _ error) {
			err := json.Unmarshal(b, &v)
			return v, err
		},
	}
}

// Proto returns the codec of a protobuf message.
func Proto[T any, P interface {
	*T
	proto.Message
}]() Codec[P] {
	return Codec[P]{
		Append: func(b []byte, m P) ([]byte, error) { return proto.MarshalOptions{}.MarshalAppend(b, m) },
		Decode: func(b []byte) (P, error) {
			m := P(new(T))
			return m, proto.Unmarshal(b, m)
		},
	}
}

// Custom returns the codec of an encoding that cannot fail.
func Custom[T any](encode func(T) []byte, decode func([]byte) (T, error)) Codec[T] {
	return Codec[T]{Append: func(b []byte, v T) ([]byte, error) { return append(b, encode(v)...), nil }, Decode: decode}
}
