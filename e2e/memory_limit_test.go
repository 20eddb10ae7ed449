//go:build e2e

package e2e

import (
	"bytes"
	"context"
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"fmt"
	"image"
	"image/png"
	"net/http"
	"os"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/client"
	"github.com/quorate/quorate/internal/memlimit"
	"github.com/quorate/quorate/wire"
)

// TestMemoryLimit gives one node of three the minimum memory, and fills it with messages, photos, sessions and large requests.
// GOMEMLIMIT stands in for a container's limit. The test samples the node's anonymous memory, which the kernel could
// not take back.
func TestMemoryLimit(t *testing.T) {
	slow(t)
	m := &memoryRun{Cluster: Start(t, "--app-setting", "leanmessage.rest.open=on"), trust: &tls.Config{RootCAs: x509.NewCertPool(), MinVersion: tls.VersionTLS13}}
	m.trust.RootCAs.AppendCertsFromPEM(sure(os.ReadFile(m.CA())))
	m.Kill(0)
	t.Setenv("GOMEMLIMIT", fmt.Sprint(memlimit.Minimum))
	m.Restart(0)
	m.awaitHealth(t)
	m.watchPeak()

	first := sure(m.dial("ann", m.HTTP))
	defer func() { _ = first.Close() }()
	chat := first.Conversation(sure(first.Create(t.Context(), client.NewConversation{})).ID)
	m.sendMessages(chat)
	m.sendPhotos(chat)
	sessions := m.fill()
	m.sendMessages(chat)
	m.sendPhotos(chat)
	m.readLargePages()

	report, _ := m.Try(nil, "doctor")
	log := string(sure(os.ReadFile(m.log(0))))
	for _, text := range []string{"refuses sign-ins", "too small for"} {
		if !strings.Contains(report, text) || !strings.Contains(log, text) {
			t.Errorf("the log or the doctor does not say %q:\n%s", text, report)
		}
	}
	inParallel(len(sessions), 32, func(i int) { _ = sessions[i].Close() })
	m.awaitSignIn()
	if t.Logf("at most %d MiB", m.peak.Load()>>20); m.peak.Load() == 0 || m.peak.Load() > memlimit.Minimum || first.Node() != m.small() {
		t.Errorf("the node has passed its limit, or has lost its first client to %s", first.Node())
	}
}

type memoryRun struct {
	*Cluster

	trust *tls.Config
	peak  atomic.Int64
}

func (m *memoryRun) small() wire.NodeID { return wire.NodeID(m.Nodes[0].Name) }

func (m *memoryRun) watchPeak() {
	var watching sync.WaitGroup
	m.t.Cleanup(watching.Wait)
	watching.Go(func() {
		for tick := time.Tick(10 * time.Millisecond); m.t.Context().Err() == nil; <-tick {
			m.peak.Store(max(m.peak.Load(), memoryOf(m.Nodes[0].PID, "RssAnon")))
		}
	})
}

// dial signs in at the small node, or else at another.
func (m *memoryRun) dial(user string, address func(node int) string) (*client.Client, error) {
	ctx, cancel := context.WithTimeout(m.t.Context(), time.Minute)
	defer cancel()
	return client.Dial(ctx, client.Options{
		Servers: []string{address(0), address(1)}, TLS: m.trust, App: wire.AppID(m.App.ID), Key: m.App.Key, User: wire.UserID(user), Silence: time.Minute,
	})
}

// sendMessages sends 48 MB, which fill the stores' buffers several times.
func (m *memoryRun) sendMessages(chat *client.Conversation) {
	inParallel(12_000, 32, func(int) {
		body := make([]byte, 2000)
		_, _ = rand.Read(body)
		sure(chat.Send(m.t.Context(), client.Text(fmt.Sprintf("%x", body))))
	})
	m.t.Logf("after messages: at most %d MiB", m.peak.Load()>>20)
}

