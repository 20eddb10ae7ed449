package backup

import (
	"cmp"
	"context"
	"errors"
	"io/fs"
	"slices"
	"strings"
)

// Damage is a file of an archive that is not what was written.
type Damage struct {
	File    string   `json:"file"`
	Of      string   `json:"of"`                // such as "shard 3"
	Backups []string `json:"backups,omitempty"` // that need it
	State   string   `json:"state"`
}

// The states of a damaged file.
const (
	Repairable = "repairable"
	Repaired   = "repaired"
	Lost       = "lost"
)

// Verified is what a verification has found.
type Verified struct {
	Backups int       `json:"backups"`
	Files   int       `json:"files"`
	Damaged []*Damage `json:"damaged"`

	Incomplete []string `json:"incomplete,omitempty"` // the backups that lack shards
}

// verification is one that is under way.
type verification struct {
	*Archive
	Verified
	repair bool
	seen   map[string]*Damage // nil for a file that is whole
}

// Verify reads all that the backups need. If asked it writes anew what can be mended, and deletes
// chunks that cannot: the next backup would count on them.
func (a *Archive) Verify(ctx context.Context, repair bool) (Verified, error) {
	ids, err := a.IDs(ctx)
	if len(ids) == 0 {
		return Verified{}, cmp.Or(err, ErrNone)
	}
	v := &verification{Archive: a, Verified: Verified{Backups: len(ids), Damaged: []*Damage{}}, repair: repair, seen: map[string]*Damage{}}
	for _, id := range ids {
		a.opts.Say("reading backup %s", id)
		if err := v.backup(ctx, id); err != nil {
			return v.Verified, err
		}
	}
	return v.Verified, nil
}

func (v *verification) backup(ctx context.Context, id string) error {
	if _, err := v.file(ctx, keyName, "all shards", id); err != nil {
		return err
	}
	text, err := v.file(ctx, manifestsDir+"/"+id, "all shards", id)
	if text == nil {
		return err
	}
	m, err := decodeManifest(text)
	if err != nil {
		return err
	}
	if len(m.Missing) > 0 {
		v.warnIfIncomplete(m)
		v.Incomplete = append(v.Incomplete, id)
	}
	for c, of := range m.chunks {
		if _, err := v.file(ctx, c.name(), of, id); err != nil {
			return err
		}
	}
	return nil
}

// file checks a file, the first time that it is needed, and returns what it has if it could be read.
func (v *verification) file(ctx context.Context, name, of, id string) (data []byte, err error) {
	d, seen := v.seen[name]
	if !seen {
		var state string
		if data, state, err = v.check(ctx, name); state != "" {
			d = &Damage{File: name, Of: of, State: state}
			v.Damaged = append(v.Damaged, d)
		}
		v.seen[name] = d
		v.Files++
	}
	if d != nil && !slices.Contains(d.Backups, id) {
		d.Backups = append(d.Backups, id)
	}
	return data, cmp.Or(err, ctx.Err())
}

func (v *verification) check(ctx context.Context, name string) (data []byte, state string, _ error) {
	content, mended, err := v.load(ctx, name)
	if err == nil && name != keyName {
		data, err = v.unpack(name, content)
	}
	switch {
	case errors.Is(err, errDamaged) && v.repair && strings.HasPrefix(name, chunksDir):
		return nil, Lost, v.place.Delete(ctx, name)
	case errors.Is(err, errDamaged), errors.Is(err, fs.ErrNotExist):
		return nil, Lost, nil
	case err != nil || !mended:
		return data, "", err
	case v.repair:
		return data, Repaired, v.place.Put(ctx, name, protect(content))
	default:
		return data, Repairable, nil
	}
}
