package backup

import (
	"cmp"
	"context"
	"encoding/binary"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/url"
	"time"

	"github.com/quorate/quorate/internal/erased"
	"github.com/quorate/quorate/node/files"
	"github.com/quorate/quorate/wire"
)

// Remote is a [Source] and a [Target] that reaches a cluster over HTTP. A Remote is a function that sends one request
// to any node, authenticated with the operator's key. It returns the body of a successful response. The function is
// allowed to retry, so it might call its parameter body more than once.
type Remote func(ctx context.Context, path string, body func(io.Writer) error) (io.ReadCloser, error)

// The URL paths of the cluster's backup and restore endpoints. All take POST requests.
const (
	PathCopy  = "/v1/cluster/backup"
	PathFile  = "/v1/cluster/backup/file" // the response is the byte 1 and then the content, or the byte 0 if no node has the file
	PathDone  = "/v1/cluster/backup/done"
	PathStep  = "/v1/cluster/restore"
	PathRows  = "/v1/cluster/restore/rows"
	PathStore = "/v1/cluster/restore/file"
)

func asJSON(v any) func(io.Writer) error {
	return func(w io.Writer) error { return json.NewEncoder(w).Encode(v) }
}

func discardResponse(response io.ReadCloser, err error) error {
	if err != nil {
		return err
	}
	_, _ = io.Copy(io.Discard, response) // drain the body, so that the connection can be reused
	return response.Close()
}

// Copy implements Source.
func (r Remote) Copy(ctx context.Context, after []Shard) (io.ReadCloser, error) {
	return r(ctx, PathCopy, asJSON(Catalog{Shards: after}))
}

// File implements Source.
func (r Remote) File(ctx context.Context, f File) (io.ReadCloser, error) {
	response, err := r(ctx, PathFile, asJSON(f))
	if err != nil {
		return nil, err
	}
	var found bool
	if err := binary.Read(response, binary.BigEndian, &found); !found {
		return nil, errors.Join(cmp.Or(err, files.ErrAbsent), response.Close())
	}
	return response, nil
}

var _ Finisher = Remote(nil)

// Finish implements Finisher. It ignores errors, such as the error from an older node that lacks the endpoint. The only
// effect of a failure is that the cluster keeps its Raft log entries longer than necessary.
func (r Remote) Finish(ctx context.Context, at, previous time.Time) {
	_ = discardResponse(r(ctx, PathDone, asJSON(map[string]time.Time{"time": at, "previous": previous})))
}

// Step implements Target.
func (r Remote) Step(ctx context.Context, s Step) error {
	return discardResponse(r(ctx, PathStep, asJSON(s)))
}

var _ erasureKeeper = Remote(nil)

// check implements erasureKeeper. An older node responds with an empty object.
func (r Remote) check(ctx context.Context, s Step) ([]erased.Record, error) {
	response, err := r(ctx, PathStep, asJSON(s))
	if err != nil {
		return nil, err
	}
	var known erased.List
	err = json.NewDecoder(response).Decode(&known)
	if err = errors.Join(err, discardResponse(response, nil)); err != nil {
		return nil, fmt.Errorf("read the cluster's erasures: %w", err)
	}
	return known.Erasures, nil
}

// Rows implements Target.
func (r Remote) Rows(ctx context.Context, app wire.AppID, rows []byte) error {
	return discardResponse(r(ctx, PathRows+"?app="+url.QueryEscape(string(app)), func(w io.Writer) error {
		_, err := w.Write(rows)
		return err
	}))
}

// Store implements Target.
func (r Remote) Store(ctx context.Context, f File, write func(io.Writer) error) error {
	return discardResponse(r(ctx, PathStore+"?"+url.Values{"app": {string(f.App)}, "id": {f.ID}}.Encode(), write))
}
