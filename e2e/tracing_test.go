//go:build e2e

package e2e

import (
	"bytes"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"

	commonpb "go.opentelemetry.io/proto/otlp/common/v1"
	tracepb "go.opentelemetry.io/proto/otlp/trace/v1"
	"google.golang.org/protobuf/proto"

	"github.com/quorate/quorate/client"
	"github.com/quorate/quorate/wire"
)

// reconfigure restarts a node with more sections in its configuration.
func (c *Cluster) reconfigure(i int, sections string, flags ...string) {
	c.t.Helper()
	path := filepath.Join(c.Nodes[i].Dir, "quorate.toml")
	if err := os.WriteFile(path, append(must[[]byte](c.t)(os.ReadFile(path)), "\n"+sections...), 0o600); err != nil {
		c.t.Fatal(err)
	}
	c.Kill(i)
	c.Restart(i, flags...)
}

// collector keeps the spans that it receives, as "name@node" and the message id or error.
type collector struct {
	t     *testing.T
	mu    sync.Mutex
	spans map[string]*tracepb.Span
}

const tracedText = "words that no span may hold"

func (c *collector) ServeHTTP(_ http.ResponseWriter, r *http.Request) {
	var data tracepb.TracesData
	body, err := io.ReadAll(r.Body)
	if err != nil || r.URL.Path != "/v1/traces" {
		return // it is the webhook too
	}
	if proto.Unmarshal(body, &data) != nil || bytes.Contains(body, []byte(tracedText)) {
		c.t.Errorf("the collector got %q", body)
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	for _, batch := range data.GetResourceSpans() {
		node := attribute(batch.GetResource().GetAttributes(), "service.instance.id")
		for _, s := range batch.GetScopeSpans()[0].GetSpans() {
			c.spans[s.GetName()+"@"+node+" "+attribute(s.GetAttributes(), "messaging.message.id")+attribute(s.GetAttributes(), "error.type")] = s
		}
	}
}

func attribute(all []*commonpb.KeyValue, key string) string {
	if i := slices.IndexFunc(all, func(a *commonpb.KeyValue) bool { return a.GetKey() == key }); i >= 0 {
		return all[i].GetValue().GetStringValue()
	}
	return ""
}

// TestTracing follows a message from one edge through a storage node to another edge and a webhook.
func TestTracing(t *testing.T) {
	slow(t)
	t.Parallel()
	got := &collector{t: t, spans: map[string]*tracepb.Span{}}
	server := httptest.NewServer(got)
	t.Cleanup(server.Close)
	c := Start(t, "--nodes", "1", "--edges", "2")
	c.Run(nil, "app", "set", "events.webhook="+server.URL+"/events", "events.secret=whsec_"+strings.Repeat("A", 44))
	for i := range c.Nodes {
		c.reconfigure(i, fmt.Sprintf("[tracing]\nendpoint = %q\n", server.URL))
	}
	tom, jerry := c.signIn(c.HTTP(1), "tom", nil), c.signIn(c.HTTP(2), "jerry", nil)
	conv := wire.ConversationID(strings.Fields(c.Run(nil, "conversation", "create", "--as", "tom", "--members", "jerry"))[0])
	must[*client.Subscription](t)(jerry.Conversation(conv).Subscribe(t.Context(), 0))
	sent, err := tom.Conversation(conv).Send(t.Context(), client.Draft{Body: []byte(tracedText)})
	if err != nil {
		t.Fatal(err)
	}
	span := func(key string) (s *tracepb.Span) {
		c.await("the span "+key+" arrives", func() bool {
			got.mu.Lock()
			defer got.mu.Unlock()
			s = got.spans[key]
			return s != nil
		})
		return s
	}
	root := span("send@e1 " + string(sent.ID))
	for _, step := range []string{"commit@n1 ", "deliver@e2 ", "notify@n1 "} {
		s := span(step + string(sent.ID))
		if !bytes.Equal(s.GetTraceId(), root.GetTraceId()) || !bytes.Equal(s.GetParentSpanId(), root.GetSpanId()) || s.GetEndTimeUnixNano() < root.GetStartTimeUnixNano() {
			t.Errorf("%v does not follow %v", s, root)
		}
	}
	_, err = tom.Conversation("missing").Send(t.Context(), client.Draft{Body: []byte(tracedText)})
	if s := span("send@e1 not found"); err == nil || s.GetStatus().GetCode() != tracepb.Status_STATUS_CODE_ERROR {
		t.Errorf("a send that ended with %v has the span %v", err, s)
	}
}
