// Command aliasgen keeps released import paths working after their code has moved. For each old package in
// aliases.txt it writes a file of aliases and forwarding functions. Run it from the root of the module:
//
//	go run ./internal/aliasgen
//
// Only programs outside this module may import the old packages. A test checks that this module does not.
package main

import (
	_ "embed"
	"fmt"
	"os"
	"path/filepath"
	"strings"
)

const module = "github.com/quorate/quorate/"

//go:embed aliases.txt
var table string

// alias is one name of an old package.
type alias struct {
	name          string
	pkg, declared string // the package that declares it now, and its name there
}

func main() {
	if err := run(); err != nil {
		fmt.Fprintln(os.Stderr, "aliasgen:", err)
		os.Exit(1) //nolint:forbidigo // this is main
	}
}

func run() error {
	for old, aliases := range parseTable(table) {
		source, err := generate(".", old, aliases)
		if err != nil {
			return fmt.Errorf("%s: %w", old, err)
		}
		if err := os.MkdirAll(old, 0o755); err != nil {
			return err
		}
		if err := os.WriteFile(filepath.Join(old, "deprecated.go"), source, 0o644); err != nil {
			return err
		}
	}
	return nil
}

// parseTable parses aliases.txt, and returns the aliases of each old package. A line has the old package, the new
// package, and a list of names. A name that has changed is written as OLD=NEW.
func parseTable(text string) map[string][]alias {
	packages := map[string][]alias{}
	for line := range strings.Lines(text) {
		words := strings.Fields(line)
		if len(words) < 3 || strings.HasPrefix(line, "#") {
			continue
		}
		for _, word := range words[2:] {
			name, declared, renamed := strings.Cut(word, "=")
			if !renamed {
				declared = name
			}
			packages[words[0]] = append(packages[words[0]], alias{name, words[1], declared})
		}
	}
	return packages
}
