package main

import (
	"archive/zip"
	"errors"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"testing"

	"github.com/quorate/quorate/client"
)

func TestExportArchiveIsWholeOrAbsent(t *testing.T) {
	pages := map[string]client.ExportPage{
		"":  {Pieces: []client.ExportPiece{{Path: "a.json", Data: []byte("[1")}}, Records: 1, Next: "2"},
		"2": {Next: "3"},
		"3": {Pieces: []client.ExportPiece{{Path: "a.json", Data: []byte("]")}, {Path: "files/1-empty"}}, Records: 1},
	}
	dir, errLost := t.TempDir(), errors.New("the cluster is gone")
	out := filepath.Join(dir, "ann.zip")
	export := func(failAt string) (summary exportSummary, _ error) {
		err := createAtomically(out, func(w io.Writer) error {
			return writeExport(w, &summary, func(after string) (client.ExportPage, error) {
				if _, err := os.Stat(out); err == nil {
					t.Error("the archive has its name before it is complete")
				}
				if after == failAt {
					return client.ExportPage{}, errLost
				}
				return pages[after], nil
			})
		})
		return summary, err
	}
	_, err := export("3")
	if left, _ := os.ReadDir(dir); !errors.Is(err, errLost) || len(left) > 0 {
		t.Fatalf("an interrupted export gives %v, and leaves %v", err, left)
	}

	if err := os.WriteFile(out+".partial", []byte("of a killed process"), 0o644); err != nil {
		t.Fatal(err)
	}
	summary, err := export("never")
	left, _ := os.ReadDir(dir)
	if err != nil || summary.Records != 2 || len(left) != 1 {
		t.Fatalf("got %+v, %v, and the files %v", summary, err, left)
	}
	if info, _ := left[0].Info(); info.Mode().Perm() != 0o600 {
		t.Errorf("the archive has the mode %v", info.Mode())
	}
	archive, err := zip.OpenReader(out)
	if err != nil {
		t.Fatal(err)
	}
	defer archive.Close()
	if text, err := fs.ReadFile(archive, "a.json"); string(text) != "[1]" || len(archive.File) != 2 {
		t.Errorf("a.json is %q, %v, among %d files", text, err, len(archive.File))
	}
}
