package tunnel

import (
	"io"
	"net"
	"sync"

	"github.com/quorate/quorate/transport/mux"
)

// bridge copies between a stream and one end of a [net.Pipe], whose other end has the deadlines that
// package http needs. It returns when either is closed, and what that side had sent is passed on.
//
// A direction that cannot deliver discards, and leaves the closing to the other. So a response that
// comes before the end of an upload is not lost.
func bridge(stream *mux.Stream, pipe net.Conn) {
	var sending sync.WaitGroup
	defer sending.Wait()
	sending.Go(func() {
		_, _ = io.Copy(streamWriter{stream}, pipe) // it ends with the pipe
		_ = stream.Close()
	})
	for {
		message, err := stream.Recv()
		if err != nil {
			_ = pipe.Close()
			return
		}
		_, _ = pipe.Write(message)
	}
}

type streamWriter struct{ stream *mux.Stream }

// Write implements io.Writer.
func (w streamWriter) Write(p []byte) (int, error) {
	_ = w.stream.Send(p) // see bridge
	return len(p), nil
}
