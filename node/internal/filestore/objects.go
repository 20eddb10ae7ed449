package filestore

import (
	"github.com/quorate/quorate/cluster"
	"github.com/quorate/quorate/node/files"
	"github.com/quorate/quorate/node/internal/replicas"
	"github.com/quorate/quorate/shard/document"
	"github.com/quorate/quorate/wire"
)

// Objects scans the file objects in the node's replicas.
type Objects struct {
	meta     *cluster.Meta
	replicas *replicas.Set
}

// NewObjects returns a scanner of the replicas in set.
func NewObjects(meta *cluster.Meta, set *replicas.Set) *Objects {
	return &Objects{meta: meta, replicas: set}
}

// Each implements [files.Objects]. It visits every file that the node should have, and fails if it
// may have missed one.
func (o *Objects) Each(visit func(files.Place, files.Content) bool) error {
	local, complete := o.replicas.List()
	if !complete {
		return replicas.ErrReshaped
	}
	for _, r := range local {
		if !r.Raft.Status().Votes {
			return wire.Errorf(wire.CodeUnavailable, "", "the replica of shard %d has not caught up", r.ID)
		}
	}
	for _, r := range local {
		if more, err := o.eachIn(r, visit); err != nil || !more {
			return err
		}
	}
	return nil
}

// eachIn visits the files of one replica. A complete scan records their size, for the planner.
func (o *Objects) eachIn(r *replicas.Replica, visit func(files.Place, files.Content) bool) (more bool, err error) {
	var bytes uint64
	more = true
	for _, app := range o.meta.Table().Apps() {
		if r.Difference() != nil {
			return false, wire.Errorf(wire.CodeUnavailable, "", "the replica of shard %d is out of service", r.ID)
		}
		err := r.State.Documents.Each(app.ID, files.Class, func(d *document.Document) bool {
			for _, c := range d.Columns {
				if content, ok := files.ContentOf(c.Value); ok && c.Name == files.ColumnContent {
					more = visit(files.Place{App: app.ID, ID: d.ID}, content)
					if content.Bucket == "" {
						bytes += uint64(content.Size)
					}
				}
			}
			return more
		})
		if r.Ended() {
			return false, replicas.ErrReshaped
		}
		if err != nil || !more {
			return false, err
		}
	}
	r.SetFileBytes(bytes)
	return true, nil
}

// EachBegun implements [files.Begun]. It visits the unfinished uploads in the shards that the node leads.
func (o *Objects) EachBegun(visit func(at files.Place, until int64) bool) error {
	for _, app := range o.meta.Table().Apps() {
		for _, r := range o.replicas.All() {
			if !r.Leads() {
				continue
			}
			more := true
			err := r.State.Documents.Each(app.ID, files.Class, func(d *document.Document) bool {
				for _, c := range d.Columns {
					if c.Name != files.ColumnContent {
						continue
					}
					if until := files.BegunUntil(c.Value); until > 0 {
						more = visit(files.Place{App: app.ID, ID: d.ID}, until)
					}
				}
				return more
			})
			if err != nil || !more {
				return err
			}
		}
	}
	return nil
}
