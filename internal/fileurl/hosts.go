package fileurl

import (
	"slices"
	"strings"
)

// providerDomains belong to LeanCloud, or to the object stores that it has used for files.
const providerDomains = "lcfile.com lncld.net clouddn.com qiniudn.com qbox.me s3.amazonaws.com"

// IsProviderHost reports whether a host, in lower case, is one that an app cannot point at the nodes.
func IsProviderHost(host string) bool {
	return slices.ContainsFunc(strings.Fields(providerDomains), func(domain string) bool { return strings.HasSuffix("."+host, "."+domain) })
}

// OwnDomains returns the names in the setting files.domains that can lead to the nodes.
func OwnDomains(setting string) []string {
	return slices.DeleteFunc(strings.Fields(setting), IsProviderHost)
}
