package state

import (
	"fmt"
	"testing"

	"github.com/quorate/quorate/shard/kernel"
	"github.com/quorate/quorate/wire"
)

// reportedFiles is a message in "tea" with an upload, and a merged file that contains another.
type reportedFiles struct {
	*world

	sent kernel.Result
}

func newReportedFiles(t *testing.T) reportedFiles {
	w := newWorld(t, 1)
	w.level = kernel.MaxLevel
	w.done("ann", &CreateConversation{ID: "tea", Preset: PresetBasic, Members: []wire.UserID{"bob"}})
	w.merge("ann", "merged", "", "x")
	w.done("ann", &BeginUpload{FileRef: FileRef{"tea", "photo"}})
	w.done("ann", &BeginCopy{BeginUpload{FileRef: FileRef{"tea", "inner"}}, FileCopy{Within: "merged"}})
	for _, id := range []string{"photo", "inner"} {
		w.done("ann", &FinishUpload{FileRef: FileRef{"tea", id}})
	}
	return reportedFiles{w, w.done("ann", &SendMessage{Conversation: "tea", Body: []byte("photo merged"), Files: []string{"photo", "merged"}})}
}

func (r reportedFiles) hold(report string) *HoldFiles {
	return &HoldFiles{Conversation: "tea", Report: report, IDs: []string{"photo", "merged"}, Seq: r.sent.Seq}
}

// expect compares how many of the three files the app and a member can read, and how many are to be dropped.
func (r reportedFiles) expect(when, want string) {
	r.t.Helper()
	files, ids, got := r.shards[0].Files, []string{"photo", "inner"}, map[string]int{}
	evidence, _ := files.Evidence(worldApp, "tea", ids, 0)
	shown, _ := files.Get(Reader{worldApp, "tea", "bob"}, ids, 0)
	for user, found := range map[wire.UserID][]*File{"": evidence, "bob": shown} {
		copies, _, _ := files.Merged(Reader{worldApp, "tea", user}, "merged", 0, 10)
		got[string(user)] = len(copies)
		for _, file := range found {
			if file != nil {
				got[string(user)]++
			}
		}
	}
	if err := files.EachOrphan(r.stamp, func(FileRow) bool { got["orphans"]++; return true }); err != nil {
		r.t.Fatal(err)
	}
	if got := fmt.Sprintf("app %d, member %d, orphans %d", got[""], got["bob"], got["orphans"]); got != want {
		r.t.Errorf("%s: %s, want %s", when, got, want)
	}
}

func TestHoldsKeepFiles(t *testing.T) {
	for name, loss := range map[string]func(wire.MessageID) kernel.Command{
		"recall": func(id wire.MessageID) kernel.Command { return &RecallMessage{Conversation: "tea", ID: id} },
		"edit": func(id wire.MessageID) kernel.Command {
			return &EditMessage{Conversation: "tea", ID: id, Body: []byte("none")}
		},
		"delete":  func(id wire.MessageID) kernel.Command { return &DeleteMessage{Conversation: "tea", ID: id} },
		"trim":    func(wire.MessageID) kernel.Command { return &Trim{Conversation: "tea", Upto: 1} },
		"destroy": func(wire.MessageID) kernel.Command { return &DestroyConversation{ID: "tea"} },
	} {
		t.Run(name, func(t *testing.T) {
			r := newReportedFiles(t)
			r.done("", r.hold("first"))
			r.done("", r.hold("second"))
			r.expect("with the message", "app 3, member 3, orphans 0")
			r.done("", loss(r.sent.MessageID))
			for _, id := range []string{"photo", "merged", "inner"} {
				r.done("", &DropFile{FileRef{"tea", id}, DropIfOrphaned})
			}
			for _, report := range []string{"first", "second"} {
				r.expect("before the release of the "+report, "app 3, member 0, orphans 0")
				release := r.hold(report)
				release.Release = true
				r.done("", release)
			}
			r.expect("after both releases", "app 0, member 0, orphans 3")
		})
	}
}

func TestHoldLimits(t *testing.T) {
	r := newReportedFiles(t)
	if got := r.do("bob", r.hold("own")).Refusal; got != kernel.Forbidden {
		t.Errorf("a user's hold: %v", got)
	}
	r.done("", &RecallMessage{Conversation: "tea", ID: r.sent.MessageID})
	other := r.hold("other")
	other.Seq++
	r.done("", other)
	r.expect("held for another message", "app 0, member 0, orphans 3")
	r.done("", r.hold("late"))
	r.expect("held just after the recall", "app 3, member 0, orphans 0")
	r.done("", &DropFile{FileRef{"tea", "merged"}, DropAlways})
	r.expect("after an erasure of the merged file", "app 1, member 0, orphans 2")
	r.done("", &DropFile{FileRef{"tea", "merged"}, DropRow})
	var holds []Hold
	err := r.shards[0].Files.EachHeldOrphan(r.stamp, func(h Hold) bool { holds = append(holds, h); return true })
	if want := (Hold{worldApp, FileRef{"tea", "photo"}, "late"}); err != nil || len(holds) != 1 || holds[0] != want {
		t.Errorf("the holds are %v, %v; want %v", holds, err, want)
	}
}
