package main

import (
	"errors"
	"fmt"
	"net/url"

	"github.com/quorate/quorate/wire"
)

// staleProfileHint returns advice if the cluster refused a key from a profile (the file with the default servers and
// keys) that "quorate up" wrote. That profile is not updated when keys change. For any other error it returns "".
func staleProfileHint(err error) string {
	refused, ok := errors.AsType[*refusedError](err)
	badKey := ok && (refused.wrongKey || refused.notOperator) || wire.CodeOf(err) == wire.CodeUnauthenticated
	if !badKey || hasVariable("QUORATE_MASTER_KEY") || hasVariable("QUORATE_OPERATOR_KEY") {
		return ""
	}
	p, _ := loadProfile() // without a profile, there is no hint
	public, err := url.Parse(p.PublicURL)
	if err != nil || public.Host == "" {
		return ""
	}
	return fmt.Sprintf(`If a key was revoked or the operator app has changed, this server's profile is stale. Repeat "sudo quorate up --domain %s" to update it.`, public.Hostname())
}
