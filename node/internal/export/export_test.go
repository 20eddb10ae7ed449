package export

import (
	"strings"
	"testing"

	"github.com/quorate/quorate/node/internal/erasure"
	"github.com/quorate/quorate/shard/state"
)

func TestEveryErasedClassIsExported(t *testing.T) {
	for _, class := range erasure.Classes() {
		if classRecords[class] == nil {
			t.Errorf("erasure removes objects of %s, but classRecords does not export them", class)
		}
	}
}

func TestReadmeExplainsEverySection(t *testing.T) {
	for _, section := range state.ExportSections() {
		if !strings.Contains(string(readme), "\n"+section+".json ") && section != filesSection {
			t.Errorf("readme.txt lacks %s.json", section)
		}
	}
}

func TestSafeName(t *testing.T) {
	for name, want := range map[string]string{
		"照片 1.jpg": "照片_1.jpg", `../..\a:b`: "_.._a_b", "": "file", "..": "file", "a\u202egpj.exe\x00": "a_gpj.exe_",
		strings.Repeat("x", 300) + ".png": strings.Repeat("x", 56) + ".png",
	} {
		if got := safeName(name); got != want {
			t.Errorf("safeName(%q) = %q, want %q", name, got, want)
		}
	}
}

func FuzzCursor(f *testing.F) {
	f.Add((&cursor{User: "ann", Section: 1, From: []byte("key"), Offset: 7}).encode())
	f.Add((&cursor{User: "ann", Section: 99, From: []byte("k"), Offset: -1}).encode())
	f.Fuzz(func(t *testing.T, after string) {
		if c, err := parseCursor("ann", after); err == nil && (len(c.From) < 2 || c.Offset < 0 || state.ExportSections()[c.Section] == "") {
			t.Errorf("%q gives %+v", after, c)
		}
	})
}
