package console

import (
	"net/http"
	"net/http/httptest"
	"testing"
)

func TestFiles(t *testing.T) {
	if built, err := page.ReadDir("page"); err != nil || len(built) != len(Handlers()) {
		t.Errorf("%d handlers for the files %v: %v", len(Handlers()), built, err)
	}
	for pattern, handle := range Handlers() {
		request, first, second := httptest.NewRequest(http.MethodGet, "/", nil), httptest.NewRecorder(), httptest.NewRecorder()
		handle(first, request)
		if first.Body.Len() == 0 || first.Header().Get("Content-Security-Policy") != policy {
			t.Errorf("%s: %d bytes with %v", pattern, first.Body.Len(), first.Header())
		}
		request.Header.Set("If-None-Match", first.Header().Get("ETag"))
		if handle(second, request); second.Code != http.StatusNotModified {
			t.Errorf("%s: status %d for a cached file", pattern, second.Code)
		}
	}
}
