package leancloud

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/netip"
	"strings"
	"time"

	"github.com/quorate/quorate/outbound"
)

const (
	fileTries = 4           // a file is asked for so often in a run
	fileStall = time.Minute // without a byte
)

// downloader saves what a URL leads to. It never sends the app's id or keys, so it costs no
// quota either.
type downloader struct {
	api    *api
	folder *folder
	http   *http.Client
}

func newDownloader(a *api, d *folder) *downloader {
	transport := a.transport()
	transport.DialContext = newGuard(a.Server, a.FileDomain).DialContext
	transport.MaxIdleConnsPerHost = a.Parallel
	transport.DisableCompression = true // the bytes are kept as they are stored
	return &downloader{api: a, folder: d, http: &http.Client{Transport: transport}}
}

// get downloads a file of at most limit bytes, and tries again while that may help.
func (d *downloader) get(ctx context.Context, from, name string, limit int64) (measured, error) {
	for try := 1; ; try++ {
		m, err := d.once(ctx, from, name, limit)
		if ctx.Err() != nil {
			return m, context.Cause(ctx)
		}
		r := refusalOf(err)
		if r == nil || try == fileTries || !r.again() {
			return m, err
		}
		if err := d.api.sleep(ctx, d.api.pauseAfter(r, try)); err != nil {
			return m, err
		}
	}
}

// once writes a file as a whole. It goes on as long as bytes come.
func (d *downloader) once(ctx context.Context, from, name string, limit int64) (m measured, err error) {
	ctx, cancel := context.WithCancelCause(ctx)
	defer cancel(nil)
	stalled := time.AfterFunc(fileStall, func() { cancel(fmt.Errorf("nothing came in %v", fileStall)) })
	defer stalled.Stop()
	shown, _, _ := strings.Cut(from, "?") // the query of a link may be its secret
	r, err := http.NewRequestWithContext(ctx, http.MethodGet, from, http.NoBody)
	if err != nil || !isDownload(r.URL) {
		return m, &refusal{status: incomplete, text: fmt.Sprintf("%.200q is not a URL", shown)}
	}
	answer, err := d.http.Do(r)
	if errors.Is(err, outbound.ErrPrivate) {
		return m, &refusal{status: incomplete, text: privateAddress(shown, err)}
	}
	if err != nil {
		return m, &refusal{path: shown, text: causeOf(ctx, err)}
	}
	defer func() { _ = answer.Body.Close() }() // only read
	if answer.StatusCode != http.StatusOK {
		return m, &refusal{path: shown, status: answer.StatusCode, after: retryAfter(answer.Header), download: true}
	}
	hash := sha256.New()
	body := &download{from: io.LimitReader(answer.Body, limit+1), alive: func() { stalled.Reset(fileStall) }}
	err = d.folder.replace(name, func(w io.Writer) error {
		if m.bytes, err = io.Copy(io.MultiWriter(w, hash), body); m.bytes > limit {
			return &refusal{status: incomplete, text: fmt.Sprintf("%.200s has more than %d GiB", shown, limit>>30)}
		}
		return err
	})
	if body.err != nil {
		return m, &refusal{path: shown, text: fmt.Sprintf("it ended after %d bytes: %v", m.bytes, body.err)}
	}
	m.sum = hex.EncodeToString(hash.Sum(nil))
	return m, err
}

// privateAddress says why the guard has refused a URL, and what to do.
func privateAddress(shown string, err error) string {
	if dial, ok := errors.AsType[*net.OpError](err); ok {
		if to, ok := dial.Addr.(*net.TCPAddr); ok && netip.MustParsePrefix("198.18.0.0/15").Contains(to.AddrPort().Addr().Unmap()) {
			return fmt.Sprintf("%.200s resolves to %s, which suggests a proxy in fake-IP mode, such as Clash or Surge: "+
				"set HTTPS_PROXY and HTTP_PROXY to the proxy's address, or turn the proxy off, and run the command again", shown, to.IP)
		}
	}
	return fmt.Sprintf("%.200s is in a private network, and --file-domain does not name it", shown)
}

// download tells errors of the network from those of the disk.
type download struct {
	from  io.Reader
	alive func()
	err   error
}

func (d *download) Read(b []byte) (int, error) {
	n, err := d.from.Read(b)
	d.alive()
	if err != nil && !errors.Is(err, io.EOF) {
		d.err = err
	}
	return n, err
}
