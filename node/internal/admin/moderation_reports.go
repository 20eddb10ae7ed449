package admin

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net/http"
	"strconv"

	"github.com/quorate/quorate/node/data"
	"github.com/quorate/quorate/node/internal/adminapi"
	"github.com/quorate/quorate/node/internal/httpjson"
	"github.com/quorate/quorate/node/moderation"
	"github.com/quorate/quorate/shard/kernel"
	"github.com/quorate/quorate/shard/state"
	"github.com/quorate/quorate/wire"
)

const (
	defaultReportLimit = 100
	maxReportLimit     = 1000
	maxReportSkip      = 9000
	maxNoteBytes       = 1 << 10
)

// Reports lets moderators review reported messages and users.
type Reports struct {
	reports moderation.Reports
	shards  Proposer
}

// NewReports returns the handler.
func NewReports(reports moderation.Reports, shards Proposer) *Reports {
	return &Reports{reports: reports, shards: shards}
}

func (h *Reports) list(rw http.ResponseWriter, r *http.Request) {
	query := r.URL.Query()
	filter := moderation.Wanted{Decided: query.Get("decided") == "true"}
	var errs [2]error
	filter.Limit, errs[0] = parseCount(query.Get("limit"), defaultReportLimit, maxReportLimit)
	filter.Skip, errs[1] = parseCount(query.Get("skip"), 0, maxReportSkip)
	if err := errors.Join(errs[:]...); err != nil {
		httpjson.Error(rw, http.StatusBadRequest, err)
		return
	}
	page, total, err := h.reports.List(r.Context(), callerID(r), filter)
	if err != nil {
		httpjson.Error(rw, http.StatusServiceUnavailable, err)
		return
	}
	httpjson.Write(rw, http.StatusOK, adminapi.ReportList{Reports: page, Count: total})
}

func parseCount(text string, fallback, limit int) (int, error) {
	n, err := strconv.Atoi(cmp.Or(text, strconv.Itoa(fallback)))
	if err != nil || n < 0 || n > limit {
		return 0, fmt.Errorf("%q is not a number from 0 to %d", text, limit)
	}
	return n, nil
}

// decide records a verdict, and recalls the message if the verdict is to remove it.
// That verdict may be repeated, since the recall may have failed.
func (h *Reports) decide(rw http.ResponseWriter, r *http.Request) {
	var d adminapi.ReportDecision
	if !httpjson.Read(rw, r, &d) {
		return
	}
	if err := validateDecision(&d); err != nil {
		httpjson.Error(rw, http.StatusBadRequest, err)
		return
	}
	app, id := callerID(r), r.PathValue("report")
	report, err := h.reports.Get(r.Context(), app, id)
	switch {
	case err != nil:
	case report.Decision == nil:
		report, err = h.reports.Decide(r.Context(), app, id, moderation.Decision{Verdict: d.Verdict, By: d.By, Note: d.Note})
	case report.Decision.Verdict != moderation.Remove || d.Verdict != moderation.Remove:
		err = &moderation.DecidedError{Decision: *report.Decision}
	}
	if err == nil && d.Verdict == moderation.Remove && report.User == nil {
		err = h.recall(r.Context(), app, report)
	}
	switch {
	case err == nil:
		httpjson.Write(rw, http.StatusOK, report)
	case errors.Is(err, data.ErrNotFound):
		httpjson.Error(rw, http.StatusNotFound, errors.New("there is no such report"))
	case errors.As(err, new(*moderation.DecidedError)):
		httpjson.Error(rw, http.StatusConflict, err)
	default:
		httpjson.Error(rw, http.StatusServiceUnavailable, err)
	}
}

func validateDecision(d *adminapi.ReportDecision) error {
	switch {
	case d.Verdict != moderation.Keep && d.Verdict != moderation.Remove:
		return fmt.Errorf("verdict is %q, but must be %s or %s", d.Verdict, moderation.Keep, moderation.Remove)
	case d.By == "" || len(d.By) > wire.MaxIDBytes:
		return fmt.Errorf("by must name the moderator, in 1 to %d bytes", wire.MaxIDBytes)
	case len(d.Note) > maxNoteBytes:
		return fmt.Errorf("note has %d bytes, but the limit is %d", len(d.Note), maxNoteBytes)
	default:
		return nil
	}
}

// recall recalls a reported message. One that is already gone is not an error.
func (h *Reports) recall(ctx context.Context, app wire.AppID, report *moderation.Report) error {
	result, err := h.shards.Change(ctx, kernel.Header{App: app}, &state.RecallMessage{
		Conversation: report.Conversation, ID: report.Message.ID, From: report.Message.From,
	})
	if err != nil || result.Refusal == kernel.None || result.Refusal == kernel.NotFound || result.Refusal == kernel.Gone {
		return err
	}
	return &kernel.RefusedError{Refusal: result.Refusal, Text: result.Text}
}
