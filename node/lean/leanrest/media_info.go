package leanrest

import (
	"context"
	"encoding/json"
	"io"
	"net/http"
	"strings"
	"time"

	"github.com/quorate/quorate/node/data"
	"github.com/quorate/quorate/node/files/playtime"
	"github.com/quorate/quorate/node/files/thumbnail"
)

// infoTime is how long the reads for one of them may take together. In some formats each
// header is another request to the node or the bucket that has the file.
const infoTime = 1500 * time.Millisecond

// The parameters with which SDKs for Java ask what a file is like that they have just
// stored. They send no message with it if they cannot read the answer.
const (
	aboutPicture = "imageInfo"
	aboutSound   = "avinfo"
)

// serveInfo answers ?imageInfo and ?avinfo. Both read a bounded part of the file in constant
// memory, so they wait for nothing.
func (c *contents) serveInfo(rw http.ResponseWriter, r *http.Request, f storedFile) error {
	from, err := c.host.Files().Open(r.Context(), f.at, f.content)
	if err != nil {
		return storeFailed(err)
	}
	defer func() { _ = from.Close() }()
	timed := &timedReader{ReadSeeker: from, deadline: time.Now().Add(infoTime)}
	about := aboutMedia(r.URL.RawQuery, f.object, timed)
	if timed.late {
		return context.DeadlineExceeded
	}
	respond(rw, http.StatusOK, about)
	return nil
}

// timedReader begins no read after a deadline.
type timedReader struct {
	io.ReadSeeker

	deadline time.Time
	late     bool
}

// Read implements io.Reader.
func (t *timedReader) Read(p []byte) (int, error) {
	if t.late = time.Now().After(t.deadline); t.late {
		return 0, context.DeadlineExceeded
	}
	return t.ReadSeeker.Read(p)
}

// aboutMedia answers what a picture, a sound or a film is like.
func aboutMedia(query string, object *data.Object, from io.ReadSeeker) map[string]any {
	size, err := from.Seek(0, io.SeekEnd)
	if _, back := from.Seek(0, io.SeekStart); err != nil || back != nil {
		size = 0
	}
	if query == aboutPicture {
		about := map[string]any{"size": size, "format": "", "width": 0, "height": 0}
		if p, err := thumbnail.Measure(from); err == nil {
			about["format"], about["width"], about["height"] = p.Format, p.Width, p.Height
		}
		return about
	}
	var kind string
	_ = json.Unmarshal(object.Columns["mime_type"], &kind) // else it is empty
	var meta struct {
		Duration float64 `json:"duration"`
	}
	_ = json.Unmarshal(object.Columns["metaData"], &meta) // else nobody has said it
	_, format, _ := strings.Cut(kind, "/")
	if meta.Duration == 0 {
		meta.Duration = playtime.Of(from).Seconds()
	}
	return map[string]any{"format": map[string]any{"format_name": format, "duration": meta.Duration, "size": size}, "streams": []any{}}
}
