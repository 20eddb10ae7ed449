package leanrest

import (
	"context"
	"encoding/json"
	"errors"
	"io"
	"log/slog"
	"net/http"
	"net/url"
	"strings"
	"time"

	"github.com/quorate/quorate/internal/fileurl"
	"github.com/quorate/quorate/node/auth"
	"github.com/quorate/quorate/node/data"
	"github.com/quorate/quorate/node/files"
	"github.com/quorate/quorate/node/files/thumbnail"
	"github.com/quorate/quorate/node/internal/listeners/edgescope"
	"github.com/quorate/quorate/node/internal/requests/frontend"
	"github.com/quorate/quorate/node/ratelimit"
	"github.com/quorate/quorate/shard/jsonop"
	"github.com/quorate/quorate/shard/kernel"
	"github.com/quorate/quorate/wire"
)

const (
	filesPath = files.Path
	// leaveName is the parameter of an upload's URL that has its leave.
	leaveName = "leave"

	// A sender has pieceTime for each pieceSize: what a slow phone manages, and who sends a
	// byte now and then does not.
	pieceSize = 16 << 10
	pieceTime = 30 * time.Second
	// After startTime all that has come must have come at slowest bytes a second: who is
	// slower would keep others out for days.
	startTime, slowest = time.Minute, 4 << 10

	// busyTime is when who found no place for a file is to ask again: most pictures take less.
	busyTime = 2 * time.Second

	// cacheForever is the Cache-Control of a file: its content never changes.
	cacheForever = "public, max-age=31536000, immutable"
)

// contents serves the bytes of files, to whoever knows their URL, and takes them.
type contents struct {
	host       Host
	thumbnails *thumbnail.Service
	limits     *ratelimit.Table // of uploads; each node counts its own
	logger     *slog.Logger
}

func newContents(host Host, logger *slog.Logger) *contents {
	return &contents{host: host, thumbnails: thumbnailsOf(host), limits: ratelimit.NewTable(host.Millis), logger: logger}
}

// ServeHTTP implements http.Handler.
func (c *contents) ServeHTTP(rw http.ResponseWriter, r *http.Request) {
	var err error
	switch r.Method {
	case http.MethodOptions:
		rw.WriteHeader(http.StatusNoContent)
	case http.MethodGet, http.MethodHead:
		err = c.serve(rw, r)
	case http.MethodPut:
		err = c.take(r)
	default:
		err = &failure{status: http.StatusMethodNotAllowed, code: codeOther, text: "files are read with GET, and stored with PUT"}
	}
	if err != nil {
		fail(rw, err)
	}
}

// find returns the object that a URL is about.
func (c *contents) find(r *http.Request) (*data.Object, files.Place, error) {
	ctx, cancel := context.WithTimeout(r.Context(), requestTimeout)
	defer cancel()
	if !strings.HasPrefix(r.URL.Path, filesPath) {
		return c.findOld(ctx, r)
	}
	app, rest, _ := strings.Cut(strings.TrimPrefix(r.URL.Path, filesPath), "/")
	id := rest
	if i := strings.IndexAny(rest, "./"); i >= 0 {
		id = rest[:i]
	}
	at := files.Place{App: wire.AppID(app), ID: id}
	if !edgescope.Allows(ctx, at.App) {
		return c.findOld(ctx, r)
	}
	found, err := c.host.Objects().Get(ctx, data.Place{App: at.App, Class: files.Class, ID: id}, data.Asker{Node: true})
	if errors.Is(err, data.ErrNotFound) && c.host.FileDomain(hostname(r)) != "" { // an old one may begin so, too
		return c.findOld(ctx, r)
	}
	return found, at, err
}

// findOld returns the object of a file by the URL that it had before it was brought in: it
// stands in messages, and in what apps have written down.
func (c *contents) findOld(ctx context.Context, r *http.Request) (*data.Object, files.Place, error) {
	at := files.Place{App: c.host.FileDomain(hostname(r))}
	if at.App == "" || !edgescope.Allows(ctx, at.App) {
		return nil, at, data.ErrNotFound
	}
	key := strings.TrimLeft(r.URL.Path, "/")
	found, err := c.host.Objects().Holder(ctx, data.Place{App: at.App, Class: files.Class}, files.ColumnKey, key, data.Asker{Node: true})
	if bare := fileurl.Strip(key); errors.Is(err, data.ErrNotFound) && bare != key { // the key is an id URL of another cluster
		found, err = c.host.Objects().Holder(ctx, data.Place{App: at.App, Class: files.Class}, files.ColumnKey, bare, data.Asker{Node: true})
	}
	if err != nil {
		return nil, at, err
	}
	at.ID = found.ID
	return found, at, nil
}

func hostname(r *http.Request) string { return (&url.URL{Host: r.Host}).Hostname() }

func jsonText(v any) string {
	text, _ := json.Marshal(v) // of a number or a string
	return string(text)
}

