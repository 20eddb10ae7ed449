package overlay

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path"
	"path/filepath"

	"github.com/quorate/quorate/mutant"
)

// BuildTests builds the tests of packages into dir, with the overlay and the mutants, which do nothing
// until one is chosen. All who use it share one build of Go's own tree, which takes minutes.
//
// After [ErrNoFit] the tests are built too, without the overlay.
func BuildTests(ctx context.Context, dir string, packages ...string) error {
	args := []string{"test", "-c", "-vet=off", "-gcflags=all=-dwarf=false", "-ldflags=-w", "-tags", mutant.Tag, "-o", dir + "/"}
	list, unfit := Write(ctx, dir)
	switch {
	case unfit == nil:
		args = append(args, "-overlay", list)
	case !errors.Is(unfit, ErrNoFit):
		return unfit
	}
	cmd := exec.CommandContext(ctx, "go", append(args, packages...)...)
	cmd.Env = append(os.Environ(), "GOGC=400", "CGO_ENABLED=0") // a call into C gives the processor away, as a system call does
	if out, err := cmd.CombinedOutput(); err != nil {
		return fmt.Errorf("build the tests of %v: %w\n%s", packages, err, out)
	}
	return unfit
}

// Binary is where [BuildTests] has put the tests of a package.
func Binary(dir, pkg string) string { return filepath.Join(dir, path.Base(pkg)+".test") }
