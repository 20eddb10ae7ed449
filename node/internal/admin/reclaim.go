package admin

import (
	"context"
	"errors"
	"net/http"
	"time"

	"github.com/quorate/quorate/node/internal/admin/adminapi"
	"github.com/quorate/quorate/node/internal/listeners/httpjson"
)

// Reclaimer frees the space of deleted data.
type Reclaimer interface {
	ReclaimAll(ctx context.Context, request adminapi.ReclaimRequest) []adminapi.Reclaimed
	// BackupStored releases the log entries that were kept for the previous backup.
	BackupStored(ctx context.Context, at, previous time.Time)
}

// Reclaim serves "quorate cluster reclaim", and the last request of a backup.
type Reclaim struct{ reclaimer Reclaimer }

// NewReclaim returns the handler.
func NewReclaim(reclaimer Reclaimer) *Reclaim { return &Reclaim{reclaimer: reclaimer} }

func (h *Reclaim) run(rw http.ResponseWriter, r *http.Request) {
	var request adminapi.ReclaimRequest
	if httpjson.Read(rw, r, &request) {
		httpjson.Write(rw, http.StatusOK, map[string]any{"nodes": h.reclaimer.ReclaimAll(r.Context(), request)})
	}
}

func (h *Reclaim) backupStored(rw http.ResponseWriter, r *http.Request) {
	var request struct {
		Time     time.Time `json:"time"`
		Previous time.Time `json:"previous"`
	}
	if !httpjson.Read(rw, r, &request) {
		return
	}
	if request.Time.IsZero() {
		httpjson.Error(rw, http.StatusBadRequest, errors.New(`"time" is required: that of the backup, in RFC 3339`))
		return
	}
	h.reclaimer.BackupStored(r.Context(), request.Time, request.Previous)
	httpjson.Write(rw, http.StatusOK, request)
}
