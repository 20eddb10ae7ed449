package leancloud

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"strings"
	"time"
)

// writer adds lines to a part. A part that is taken anew in each run is written beside the
// old file, as NAME.jsonl.part, and takes its place at the end; one that grows stays
// where it is.
type writer struct {
	Part

	dir  *folder
	name string
	path string // in the directory
	file *os.File

	opened time.Time // no later than the first read by this writer
	unsure bool      // even a whole file proves no deletion

	unanswered *names[bool] // owners in a list whose earlier lines stay; nil: none
	replaced   string       // the SHA-256 of the file whose lines were taken over
}

// open goes on where the manifest says, and cuts off what stands behind that: nobody
// knows whether it is whole. Without its file, a part begins anew.
func (d *folder) open(name string, grows bool, now time.Time) (*writer, error) {
	w := &writer{Part: d.part(name), dir: d, name: name, path: name + ".jsonl", opened: now}
	if !grows {
		w.path += ".part"
	}
	info, err := os.Stat(d.at(w.path))
	switch {
	case errors.Is(err, fs.ErrNotExist):
		w.Part = Part{}
	case err != nil:
		return nil, err
	case info.Size() < w.Bytes:
		return nil, fmt.Errorf("%s has %d bytes, and had %d: put it back, or remove it to fetch it again", d.at(w.path), info.Size(), w.Bytes)
	}
	if grows || w.Bytes == 0 {
		w.Began = now
	}
	w.State, w.Note, w.NoACL = Partial, "", false
	if err := d.note(name, w.Part); err != nil {
		return nil, err
	}
	if w.file, err = create(d.at(w.path), 0); err != nil {
		return nil, err
	}
	return w, w.cut()
}

// cut takes away what the manifest does not count.
func (w *writer) cut() error {
	if err := w.file.Truncate(w.Bytes); err != nil {
		return err
	}
	_, err := w.file.Seek(w.Bytes, io.SeekStart)
	return err
}

// where reads the place where the reader of the part goes on, if it has noted one.
func (w *writer) where(place any) error {
	if len(w.Place) == 0 {
		return nil
	}
	if err := json.Unmarshal(w.Place, place); err != nil {
		return fmt.Errorf("read the place in %s: %w", w.name, err)
	}
	return nil
}

// add puts lines behind the others, and then notes them together with the place where
// their reader goes on.
func (w *writer) add(lines []json.RawMessage, place any) error {
	var text bytes.Buffer
	for _, line := range lines {
		text.Write(line)
		text.WriteByte('\n')
	}
	if text.Len() > 0 {
		if err := w.dir.append(w.file, w.name, text.Bytes()); err != nil {
			return err
		}
	}
	var err error
	if w.Place, err = json.Marshal(place); err != nil {
		return fmt.Errorf("note the place in %s: %w", w.name, err)
	}
	w.Lines, w.Bytes = w.Lines+int64(len(lines)), w.Bytes+int64(text.Len())
	return w.dir.note(w.name, w.Part)
}

// restart begins anew, when the reader cannot go on after what is there.
func (w *writer) restart() error {
	empty := w.Bytes == 0
	if w.Part = (Part{State: Partial, Note: w.Note, Began: w.opened}); empty {
		return nil
	}
	if err := w.dir.note(w.name, w.Part); err != nil {
		return err
	}
	return w.cut()
}

// end records the state of the part. Unless that is Partial, the new file replaces the old one.
func (w *writer) end(s State, note string) error {
	if err := w.file.Close(); err != nil {
		return err
	}
	w.State, w.Note = s, note
	if s == Partial {
		return w.dir.note(w.name, w.Part)
	}
	if err := w.dir.step("end " + w.name); err != nil {
		return err
	}
	final := w.name + ".jsonl"
	replaces := w.path != final && (w.Bytes > 0 || w.whole())
	if w.path != final {
		if err := w.publish(final); err != nil {
			return err
		}
		w.Place = nil
	}
	m, err := w.dir.measure(final)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	w.Lines, w.Bytes, w.SHA256 = m.lines, m.bytes, m.sum
	if replaces {
		w.snapshot()
	}
	if w.whole() {
		w.dir.update(func(m *Manifest) { m.Moments[w.name] = w.Began })
	}
	return w.dir.note(w.name, w.Part)
}

// remark adds a sentence to the note of the part.
func (w *writer) remark(format string, args ...any) {
	w.Note = strings.TrimPrefix(w.Note+"; "+fmt.Sprintf(format, args...), "; ")
}
