// Package query sends typed queries to shards, and serves them. A feature declares a [Kind], and
// node/shard_queries.go has the table that gives each kind its handler.
//
// What always holds:
//
//   - A replica on the caller's node answers without any encoding. So a handler must not change or
//     keep its request, and its response must not share memory with a cache.
//   - Between nodes, a query has the newest format that the cluster's format level allows.
//   - Every query passes the router, which counts it and makes the read linearizable.
//   - No shard answers for ids that a split has given to another: [Each] groups them again.
package query

import "encoding/json"

// Kind is one kind of query. It is identified by its address, and never changed.
type Kind[Request, Response any] struct {
	Name    string                      // for errors, and of its golden file
	Formats []Format[Request, Response] // the oldest first
}

// Format is one encoding of a kind between nodes.
type Format[Request, Response any] struct {
	Number byte   // the first byte of the request; see numbers.go
	Level  uint32 // the format level from which it replaces the format before it
	// Borrowed marks the number as another kind's, whose handler serves what is sent in this format.
	Borrowed bool

	Request  Codec[Request]
	Response Codec[Response]
}

func (k *Kind[Request, Response]) formatAt(level uint32) *Format[Request, Response] {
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
