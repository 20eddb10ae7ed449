package httpfront

import (
	"bufio"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"testing"
	"time"
)

func TestFullPortAnswersLiveness(t *testing.T) {
	t.Parallel()
	const most = 48 // and 4 spare sockets
	server := httptest.NewUnstartedServer(http.HandlerFunc(func(http.ResponseWriter, *http.Request) {}))
	server.Listener = LimitClients(server.Config, most, func() {}).Apply(server.Listener)
	server.Start()
	defer server.Close()
	dial := func() net.Conn {
		conn, err := new(net.Dialer).DialContext(t.Context(), "tcp", server.Listener.Addr().String())
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { _ = conn.Close() })
		_ = conn.SetDeadline(time.Now().Add(time.Minute))
		return conn
	}
	get := func(conn net.Conn, path string, status int, closes bool) {
		t.Helper()
		fmt.Fprintf(conn, "GET %s HTTP/1.1\r\nHost: node\r\n\r\n", path)
		resp, err := http.ReadResponse(bufio.NewReader(conn), nil)
		if err != nil || resp.Body.Close() != nil || resp.StatusCode != status || resp.Close != closes {
			t.Fatalf("%s: %+v, %v", path, resp, err)
		}
	}
	var last net.Conn
	for range most {
		last = dial()
	}
	get(dial(), "/livez", http.StatusOK, true)
	get(dial(), "/readyz", http.StatusServiceUnavailable, true)
	if _, err := dial().Read(make([]byte, 1)); !errors.Is(err, io.EOF) {
		t.Errorf("a silent client keeps a spare socket: %v", err)
	}
	get(last, "/readyz", http.StatusOK, false)
}
