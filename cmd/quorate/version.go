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

// version is the release with the commit, as in 0.3.0+1a2b3c4d5e6f, which tells two builds of a release apart.
func version() string { return strings.TrimSuffix(release.Version+"+"+commit(), "+") }

// commit is empty for a program that was built without git.
func commit() string {
	info, _ := debug.ReadBuildInfo()
	for _, s := range cmp.Or(info, new(debug.BuildInfo)).Settings {
		if s.Key == "vcs.revision" {
			return s.Value[:min(12, len(s.Value))]
		}
	}
	return ""
}

// versionFlag is --version, wherever it stands.
type versionFlag bool

// BeforeReset prints the version, and ends the program.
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
