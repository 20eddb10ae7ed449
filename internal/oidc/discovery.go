package oidc

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strings"
)

// discovery is a provider's document of OpenID Connect Discovery. A list that is nil was left out.
type discovery struct {
	Issuer           string   `json:"issuer"`
	JWKSURL          string   `json:"jwks_uri"`
	AuthorizationURL string   `json:"authorization_endpoint"`
	TokenURL         string   `json:"token_endpoint"`
	UserInfoURL      string   `json:"userinfo_endpoint"`
	Scopes           []string `json:"scopes_supported"`
	AuthMethods      []string `json:"token_endpoint_auth_methods_supported"`
	ChallengeMethods []string `json:"code_challenge_methods_supported"`
}

// discover fetches an issuer's document, and checks what is needed to verify tokens.
func discover(ctx context.Context, client Client, issuer string) (d discovery, _ error) {
	address := strings.TrimSuffix(issuer, "/") + "/.well-known/openid-configuration"
	body, err := get(ctx, client, address)
	if err != nil {
		return d, fmt.Errorf("fetch %s: %w", address, err)
	}
	_ = json.Unmarshal(body, &d) // a member of the wrong type counts as missing
	switch {
	case d.Issuer == "":
		return d, fmt.Errorf("%s is not an OpenID discovery document", address)
	case d.Issuer != issuer:
		return d, fmt.Errorf("the provider's issuer is %.200q, not %q: they must match exactly", d.Issuer, issuer)
	case !d.isSecure(d.JWKSURL):
		return d, fmt.Errorf("the jwks_uri in %s is %.200q, which is not an https URL", address, d.JWKSURL)
	}
	return d, nil
}

// isSecure reports whether an endpoint is protected at least as well as the issuer.
func (d *discovery) isSecure(endpoint string) bool {
	return CheckURL(endpoint) == nil && (!strings.HasPrefix(d.Issuer, "https:") || strings.HasPrefix(endpoint, "https:"))
}

// checkCodeFlow checks what a [RelyingParty] needs.
func (d *discovery) checkCodeFlow() error {
	const insecure = "the provider's %s is %.200q, which is not an https URL"
	switch {
	case !d.isSecure(d.AuthorizationURL):
		return fmt.Errorf(insecure, "authorization_endpoint", d.AuthorizationURL)
	case !d.isSecure(d.TokenURL):
		return fmt.Errorf(insecure, "token_endpoint", d.TokenURL)
	case d.UserInfoURL != "" && !d.isSecure(d.UserInfoURL):
		return fmt.Errorf(insecure, "userinfo_endpoint", d.UserInfoURL)
	case d.ChallengeMethods != nil && !slices.Contains(d.ChallengeMethods, "S256"):
		return errors.New("the provider does not offer PKCE with S256")
	}
	return nil
}
