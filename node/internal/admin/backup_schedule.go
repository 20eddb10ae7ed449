package admin

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"slices"

	"github.com/quorate/quorate/cluster"
	"github.com/quorate/quorate/node/internal/admin/adminapi"
	"github.com/quorate/quorate/node/internal/admin/backups"
	"github.com/quorate/quorate/node/internal/listeners/httpjson"
	"github.com/quorate/quorate/node/internal/router/peer"
	"github.com/quorate/quorate/node/route"
	"github.com/quorate/quorate/wire"
)

// BackupSchedule reads and changes the cluster's backup schedule.
type BackupSchedule struct {
	meta *cluster.Meta
	send peer.Transport
}

// NewBackupSchedule returns the handler. The transport send must be able to reach this node itself, as well as its
// peers.
func NewBackupSchedule(meta *cluster.Meta, send peer.Transport) *BackupSchedule {
	return &BackupSchedule{meta: meta, send: send}
}

// collect returns the cluster's schedule, and the state of the backup jobs on all storage nodes.
func (h *BackupSchedule) collect(ctx context.Context) adminapi.Backups {
	table := h.meta.Table()
	responses, missing := peer.Gather[backups.Response](ctx, h.send, peer.Members(table), route.MethodBackups, backups.Request{})
	all := adminapi.Backups{Schedule: backups.StoredSchedule(table), Jobs: []adminapi.BackupJob{}, Missing: missing}
	for _, response := range responses {
		all.Jobs = append(all.Jobs, response.Jobs...)
	}
	return all
}

func (h *BackupSchedule) list(rw http.ResponseWriter, r *http.Request) {
	if needLevel(rw, h.meta.Table(), consoleLevel) {
		httpjson.Write(rw, http.StatusOK, h.collect(r.Context()))
	}
}

// start triggers a backup on one node, preferably one whose last attempt succeeded.
func (h *BackupSchedule) start(rw http.ResponseWriter, r *http.Request) {
	if !needLevel(rw, h.meta.Table(), consoleLevel) {
		return
	}
	jobs := h.collect(r.Context()).Jobs
	if len(jobs) == 0 {
		httpjson.Error(rw, http.StatusConflict, errors.New("no running node has a backup schedule: set one first"))
		return
	}
	job := jobs[max(0, slices.IndexFunc(jobs, func(j adminapi.BackupJob) bool { return j.Error == "" }))]
	_, err := h.call(r.Context(), job.Node, backups.Request{Start: true})
	respondIdempotent(rw, map[string]wire.NodeID{"node": job.Node}, err)
}

func (h *BackupSchedule) call(ctx context.Context, to wire.NodeID, request backups.Request) (backups.Response, error) {
	ctx, cancel := context.WithTimeout(ctx, changeTimeout)
	defer cancel()
	return peer.Call[backups.Response](ctx, h.send, to, route.MethodBackups, request)
}

func (h *BackupSchedule) set(rw http.ResponseWriter, r *http.Request) {
	request := adminapi.NewBackupSchedule{BackupSchedule: adminapi.BackupSchedule{Every: "24h", Keep: 7}}
	if !httpjson.Read(rw, r, &request) || !h.refresh(rw, r) {
		return
	}
	schedule, inherited := request.BackupSchedule, ""
	switch last := backups.PassphraseFile(h.meta.Table()); {
	case request.Unencrypted && schedule.PassphraseFile != "":
		httpjson.Error(rw, http.StatusBadRequest, errors.New("an unencrypted schedule cannot have a passphrase file"))
		return
	case !request.Unencrypted && schedule.PassphraseFile == "" && last != "":
		schedule.PassphraseFile = last
		inherited = fmt.Sprintf(`. The schedule keeps the passphrase file %s, unless you name another, or ask for unencrypted backups with --unencrypted ("unencrypted":true)`, last)
	}
	command, err := backups.StoreSchedule(h.meta.Table(), &schedule)
	if err != nil {
		httpjson.Error(rw, http.StatusBadRequest, err)
		return
	}
	// Each node that will write backups first tests the backup location. The first test of a new location creates the
	// location's key. So the nodes run their tests one at a time: if they share the location, only one of them creates
	// the key.
	for _, id := range backups.Writers(h.meta.Table(), &schedule) {
		switch response, err := h.call(r.Context(), id, backups.Request{Check: &schedule}); {
		case err != nil:
			httpjson.Error(rw, http.StatusConflict, fmt.Errorf("node %s did not check the location: try again, or name other nodes (%w)", id, err))
			return
		case response.Error != "":
			httpjson.Error(rw, http.StatusConflict, fmt.Errorf("node %s cannot use the location: %s%s", id, response.Error, inherited))
			return
		}
	}
	if proposeMeta(rw, r, h.meta, command) {
		h.list(rw, r)
	}
}

func (h *BackupSchedule) remove(rw http.ResponseWriter, r *http.Request) {
	if !h.refresh(rw, r) {
		return
	}
	for _, command := range backups.RemoveSchedule(h.meta.Table()) {
		if !proposeMeta(rw, r, h.meta, command) {
			return
		}
	}
	h.list(rw, r)
}

// refresh prepares a change. It brings the metadata up to date, because an outdated copy might lack the passphrase file.
// It responds and returns false if the schedule cannot be changed now.
func (h *BackupSchedule) refresh(rw http.ResponseWriter, r *http.Request) bool {
	ctx, cancel := context.WithTimeout(r.Context(), changeTimeout)
	defer cancel()
	if err := h.meta.Refresh(ctx); err != nil {
		unavailable(rw, err)
		return false
	}
	return needLevel(rw, h.meta.Table(), consoleLevel)
}
