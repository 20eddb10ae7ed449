package main

import (
	"path/filepath"
	"strings"
	"testing"

	"github.com/quorate/quorate/internal/operatorkey"
)

func TestUserLinkWithAnOperatorKey(t *testing.T) {
	path := filepath.Join(t.TempDir(), nodeProfile)
	p := profile{Servers: []string{"https://chat.test"}, App: "app", Key: "app key", MasterKey: "master key"}
	if err := p.storeIn(path); err != nil {
		t.Fatal(err)
	}
	operator, appKey := operatorkey.New(), fileWith(t, "chosen key\n")
	for _, c := range []struct{ operator, keyFile, want string }{
		{"", "", "https://chat.test/chat/#app=app&token="},
		{operator, "", "an operator key cannot sign"},
		{operator, appKey, "token="},
		{"", appKey + ".missing", "QUORATE_KEY_FILE"},
	} {
		setVariables(t, "PROFILE="+path, "OPERATOR_KEY="+c.operator, "KEY_FILE="+c.keyFile)
		if _, out, errs := try(t, "user", "link", "tom"); !strings.Contains(out+errs, c.want) {
			t.Errorf("%+v: %q, %q", c, out, errs)
		}
	}
}
