package check

import (
	"time"

	"github.com/quorate/quorate/e2e/sim/history"
)

// file summarizes the events of one file. A time is forever if the step never happened.
type file struct {
	word                     string        // the word that the file's content repeats
	uploadStarted, uploaded  time.Duration // start of the first upload, and first acknowledgement
	removeStarted, removed   time.Duration // start of the first removal, and first acknowledgement
	uploadEvent, removeEvent int           // indexes of the two acknowledged events
}

// files checks A17: an acknowledged file can be read intact until it is removed, and cannot be read afterward.
func files(x *index) {
	known := map[string]*file{}
	for i := range x.h.Events {
		if e := &x.h.Events[i]; e.Objects != nil && e.Objects.Class == history.ClassFile {
			f := known[e.Objects.ID]
			if f == nil {
				f = &file{word: e.Objects.Name, uploadStarted: forever, uploaded: forever, removeStarted: forever, removed: forever}
				known[e.Objects.ID] = f
			}
			f.add(i, e)
		}
	}
	for i := range x.h.Events {
		if e := &x.h.Events[i]; e.Objects != nil && e.Objects.Class == history.ClassFile {
			known[e.Objects.ID].verify(x, i, e)
		}
	}
}

func (f *file) add(i int, e *history.Event) {
	switch e.Op {
	case history.OpUpload:
		f.uploadStarted = min(f.uploadStarted, e.At)
		if e.Outcome == history.OK && e.Until < f.uploaded {
			f.uploaded, f.uploadEvent = e.Until, i
		}
	case history.OpDiscard:
		f.removeStarted = min(f.removeStarted, e.At)
		if e.Outcome == history.OK && e.Until < f.removed {
			f.removed, f.removeEvent = e.Until, i
		}
	default: // downloads change nothing
	}
}

func (f *file) verify(x *index, i int, e *history.Event) {
	id := e.Objects.ID
	switch {
	case e.Outcome == history.Unknown && i >= x.final:
		x.report("A17", []int{i}, "%s has no answer to %s of file %s though all faults are over (%s)", e.Client, e.Op, id, e.Error)
	case e.Error == history.ErrorExists:
		x.report("A17", []int{i}, "file %s has another content than %s, which alone was sent", id, f.word)
	case e.Error == history.ErrorMissing && e.Until < f.removeStarted && (e.Op != history.OpDownload || f.uploaded < e.At):
		x.report("A17", []int{f.uploadEvent, i}, "file %s is lost: nobody has removed it", id)
	case e.Op != history.OpDownload || e.Outcome != history.OK:
	case len(e.Objects.Found) != 1 || e.Objects.Found[0].Name != f.word:
		x.report("A17", []int{i}, "file %s is read as %v, and %s was sent", id, e.Objects.Found, f.word)
	case e.Until < f.uploadStarted:
		x.report("A17", []int{i}, "file %s is read before it was sent", id)
	case f.removed < e.At:
		x.report("A17", []int{f.removeEvent, i}, "file %s is there again after it was removed", id)
	}
}
