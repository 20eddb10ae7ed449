// Package objectacl compares the ACLs of LeanCloud objects. It does not resolve roles, so a user and
// one of their roles count as different holders.
package objectacl

import (
	"encoding/json"
	"maps"
)

const everybody = "*"

// ACL holds rights by "*", user id or "role:NAME".
type ACL map[string]map[string]bool

// Granted returns the rights that an ACL gives, without those that are false or that everybody has.
// What cannot be read grants nothing.
func Granted(value json.RawMessage) ACL {
	var stated map[string]map[string]any
	_ = json.Unmarshal(value, &stated)
	all := ACL{}
	for who, rights := range stated {
		for right, value := range rights {
			if value == true && (who == everybody || stated[everybody][right] != true) {
				all.Grant(who, right)
			}
		}
	}
	return all
}

// Grant adds a right.
func (a ACL) Grant(who, right string) {
	if a[who] == nil {
		a[who] = map[string]bool{}
	}
	a[who][right] = true
}

func (a ACL) gives(who, right string) bool { return a[who][right] || a[everybody][right] }

// Intersect returns the rights that both ACLs grant.
func (a ACL) Intersect(b ACL) ACL {
	both := ACL{}
	for _, one := range []ACL{a, b} {
		for who, rights := range one {
			for right := range rights {
				if a.gives(who, right) && b.gives(who, right) {
					both.Grant(who, right)
				}
			}
		}
	}
	return both
}

// Equal compares results of Granted or Intersect.
func (a ACL) Equal(b ACL) bool { return maps.EqualFunc(a, b, maps.Equal) }

// Widens reports whether after grants a right that before does not.
func Widens(before, after json.RawMessage) bool {
	had := Granted(before)
	for who, rights := range Granted(after) {
		for right := range rights {
			if !had.gives(who, right) {
				return true
			}
		}
	}
	return false
}
