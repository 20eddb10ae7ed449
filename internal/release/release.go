// Package release holds the version of Quorate. Scripts read it from this file, and a test checks
// that the changelog, the Helm chart and the npm and Maven packages agree with it.
package release

// Version is the number of this release.
const Version = "0.6.0"
