package cluster

import "slices"

// signingLevel is the format level that introduced signing keys, which sign users' access tokens.
const signingLevel = 9

// addsSigningKey reports whether a command adds a signing key. A node below [signingLevel] cannot apply such a command.
func addsSigningKey(c Command) bool {
	renew, ok := c.(RenewAppKey)
	return ok && renew.Key.Signing
}

// addSigningKey prepends key to the app's signing keys.
func (a *App) addSigningKey(key AppKey) {
	a.SigningKeys = slices.Insert(slices.Clone(a.SigningKeys), 0, key)
}

// withdrawSigningKey removes a signing key. Even the last one may be removed, because the master key can also sign.
func (a *App) withdrawSigningKey(id KeyID) {
	a.SigningKeys = slices.DeleteFunc(slices.Clone(a.SigningKeys), func(k AppKey) bool { return k.Secret.ID() == id })
	if len(a.SigningKeys) == 0 {
		a.SigningKeys = nil // to match a decoded snapshot
	}
}
