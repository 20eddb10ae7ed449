package main

import (
	"context"
	"fmt"
	"maps"
	"os/exec"
	"slices"
	"strings"
)

// cleanCommit returns the last commit that changed a file outside outputs. Committing the outputs therefore does not
// make them outdated. It fails if any other file has uncommitted changes.
func cleanCommit(ctx context.Context, outputs ...string) (string, error) {
	git := func(args ...string) (string, error) { return output(exec.CommandContext(ctx, "git", args...)) }
	root, err := git("rev-parse", "--show-toplevel")
	if err != nil {
		return "", err
	}
	paths := []string{"--", root}
	for _, path := range outputs {
		if inside, ok := strings.CutPrefix(path, root+"/"); ok {
			paths = append(paths, ":(top,exclude)"+inside)
		}
	}
	changes, err := git(append([]string{"status", "--porcelain", "--untracked-files=normal"}, paths...)...)
	if err != nil {
		return "", err
	}
	if changes != "" {
		return "", fmt.Errorf("the figures must be of a clean commit, so commit or remove these changes:\n%s", changes)
	}
	return git(append([]string{"log", "-1", "--abbrev=12", "--format=%h"}, paths...)...)
}

// builtFromHead fails unless the quorate program was built from the commit that is checked out.
func builtFromHead(ctx context.Context, exe string) error {
	head, err := output(exec.CommandContext(ctx, "git", "rev-parse", "HEAD"))
	if err != nil {
		return err
	}
	version, err := output(exec.CommandContext(ctx, exe, "--version"))
	if err == nil && !strings.Contains(version, "commit "+head[:12]) {
		err = fmt.Errorf("%s is not of commit %s, so run \"make performance\": %s", exe, head[:12], version)
	}
	return err
}

// commit returns the commit of all records. It fails if they differ, or if one has none.
func (b *recordStore) commit() (string, error) {
	steps := map[string][]string{}
	for _, name := range slices.Sorted(maps.Keys(b.records)) {
		commitID := b.records[name].Commit
		steps[commitID] = append(steps[commitID], name)
	}
	if all := slices.Collect(maps.Keys(steps)); len(all) == 1 && all[0] != "" {
		return all[0], nil
	}
	return "", fmt.Errorf("the reports in %s are not of one commit, so run \"make performance\": %q", b.dir, steps)
}
