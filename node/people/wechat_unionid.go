package people

import (
	"encoding/json"
	"maps"
	"strings"

	"github.com/quorate/quorate/node/data"
)

// A platform gives a user a different id in each app, plus one id that those apps share: the unionid.

// unionOf returns the authData key under which LeanCloud stores a platform's unionid.
func unionOf(platform string) string { return "_" + platform + "_unionid" }

// isUnionPath reports whether a column path holds the digest of a unionid.
func isUnionPath(path string) bool { return strings.HasPrefix(path, columnAuthDigests+"._") }

// union holds the unionid fields of a login.
type union struct {
	platform, id    string // both are empty if the login is not by unionid
	main, secondary bool   // main_account is explicitly true, or explicitly false
}

func (l *login) union() union {
	var i loginFields
	var flags map[string]json.RawMessage
	if json.Unmarshal(l.data, &i) != nil || json.Unmarshal(l.data, &flags) != nil || i["unionid"] == "" || !platformPattern.MatchString(string(i["platform"])) {
		return union{}
	}
	main := strings.Trim(string(flags["main_account"]), `"`) // SDKs send booleans, strings and numbers
	return union{string(i["platform"]), string(i["unionid"]), main == "true" || main == "1", main == "false" || main == "0"}
}

func (u union) path() string   { return columnAuthDigests + "." + unionOf(u.platform) }
func (u union) digest() string { return digest(unionOf(u.platform), u.id) }

// secret returns the name of the authData secret that marks the main account.
func (u union) secret() string { return secretAuthData + "." + unionOf(u.platform) }

// dropUnusedUnionIDs removes the unionids that none of the account's logins will have once the draft is saved. Users
// cannot see these entries, so they could not remove them.
func (d *draft) dropUnusedUnionIDs(o *data.Object) {
	had, logins := d.remainingLogins(o)
	var all map[string]json.RawMessage
	_ = json.Unmarshal(o.Columns[columnAuthDigests], &all) // may be absent
	for platform := range all {
		path := columnAuthDigests + "." + platform
		if !isUnionPath(path) || d.has(path) || had[path] && logins+len(d.logins) > 0 && !d.unlinks(o, platform) {
			continue
		}
		d.remove(path)
		if name := secretAuthData + "." + platform; o.Secrets[name] != nil { // LeanCloud stores it in authData, next to the logins
			d.secrets[name] = json.RawMessage("null")
		}
	}
}

// unlinks reports whether the draft removes a main account's last login that has a certain unionid. Entry is that
// unionid's authData key, such as _weixin_unionid.
func (d *draft) unlinks(o *data.Object, entry string) bool {
	idIn := func(value json.RawMessage, name string) stringOrNumber {
		var i loginFields
		_ = json.Unmarshal(value, &i) // a missing login has no fields
		return i[name]
	}
	id := idIn(o.Secrets[secretAuthData+"."+entry], "uid")
	has := func(secrets map[string]json.RawMessage) bool {
		for name, value := range secrets {
			if strings.HasPrefix(name, secretAuthData+".") && idIn(value, "unionid") == id {
				return true
			}
		}
		return false
	}
	after := map[string]json.RawMessage{}
	maps.Copy(after, o.Secrets)
	maps.Copy(after, d.secrets)
	return id != "" && has(o.Secrets) && !has(after)
}

// remainingLogins returns the digest paths of the stored logins that the draft keeps. It also counts those logins,
// except anonymous and unionid entries.
func (d *draft) remainingLogins(o *data.Object) (had map[string]bool, logins int) {
	had = map[string]bool{}
	for name, value := range o.Secrets {
		platform, ok := strings.CutPrefix(name, secretAuthData+".")
		if !ok {
			continue
		}
		l, path := login{platform: platform, data: value}, columnAuthDigests+"."+platform
		digests, err := l.digests()
		if err != nil || d.has(path) && (digests[path] == "" || d.textAt(path) != digests[path]) {
			continue // the draft unlinks it or replaces its id
		}
		if platform != anonymous && !isUnionPath(path) {
			logins++
		}
		for path := range digests {
			had[path] = true
		}
	}
	return had, logins
}
