package node

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"sync"

	"github.com/quorate/quorate/node/route"
	"github.com/quorate/quorate/transport/mux"
	"github.com/quorate/quorate/wire"
)

// callJSON asks another node something that is seldom asked.
func callJSON[T any](ctx context.Context, nodes caller, to wire.NodeID, method uint8, question any) (answer T, err error) {
	body, err := json.Marshal(question)
	if err == nil {
		body, err = nodes.Call(ctx, to, method, body)
	}
	if err == nil {
		err = json.Unmarshal(body, &answer)
	}
	return answer, err
}

// errand is callJSON for what takes as long as it takes: it has a stream, whose end ends the work.
func errand[T any](ctx context.Context, nodes *mux.Mux, to wire.NodeID, method uint8, question any) (answer T, _ error) {
	stream, err := openJSON(ctx, nodes, to, method, question)
	if err != nil {
		return answer, err
	}
	defer func() { _ = stream.Close() }()
	defer context.AfterFunc(ctx, func() { _ = stream.Close() })()
	if answer, err = receiveJSON[T](stream); err != nil {
		return answer, fmt.Errorf("node %s: %w", to, err)
	}
	return answer, nil
}

// serveErrand is the other side.
func serveErrand[Q, A any](ctx context.Context, body []byte, stream *mux.Stream, work func(context.Context, Q) (A, error)) {
	var question Q
	var answer A
	err := json.Unmarshal(body, &question)
	if err == nil {
		answer, err = work(ctx, question)
	}
	_ = sendJSON(stream, answer, err) // else nobody waits for it
}

func openJSON(ctx context.Context, nodes *mux.Mux, to wire.NodeID, method uint8, question any) (*mux.Stream, error) {
	if to == "" {
		return nil, errors.New("it has no leader")
	}
	body, err := json.Marshal(question)
	if err != nil {
		return nil, err
	}
	return nodes.Open(ctx, to, method, body)
}

// outcome is an answer on such a stream.
type outcome[T any] struct {
	Answer T      `json:"answer"`
	Error  string `json:"error,omitempty"`
}

func sendJSON[T any](stream *mux.Stream, answer T, failed error) error {
	o := outcome[T]{Answer: answer}
	if failed != nil {
		o.Error = failed.Error()
	}
	text, err := json.Marshal(o)
	if err != nil {
		return err
	}
	return stream.Send(text)
}

func receiveJSON[T any](stream *mux.Stream) (T, error) {
	var o outcome[T]
	text, err := stream.Recv()
	if err == nil {
		err = json.Unmarshal(text, &o)
	}
	if o.Error != "" {
		err = errors.New(o.Error)
	}
	return o.Answer, err
}

// errand serves such a stream. The node ends the work, and waits for that, before it closes its replicas.
func (h *peerHandler) errand(ctx context.Context, method uint8, body []byte, stream *mux.Stream) {
	n := (*Node)(h)
	defer context.AfterFunc(n.backend.ctx, func() { _ = stream.Close() })()
	done := make(chan struct{})
	if n.backend.tasks.Go(func() {
		defer close(done)
		switch method {
		case route.MethodCopy:
			copying{n}.serve(ctx, body, stream)
		case route.MethodErase:
			serveErrand(ctx, body, stream, erasing{n}.sweep)
		case route.MethodPurge:
			serveErrand(ctx, body, stream, erasing{n}.purge)
		case route.MethodCheck:
			serveErrand(ctx, body, stream, scrubbing{n}.check)
		case route.MethodVitals:
			serveErrand(ctx, body, stream, doctor{n}.vitals)
		}
	}) {
		<-done
	}
}

// onAll does something for each of some, all at once.
func onAll[T any](some []T, do func(i int, one T) error) error {
	errs := make([]error, len(some))
	var all sync.WaitGroup
	for i, one := range some {
		all.Go(func() { errs[i] = do(i, one) })
	}
	all.Wait()
	return errors.Join(errs...)
}
