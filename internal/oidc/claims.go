package oidc

import (
	"encoding/json"
	"strings"
)

// Claims are what a provider says about a person.
type Claims map[string]json.RawMessage

// Find returns a claim, or nil. If no claim has the name, dots in it select members of nested objects, as in Keycloak's
// realm_access.roles. The whole name is tried first, because Auth0's custom claims are named by URLs.
func (c Claims) Find(name string) json.RawMessage {
	if value, ok := c[name]; ok {
		return value
	}
	var nested Claims
	if first, rest, ok := strings.Cut(name, "."); ok && json.Unmarshal(c[first], &nested) == nil {
		return nested.Find(rest)
	}
	return nil
}

// Text returns the result of [Claims.Find] if it is a string, and otherwise "".
func (c Claims) Text(name string) (value string) {
	_ = json.Unmarshal(c.Find(name), &value)
	return value
}
