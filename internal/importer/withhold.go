package importer

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"sync"

	"github.com/quorate/quorate/internal/importer/leancloud/source"
	"github.com/quorate/quorate/internal/importer/loader"
	"github.com/quorate/quorate/internal/loss"
	"github.com/quorate/quorate/node/classes"
)

// missingRules knows the classes whose permissions or column rules have not been imported. Their
// rows are left, because a class without rules is open to everybody who has the app key.
type missingRules struct {
	set *source.Set

	mu      sync.Mutex
	refused map[string]string // by class, or "" for all: the report's name of the part with the refused line
	waiting map[string]bool   // classes whose narrower read permissions are not confirmed: see [missingRules.hold]
}

// hold takes the rules that a restore has not applied. Restored rows were private at the source if those
// limit reading. Other narrower rules do not count, so an app that was closed to writes can be restored.
func (m *missingRules) hold(class string, l loader.Loss) {
	rules := strings.Split(l.Columns, ", ")
	if l.Kind < loss.Replaced || !slices.Contains(rules, classes.OpFind) && !slices.Contains(rules, classes.OpGet) {
		return
	}
	m.mu.Lock()
	defer m.mu.Unlock()
	m.waiting[class] = true
}

// refuse records that a line with the rules of a class was left.
func (m *missingRules) refuse(class, file string) {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.refused[class] = file
}

// check returns why the rows of a class are left, or nil.
func (m *missingRules) check(class string) error {
	const left = "the rows of class %s are left, because they could be open to all without the rules in %s, which %s: repair or remove those, and import again"
	if class == classes.PermissionClass {
		return nil
	}
	if file := m.set.UnreadRules(class); file != "" {
		return fmt.Errorf(left, class, file, "cannot be read")
	}
	m.mu.Lock()
	defer m.mu.Unlock()
	if file := cmp.Or(m.refused[class], m.refused[""]); file != "" {
		return fmt.Errorf(left, class, file, "were refused")
	}
	if m.waiting[class] {
		return fmt.Errorf("the rows of class %s are left, because more users could read them here than at the source: import with --confirm-rules", class)
	}
	return nil
}

// hasRules reports whether each line of the sender has the rules of the class that its key names.
func (s *sender) hasRules() bool {
	return s.name == loader.Schemas || s.name == loader.Objects && s.class == classes.PermissionClass
}
