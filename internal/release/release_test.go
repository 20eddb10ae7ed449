package release

import (
	"os"
	"path/filepath"
	"regexp"
	"testing"
)

func TestOneVersion(t *testing.T) {
	const number = `(\d+\.\d+\.\d+(?:-SNAPSHOT)?)`
	// Commands in the docs name the packages' files.
	const packed = `\bquorate(?:_|:|-client-|-react-)` + number
	for _, place := range []struct{ files, pattern string }{
		{"CHANGELOG.md", `(?s)\A.*?\n## ` + number},
		{"deploy/helm/*/Chart.yaml", `(?m)^(?:version|appVersion): "?` + number},
		{"deploy/compose.yaml", packed},
		{"web/*/package.json", `"(?:version|@quorate/\w+)": "[~^]?` + number},
		{"web/package-lock.json", `"name": "@quorate/\w+",\s*"version": "` + number},
		{"kotlin/pom.xml", `(?s)\A.*?<version>` + number},
		{"docs/*/*.md", packed},
	} {
		paths, err := filepath.Glob(filepath.Join("../..", place.files))
		if err != nil {
			t.Fatal(err)
		}
		found := false
		for _, path := range paths {
			text, err := os.ReadFile(path)
			if err != nil {
				t.Fatal(err)
			}
			for _, match := range regexp.MustCompile(place.pattern).FindAllSubmatch(text, -1) {
				if found = true; string(match[1]) != Version {
					t.Errorf("%s has version %s, want %s", path, match[1], Version)
				}
			}
		}
		if !found {
			t.Errorf("no version in %s", place.files)
		}
	}
}
