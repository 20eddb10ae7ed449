package main

import (
	"strings"
	"testing"
)

// TestSSORoleIsNoList: a list in one --role would give its last role to a group that does not exist.
func TestSSORoleIsNoList(t *testing.T) {
	t.Setenv("QUORATE_PROFILE", t.TempDir()+"/none.json")
	const refused, accepted = "repeat the flag", "no server is known"
	for role, want := range map[string]string{
		"sre=full,support=read-only":     refused,
		"support=read-only, sre=full":    refused,
		"trust=moderator:tea;sre=full":   refused,
		"cn=sre,ou=groups=full":          accepted,
		"cn=full,ou=groups=read-only":    accepted,
		"cn=full time,ou=hr=moderator:a": accepted,
	} {
		_, _, errs := try(t, "operator", "sso", "set", "--issuer", "https://login.test", "--client-id", "c", "--console-url", "https://chat.test", "--role", role)
		if !strings.Contains(errs, want) {
			t.Errorf("--role %s: %q, want %q", role, errs, want)
		}
	}
}
