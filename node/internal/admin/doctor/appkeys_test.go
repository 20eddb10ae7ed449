package doctor

import (
	"encoding/json"
	"strings"
	"testing"

	"github.com/quorate/quorate/cluster"
)

func TestKeyFindings(t *testing.T) {
	for _, row := range [][2]string{
		{`{}`, ""},
		{`{"leanmessage.enabled":"on"}`, "logins keys"},
		{`{"leanmessage.rest.open":"on"}`, "keys"},
		{`{"files.domains":"files.example.org"}`, "keys"},
		{`{"leanmessage.enabled":"on","key.public":"on"}`, "logins"},
		{`{"leanmessage.enabled":"on","leanmessage.sign.login":"on"}`, ""},
	} {
		settings, want := row[0], row[1]
		app := cluster.App{ID: "tea"}
		if err := json.Unmarshal([]byte(settings), &app.Settings); err != nil {
			t.Fatal(err)
		}
		var got []string
		for _, f := range keyFindings([]cluster.App{app}) {
			got = append(got, f.Check)
		}
		if strings.Join(got, " ") != want {
			t.Errorf("%s: warnings %q, want %q", settings, got, want)
		}
	}
}
