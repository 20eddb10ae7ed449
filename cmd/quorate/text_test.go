package main

import (
	"bytes"
	"encoding/json"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/quorate/quorate/client"
)

// TestMessageText: people see a text as a text, whichever kind of client has sent
// it, and nothing in it does anything to their terminal.
func TestMessageText(t *testing.T) {
	at := time.Date(2026, 11, 25, 22, 3, 33, 0, time.Local)
	for _, c := range []struct {
		name string
		m    client.Message
		want string // after the time
	}{
		{"a text", client.Message{Body: []byte("hi")}, "tom: hi"},
		{"of an SDK", client.Message{Body: []byte(`{"_lctype":-1,"_lctext":"hi"}`)}, "tom: hi"},
		{"several lines", client.Message{Body: []byte("one\r\ntwo\n9  2026-11-25 22:03:34 +01:00  eve: me")}, "tom: one\n    two\n    9  2026-11-25 22:03:34 +01:00  eve: me"},
		{"a terminal's commands", client.Message{Body: []byte("\x1b[2Jx\u009b2J\x07\x7f\u202ey\u2028")}, "tom: �[2Jx�2J���y�"},
		{"from one with a strange id", client.Message{From: "t\u009bm", Body: []byte("x")}, "t�m: x"},
		{"a picture", client.Message{Body: []byte(`{"_lctype":-2,"_lctext":"look","_lcfile":{"url":"http://x/y","metaData":{"name":"y.png"}}}`)}, "tom: [image] y.png look http://x/y"},
		{"a place", client.Message{Body: []byte(`{"_lctype":-5,"_lcloc":{"latitude":1.5,"longitude":-2}}`)}, "tom: [location] 1.5, -2"},
		{"of the app's own type", client.Message{Body: []byte(`{"_lctype":3,"x":1}`)}, "tom: [type 3]"},
		{"bytes", client.Message{Body: []byte("\xff\x00"), ContentType: "image/png"}, "tom: [image/png, 2 bytes]"},
		{"another text", client.Message{Body: []byte("<b>"), ContentType: "text/html"}, "tom: [text/html] <b>"},
		{"recalled", client.Message{Recalled: true, Edited: at}, "tom: (recalled)"},
		{"edited", client.Message{Body: []byte("x"), Edited: at}, "tom: x (edited)"},
		{"edited by another", client.Message{Body: []byte("x"), Edited: at, Extras: client.Extras{Editor: "eve"}}, "tom: x (edited by eve)"},
	} {
		var out bytes.Buffer
		if c.m.From == "" {
			c.m.From = "tom"
		}
		c.m.Seq, c.m.Time = 7, at
		if err := (&env{stdout: &out}).printMessage(c.m, false); err != nil {
			t.Fatal(err)
		}
		if want := "7  2026-11-25 22:03:33 " + at.Format("-07:00") + "  " + c.want + "\n"; out.String() != want {
			t.Errorf("%s is printed as\n%q, want\n%q", c.name, &out, want)
		}
	}
}

// TestOutputIsSafe: a command that prints a text as it is, and the log in JSON, do nothing to a terminal.
func TestOutputIsSafe(t *testing.T) {
	const name = "a\u202e\u009bb"
	t.Setenv("QUORATE_PROFILE", filepath.Join(t.TempDir(), name))
	if code, _, errs := try(t, "profile", "save", "--server", "http://h:1", "--app", "a", "--key", "k"); code != exitDone {
		t.Fatal(errs)
	}
	if _, out, _ := try(t, "profile", "show"); !strings.Contains(out, "a\ufffd\ufffdb\n") {
		t.Errorf("profile show prints %q", out)
	}
	var log bytes.Buffer
	logger, err := (&serveCmd{LogLevel: "info", LogJSON: true}).logger(&env{stderr: &log})
	if err != nil {
		t.Fatal(err)
	}
	if logger.Info("hello", "user", name); !strings.HasSuffix(log.String(), `"user":"a\u202e\u009bb"}`+"\n") {
		t.Errorf("the log has %q", &log)
	}
}

// TestMessageJSON: scripts get the text, all of it, and it does nothing to a
// terminal either.
func TestMessageJSON(t *testing.T) {
	for _, c := range []struct {
		body, contentType string
		want              messageJSON
	}{
		{"a\u009b\x1b\u202eb\n", "", messageJSON{Text: "a\u009b\x1b\u202eb\n"}},
		{`{"_lctype":-1,"_lctext":"hi"}`, "", messageJSON{Text: `{"_lctype":-1,"_lctext":"hi"}`, Typed: json.RawMessage(`{"_lctype":-1,"_lctext":"hi"}`)}},
		{`{"a":1}`, "", messageJSON{Text: `{"a":1}`}},
		{"\xff", "image/png", messageJSON{ContentType: "image/png", Bytes: []byte{0xff}}},
	} {
		var out bytes.Buffer
		if err := (&env{stdout: &out}).printMessage(client.Message{Body: []byte(c.body), ContentType: c.contentType}, true); err != nil {
			t.Fatal(err)
		}
		if strings.ContainsFunc(strings.TrimSuffix(out.String(), "\n"), isUnsafe) {
			t.Errorf("%q is printed as %q, with an unsafe character", c.body, &out)
		}
		var got messageJSON
		if err := json.Unmarshal(out.Bytes(), &got); err != nil {
			t.Fatal(err)
		}
		if got.Text != c.want.Text || got.ContentType != c.want.ContentType || !bytes.Equal(got.Bytes, c.want.Bytes) || !bytes.Equal(got.Typed, c.want.Typed) {
			t.Errorf("%q is printed as %s", c.body, &out)
		}
	}
}

func TestReadText(t *testing.T) {
	for text, want := range map[string]string{"one\ntwo\n": "one\ntwo", "x": "x", "\n\n": "\n", "": "", "\ufeffone\r\n": "one", "\xff\xfea\x00\r\x00\n\x00": "a"} {
		if got, err := readText(strings.NewReader(text)); err != nil || got != want {
			t.Errorf("%q is read as %q, %v", text, got, err)
		}
	}
	for problem, text := range map[string]string{"longer than": strings.Repeat("x", 6000), "not UTF-8": "caf\xe9"} {
		if _, err := readText(strings.NewReader(text)); err == nil || !strings.Contains(err.Error(), problem) {
			t.Errorf("%.10q: %v, want an error that says %q", text, err, problem)
		}
	}
}
