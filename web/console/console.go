// Package console serves the operators' web console, which is built from src into page.
//
// The files are public and hold no data. The page calls the public HTTP APIs with the operator's
// key in a header. There are no cookies, so a page of another origin has no authority to borrow.
package console

import (
	"bytes"
	"crypto/sha256"
	"embed"
	"fmt"
	"net/http"
	"sync"
	"time"
)

//go:embed page
var page embed.FS

// policy forbids framing, other origins, inline code, and turning strings into markup.
const policy = "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self' data:; media-src 'self'; connect-src 'self'; " +
	"base-uri 'none'; form-action 'none'; frame-ancestors 'none'; require-trusted-types-for 'script'; trusted-types 'none'"

// Handlers returns the handler of each file, by its pattern for [http.ServeMux].
func Handlers() map[string]http.HandlerFunc {
	return map[string]http.HandlerFunc{
		"GET /console/{$}":       serve("index.html", "text/html"),
		"GET /console/app.js":    serve("app.js", "text/javascript"),
		"GET /console/style.css": serve("style.css", "text/css"),
		"GET /console/icon.svg":  serve("icon.svg", "image/svg+xml"),
	}
}

func serve(name, mediaType string) http.HandlerFunc {
	load := sync.OnceValues(func() (content []byte, etag string) {
		content, _ = page.ReadFile("page/" + name) // a test requests each file
		return content, fmt.Sprintf(`"%x"`, sha256.Sum256(content))
	})
	return func(rw http.ResponseWriter, r *http.Request) {
		content, etag := load()
		h := rw.Header()
		h.Set("Content-Type", mediaType+"; charset=utf-8")
		h.Set("Content-Security-Policy", policy)
		h.Set("Cross-Origin-Opener-Policy", "same-origin")
		h.Set("Cross-Origin-Resource-Policy", "same-origin")
		h.Set("Referrer-Policy", "no-referrer")
		h.Set("X-Content-Type-Options", "nosniff")
		h.Set("Cache-Control", "no-cache") // an upgrade changes the files under the same names
		h.Set("ETag", etag)
		http.ServeContent(rw, r, name, time.Time{}, bytes.NewReader(content))
	}
}