// take stores the content of a file whose object is there, for who has its leave.
func (c *contents) take(r *http.Request) error {
	object, at, err := c.find(r)
	if err != nil {
		return err
	}
	app, _, err := c.host.App(r.Context(), at.App)
	if err != nil {
		return err
	}
	leave := r.URL.Query().Get(leaveName)
	app, err = frontend.TryKeys(r.Context(), c.host, app, leave, func(keys auth.Keys) error {
		u, err := auth.ReadUpload(at.App, leave, keys, time.UnixMilli(c.host.Millis()))
		if err == nil && u.File != at.ID {
			err = auth.ErrRefused
		}
		return err
	})
	if errors.Is(err, auth.ErrRefused) {
		return &failure{status: http.StatusForbidden, code: codeForbidden, text: "this is not, or not any more, a URL to which the file can be sent: ask for one with /1.1/fileTokens"}
	}
	if err != nil {
		return err
	}
	u := c.uploadOfPut(r, &app, at.ID)
	_, arrived := files.ContentOf(object.Columns[files.ColumnContent])
	if err := u.beginPut(at.ID, arrived, r.ContentLength); err != nil {
		return err
	}
	got, err := c.put(r, at, u)
	if err != nil {
		return err
	}
	return c.name(r.Context(), object, at, got)
}

// name has a file's object say what is in it, once and for all: URLs are cached. Only content
// that an import has approved replaces other content.
func (c *contents) name(ctx context.Context, object *data.Object, at files.Place, got received) error {
	ctx, cancel := context.WithTimeout(ctx, requestTimeout)
	defer cancel()
	place := data.Place{App: at.App, Class: files.Class, ID: at.ID}
	changes := []data.Change{{Path: files.ColumnContent, Op: jsonop.Set, Value: got.content.Column()}}
	before, arrived := files.ContentOf(object.Columns[files.ColumnContent])
	replaces := arrived && files.Secret(object, files.SecretApprovedSum) == got.sum.String()
	var meta map[string]json.RawMessage
	if _ = json.Unmarshal(object.Columns["metaData"], &meta); !present(meta["size"]) || replaces && string(meta["size"]) == jsonText(before.Size) {
		changes = append(changes, data.Change{Path: "metaData.size", Op: jsonop.Set, Value: json.RawMessage(jsonText(got.size))})
	}
	save := data.Save{Place: place, By: data.Asker{Node: true}, Mode: data.Update, Changes: changes, Where: json.RawMessage(files.NotArrived), Token: kernel.Token{Random: randomText()}}
	if replaces {
		save.Where = nil
	}
	if got.content.Bucket != "" {
		save.Secrets = map[string]json.RawMessage{files.SecretBucketSum: json.RawMessage(jsonText(got.sum.String()))}
	}
	quiet := save // the file keeps its updatedAt, unless it was edited meanwhile
	quiet.If, quiet.Updated, quiet.Token = object.Version, object.Updated, kernel.Token{Random: randomText()}
	_, err := c.host.Objects().Save(ctx, &quiet)
	if errors.Is(err, data.ErrCondition) {
		_, err = c.host.Objects().Save(ctx, &save)
	}
	if !errors.Is(err, data.ErrCondition) {
		return err
	}
	// It has come before, and the answer was lost: or it is another one.
	there, err := c.host.Objects().Get(ctx, place, data.Asker{Node: true})
	if err != nil {
		return err
	}
	if had, ok := files.ContentOf(there.Columns[files.ColumnContent]); !ok || had != got.content {
		return &failure{status: http.StatusConflict, code: codeOther, text: "the file has another content already: make a new one"}
	}
	return nil
}

// uploads are the files that clients have said to come.
func (c *contents) uploads() files.Uploads {
	return files.Uploads{Store: c.host.Files(), Objects: c.host.Objects()}
}

// measure refuses a file that went past the nodes and is larger than its app allowed then.
func (c *contents) measure(ctx context.Context, object *data.Object, at files.Place) error {
	ctx, cancel := context.WithTimeout(ctx, requestTimeout)
	defer cancel()
	err := c.uploads().Measure(ctx, at, object, time.UnixMilli(c.host.Millis()))
	if large, ok := errors.AsType[*files.TooLargeError](err); ok {
		return tooLarge(int(large.Most))
	}
	return nil // what else went wrong the store tells the client itself
}

// storedFile is a file whose content has arrived.
type storedFile struct {
	object  *data.Object
	at      files.Place
	content files.Content
}

// bringsFile tells whether a request's body is a file, and not JSON. One without the app's
// id in its header has it in a body that is wrapped: see unwrap.
func bringsFile(r *http.Request) bool {
	named := r.Header.Get("X-LC-Id") + r.Header.Get("X-AVOSCloud-Application-Id")
	return r.Method == http.MethodPost && strings.HasPrefix(straight(r).URL.Path, "/1.1/files/") && named != ""
}

// patient reads a body whose sender must go on, however long it all takes.
type patient struct {
	io.ReadCloser

	deadlines *http.ResponseController
	began     time.Time
	wanted    int64 // bytes until the deadline
	left      int   // of them
}

// Read implements io.Reader.
func (p *patient) Read(b []byte) (int, error) {
	if p.left <= 0 {
		now := time.Now()
		if p.began.IsZero() {
			p.began = now
		}
		p.wanted += pieceSize
		p.left += pieceSize
		most := p.began.Add(startTime + time.Duration(p.wanted)*time.Second/slowest).Sub(now)
		_ = p.deadlines.SetReadDeadline(now.Add(min(max(most, time.Second), pieceTime))) // what is no connection has none
	}
	n, err := p.ReadCloser.Read(b)
	p.left -= n
	return n, err
}