// sendPhotos sends progressive JPEGs of 12 megapixels and 8 MB, and a PNG that the node cannot decode within its budget.
func (m *memoryRun) sendPhotos(chat *client.Conversation) {
	send := func(name string, file []byte) client.FileLink {
		element := sure(chat.Upload(m.t.Context(), client.Upload{Name: name, Content: bytes.NewReader(file), Size: int64(len(file))}))
		sure(chat.Send(m.t.Context(), client.Draft{Elements: []client.Element{element}}))
		links, _, err := chat.FileLinks(m.t.Context(), element.Image.FileID)
		if err != nil || len(links) != 1 || links[0].Original.Size != int64(len(file)) {
			panic(fmt.Sprintf("the links of %s: %v, %v", name, links, err))
		}
		return links[0]
	}
	var thumbnails atomic.Int64
	inParallel(6, 3, func(int) {
		if send("photo.jpg", progressivePhoto()).Large.Height == 720 {
			thumbnails.Add(1)
		}
	})
	var drawing bytes.Buffer
	if err := png.Encode(&drawing, image.NewNRGBA(image.Rect(0, 0, 4000, 3000))); err != nil {
		m.t.Fatal(err)
	}
	if link := send("drawing.png", drawing.Bytes()); link.Thumbnail.URL != "" || thumbnails.Load() == 0 { // a busy machine gives some up
		m.t.Errorf("%d photos have thumbnails, and the drawing has %+v", thumbnails.Load(), link.Thumbnail)
	}
	m.t.Logf("after photos: at most %d MiB", m.peak.Load()>>20)
}

// readLargePages requests the largest responses of the REST API, one at a time.
func (m *memoryRun) readLargePages() {
	rest := &limitsRun{Cluster: m.Cluster, client: &http.Client{Timeout: time.Minute, Transport: &http.Transport{DisableKeepAlives: true}}}
	for range 24 {
		rest.must(call{method: http.MethodPost, path: "/1.1/classes/Text", body: `{"text":` + largestText() + `}`})
	}
	m.t.Logf("after large objects: at most %d MiB", m.peak.Load()>>20)
	for path, want := range map[string]string{"classes/Text?limit=24": "400 memory limit", "classes/Text?limit=5": "200", "scan/classes/Text?limit=24": "200"} {
		page := call{path: "/1.1/" + path, master: true}
		m.await(path+" is answered", func() bool { return wanted(rest.do(page), want) })
		m.t.Logf("after %s: at most %d MiB", path, m.peak.Load()>>20)
	}
}

// progressivePhoto returns a gray picture in three channels without subsampling, followed by random bytes.
func progressivePhoto() []byte {
	const width, height = 4032, 3024
	segment := func(marker byte, data ...byte) []byte {
		return append([]byte{0xff, marker, 0, byte(len(data) + 2)}, data...)
	}
	trailer := make([]byte, 8<<20)
	_, _ = rand.Read(trailer)
	return slices.Concat([]byte{0xff, 0xd8},
		segment(0xdb, append([]byte{0}, bytes.Repeat([]byte{1}, 64)...)...),
		segment(0xc2, 8, height>>8, height&255, width>>8, width&255, 3, 1, 0x11, 0, 2, 0x11, 0, 3, 0x11, 0),
		segment(0xc4, append([]byte{0, 1}, make([]byte, 16)...)...),
		segment(0xda, 3, 1, 0, 2, 0, 3, 0, 0, 0, 0), make([]byte, width*height/64*3/8), []byte{0xff, 0xd9}, trailer)
}

// fill signs users in over WebSocket and QUIC, until 500 have had to go to the other node. They watch their chat lists.
func (m *memoryRun) fill() (sessions []*client.Client) {
	const maxSessions, overflow = 15_000, 500
	var mu sync.Mutex
	var elsewhere atomic.Int64
	inParallel(maxSessions, 32, func(i int) {
		if elsewhere.Load() >= overflow {
			return
		}
		address := m.HTTP
		if i%8 == 0 {
			address = m.QUIC
		}
		q := sure(m.dial(fmt.Sprint("user", i), address))
		m.t.Cleanup(func() { _ = q.Close() })
		if err := q.Chats().Watch(m.t.Context(), 20); err != nil {
			m.t.Errorf("watch the chat list: %v", err)
		}
		if q.Node() != m.small() {
			elsewhere.Add(1)
		}
		mu.Lock()
		defer mu.Unlock()
		sessions = append(sessions, q)
	})
	admitted := len(sessions) - int(elsewhere.Load())
	if m.t.Logf("after %d sessions: at most %d MiB", admitted, m.peak.Load()>>20); admitted < 1000 || elsewhere.Load() < overflow {
		m.t.Fatalf("the node has admitted %d sessions, and refused %d", admitted, elsewhere.Load())
	}
	return sessions
}

func (m *memoryRun) awaitSignIn() {
	for deadline, tick := time.Now().Add(2*time.Minute), time.Tick(500*time.Millisecond); time.Now().Before(deadline); <-tick {
		q := sure(m.dial("late", m.HTTP))
		at := q.Node()
		if _ = q.Close(); at == m.small() {
			return
		}
	}
	m.t.Error("the node still refuses sign-ins after its clients have left")
}
