package main

import (
	"cmp"
	"fmt"
	"runtime"
	"runtime/debug"
	"strings"

	"github.com/alecthomas/kong"

	"github.com/quorate/quorate/cluster"
	"github.com/quorate/quorate/internal/release"
)

type versionCmd struct {
	JSON bool `name:"json" help:"Print JSON."`
}

// version returns the release number followed by the Git commit, such as 0.3.0+1a2b3c4d5e6f. The commit distinguishes
// builds of one release.
func version() string { return strings.TrimSuffix(release.Version+"+"+commit(), "+") }

// commit returns the abbreviated Git commit, or "" for a build without version control information.
func commit() string {
	info, _ := debug.ReadBuildInfo()
	for _, s := range cmp.Or(info, new(debug.BuildInfo)).Settings {
		if s.Key == "vcs.revision" {
			return s.Value[:min(12, len(s.Value))]
		}
	}
	return ""
}

// versionFlag is the --version flag, which every command accepts.
type versionFlag bool

// BeforeReset is a kong hook that prints the version and exits.
func (versionFlag) BeforeReset(app *kong.Kong, e *env) error {
	defer app.Exit(exitDone)
	return new(versionCmd).Run(e)
}

// Run prints the version.
func (c *versionCmd) Run(e *env) error {
	formats := fmt.Sprintf("1-%d", cluster.FormatLevel)
	if c.JSON {
		return e.printJSON(map[string]string{"version": release.Version, "go": runtime.Version(), "commit": commit(), "formats": formats})
	}
	_, err := fmt.Fprintf(e.stdout, "quorate %s (%s), commit %s, formats %s\n", release.Version, runtime.Version(), cmp.Or(commit(), "unknown"), formats)
	return err
}
