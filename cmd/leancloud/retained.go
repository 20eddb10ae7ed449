package leancloud

import (
	"errors"
	"fmt"
	"maps"
	"os"
	"slices"
	"strings"
	"time"

	"github.com/quorate/quorate/cmd/leancloud/internal/versions"
	"github.com/quorate/quorate/internal/loss"
)

// MayRetain reports whether Retained could find anything. It reads only the manifest.
func MayRetain(dir string) bool {
	d := newFolder(dir)
	m := &d.manifest
	return d.has(checkpointFile) && (d.readManifest() != nil || m.Loss != nil || m.Expired > 0 || !m.Round.IsZero())
}

// Retained builds, in the empty directory into, a fetched directory with what dir keeps although the
// server has lost it. Import that first, adding only, and then dir. It proves no deletion, and each
// file is dated just before its first loss.
//
// With an unconfirmed Loss it has everything that had arrived: the present lines, and the last
// undamaged version of the lost ones. Otherwise it has only the conversations that LeanCloud has
// expired, with their lists and messages. With neither, or if dir is not a fetched directory, ok is
// false and into stays empty. Like AsOf, it only reads dir.
func Retained(dir, into string) (ok bool, err error) {
	if !MayRetain(dir) {
		return false, nil
	}
	d, err := readFolder(dir, into)
	if err != nil {
		return false, err
	}
	v, err := newView(d, into)
	if err != nil {
		return false, err
	}
	r := &retention{view: v, objects: newNames[bool]()}
	if ok, err = r.assess(); ok && err == nil {
		err = r.build()
	}
	if errors.Is(err, versions.ErrDamaged) {
		err = fmt.Errorf("%w: restore it from a copy, or move %s away to import only the present rows", err, d.at(versions.Dir))
	}
	if err != nil {
		return false, errors.Join(fmt.Errorf("collect what %s has retained: %w", dir, err), v.discard())
	} else if !ok {
		return false, v.discard()
	}
	return true, nil
}

// retention is one call of Retained.
type retention struct {
	*view

	state   *checkpoint
	loss    *Loss        // nil: only expired conversations are wanted
	objects *names[bool] // ids and classes of the lost objects, whose lists and contents come with them
	first   time.Time    // just before the first loss
}

// assess pins the files, and reports whether anything is retained. It includes a round that was killed
// or is still running, and a confirmation that no fetch has seen yet.
func (r *retention) assess() (bool, error) {
	last, err := r.source.lastCheckpoint()
	if err != nil {
		return false, err
	}
	all := last.Manifest.Loss != nil || len(r.source.pending(last)) > 0
	if !all && last.Manifest.Expired == 0 {
		return false, nil
	}
	if err := r.pinAll(func(part string) bool { return all || isChat(part) }); err != nil {
		return false, err
	}
	for _, d := range []*folder{r.source, r.folder} { // the source's must be no older than the pinned files
		if d.log, err = versions.Open(d.path, versions.Disk{}); err != nil {
			return false, err
		}
	}
	if r.state, err = r.present(last); err != nil {
		return false, err
	}
	r.state.Time = latest(last.Time.Add(time.Millisecond), r.manifest.Round)
	if r.state.Confirmed, err = r.source.confirmed(); err != nil {
		return false, err
	}
	if err = newAssessment(r.source, r.folder, last, r.state).run(); all {
		r.loss = r.state.Manifest.Loss
	}
	return r.loss != nil || r.state.Manifest.Expired > 0, err
}

func (r *retention) build() error {
	m := &r.manifest
	m.Loss, m.Expired, m.Moment, r.first = nil, 0, time.Time{}, r.state.Time
	for _, name := range slices.Sorted(maps.Keys(r.state.Files)) { // classes come first
		var err error
		if part, ok := strings.CutSuffix(name, ".jsonl"); r.loss == nil && !isChat(part) {
			err = os.Remove(r.at(name))
		} else if ok {
			err = r.merge(part)
		}
		if err != nil {
			return err
		}
	}
	if err := os.RemoveAll(r.at(earlierDir)); err != nil {
		return err
	}
	if r.loss == nil {
		maps.DeleteFunc(m.Parts, func(part string, _ *Part) bool { return !isChat(part) })
	} else if err := errors.Join(r.mergeData(), r.mergeRules(), r.addAttachments()); err != nil {
		return err
	}
	return r.seal()
}

// merge puts the lost lines of a part into its file.
func (r *retention) merge(part string) error {
	name, lost := part+".jsonl", newRowStore(r.path)
	snapshot, dated := r.manifest.Snapshots[part]
	err := r.lostRows(part, func(row lostRow) error {
		if !r.retains(part, row) {
			return nil
		}
		before := time.UnixMilli(row.at - 1).UTC()
		snapshot.Taken, r.first = earliest(snapshot.Taken, before), earliest(r.first, before)
		r.noteObject(part, row.key)
		return lost.put(row)
	})
	if snapshot.Complete = (time.Time{}); dated {
		r.manifest.Snapshots[part] = snapshot
	}
	unserved := r.loss != nil && r.state.Tallies[part].Unserved.After(r.state.Confirmed)
	if err != nil || lost.size == 0 && r.loss != nil && !unserved {
		return errors.Join(err, lost.close())
	}
	err = r.writeLines(name, func(write func([]byte)) error {
		defer lost.each(func(row lostRow) { write(row.line) })
		return r.lines(name, 0, func(_ int64, line []byte) error {
			key := rowKey(part, line)
			if unserved {
				r.noteObject(part, key)
			}
			if row := lost.take(key); row.line != nil {
				write(row.line)
			} else if r.loss != nil || r.dependsOnLost(part, line) {
				write(line)
			}
			return nil
		})
	})
	return errors.Join(err, lost.close())
}

func (r *retention) noteObject(part, id string) {
	if isClass(part) && id != "" {
		r.objects.set(id, true)
		r.objects.set(classOf(part), true)
	}
}

// retains decides whether a lost line comes back. Ordinary loss in other parts, such as a revoked
// role, does not.
func (r *retention) retains(part string, row lostRow) bool {
	switch t := r.state.Tallies[part]; {
	case row.kind == expired || r.loss == nil:
		return row.kind == expired
	case !t.Before.IsZero():
		return row.kind > loss.Replaced || row.at > t.Before.UnixMilli() || written(row.line) < t.Since
	case row.at > r.loss.Before.UnixMilli() && (r.loss.Emptied || part == threadsPart && slices.Contains(r.loss.Parts, messagesPart)):
		return true
	default:
		return part != messagesPart && r.dependsOnLost(part, row.line)
	}
}

// dependsOnLost reports whether a line belongs to a retained object, or has one as its member.
func (r *retention) dependsOnLost(part string, line []byte) bool {
	ids := []string{conversationOf(part, line)}
	switch {
	case part == messagesPart:
		m := readMessage(line)
		ids = []string{m.Conversation, m.To}
	case part == schemasPart:
		ids = []string{readOwner(line).Class}
	case part == blockingPart: // its clients are found through their conversations
		return r.loss != nil && slices.Contains(r.loss.Parts, conversationsPart)
	case !isClass(part):
		o := readOwner(line)
		ids = append(ids, o.Object, o.Role, idOf(readRow(line).columns["item"]))
	}
	return slices.ContainsFunc(ids, func(id string) bool { _, ok := r.objects.get(id); return ok })
}
