// Command apicheck fails if the working tree breaks the exported Go API of a
// release, or extends it without a reason. "make api" runs it:
//
//	apicheck ROOT COMMIT...
//
// It compares every importable package of each commit with the same package in
// ROOT, using golang.org/x/exp/apidiff. If known/COMMIT.txt exists, it must
// list exactly the names that are incompatible with that commit.
// The first commit is the newest release, and added.txt must list exactly the
// names that are new since then.
//
// Nothing is compiled: only declarations are type-checked, and those of libraries
// only once. This is a module of its own, to keep apidiff out of the dependencies
// of Quorate.
package main

import (
	"archive/zip"
	"bytes"
	"context"
	"embed"
	"errors"
	"fmt"
	"go/token"
	"go/types"
	"io"
	"io/fs"
	"os"
	"os/exec"
	"runtime/debug"
)

//go:embed known
var knownLists embed.FS

//go:embed added.txt
var addedList string

func main() {
	if len(os.Args) < 3 {
		fmt.Fprintln(os.Stderr, "usage: apicheck ROOT COMMIT...")
		os.Exit(2)
	}
	debug.SetGCPercent(400) // most of the heap stays in use until the end
	debug.SetMemoryLimit(1 << 30)

	// apidiff prints a debug message to os.Stdout when it has two findings for one field.
	stdout := os.Stdout
	os.Stdout = nil

	if err := run(context.Background(), stdout, os.Args[1], os.Args[2:]); err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}

func run(ctx context.Context, stdout io.Writer, root string, commits []string) error {
	fset := token.NewFileSet()
	current, err := parseTree(fset, os.DirFS(root))
	if err != nil {
		return err
	}
	releases, imports := make([]*source, len(commits)), current.libraries()
	for i, commit := range commits {
		if releases[i], err = parseRelease(ctx, fset, root, commit); err != nil {
			return fmt.Errorf("read release %s: %w", commit, err)
		}
		imports = append(imports, releases[i].libraries()...)
	}
	libraries, err := checkLibraries(ctx, fset, root, imports)
	if err != nil {
		return err
	}
	var failures error
	for i, commit := range commits {
		if err := checkRelease(commit, i == 0, releases[i], current, libraries); err != nil {
			failures = errors.Join(failures, fmt.Errorf("API of release %s: %w", commit, err))
			continue
		}
		fmt.Fprintf(stdout, "API of release %s: ok\n", commit)
	}
	return failures
}

func parseRelease(ctx context.Context, fset *token.FileSet, root, commit string) (*source, error) {
	archive, err := output(ctx, root, "git", "archive", "--format=zip", "-0", commit, "*.go", "*go.mod", ":!*_test.go")
	if err != nil {
		return nil, fmt.Errorf("the check needs the git history (in a shallow clone: git fetch --unshallow): %w", err)
	}
	release, err := zip.NewReader(bytes.NewReader(archive), int64(len(archive)))
	if err != nil {
		return nil, err
	}
	return parseTree(fset, release)
}

func checkRelease(commit string, newest bool, release, current *source, libraries types.Importer) error {
	diff, err := compareTrees(release, current, libraries)
	if err != nil {
		return err
	}
	known, err := knownLists.ReadFile("known/" + commit + ".txt")
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	err = matchKnown(diff.broken, string(known))
	if newest {
		err = errors.Join(err, matchAdded(diff.added, addedList))
	}
	return err
}

// output runs a command in dir and returns its standard output.
func output(ctx context.Context, dir, name string, args ...string) ([]byte, error) {
	var stderr bytes.Buffer
	cmd := exec.CommandContext(ctx, name, args...)
	cmd.Dir, cmd.Stderr = dir, &stderr
	cmd.Env = append(cmd.Environ(), "CGO_ENABLED=0") // go list then names only plain Go files
	out, err := cmd.Output()
	if err != nil {
		return nil, fmt.Errorf("%s %s: %w: %s", name, args[0], err, bytes.TrimSpace(stderr.Bytes()))
	}
	return out, nil
}
