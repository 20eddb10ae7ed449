package fileurl

import (
	"slices"
	"strings"
)

// providerDomains belong to LeanCloud, or to the object stores that it has used for files.
const providerDomains = "lcfile.com lncld.net clouddn.com qiniudn.com qbox.me"

// IsProviderHost reports whether a lowercase host name has served files for LeanCloud. An app cannot point such a name
// at its own nodes.
func IsProviderHost(host string) bool {
	if host == "s3.amazonaws.com" { // LeanCloud names its buckets in the path; a subdomain is somebody else's bucket
		return true
	}
	return slices.ContainsFunc(strings.Fields(providerDomains), func(domain string) bool { return strings.HasSuffix("."+host, "."+domain) })
}

// OwnDomains returns the names in the setting files.domains that can lead to the nodes.
func OwnDomains(setting string) []string {
	return slices.DeleteFunc(strings.Fields(setting), IsProviderHost)
}
