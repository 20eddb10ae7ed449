package leancloud

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"sync"
	"time"
)

const (
	sayEvery = 10 * time.Second

	// tellingPart of a part has to be there before it tells how long the rest takes: messages
	// are counted by their times, and do not come evenly.
	tellingPart = 0.01
)

// meter knows how far the parts are that are being fetched, and says it now and then.
type meter struct {
	now func() time.Time
	say func(format string, args ...any)

	mu    sync.Mutex
	parts map[string]*pace
	said  time.Time
}

// pace is how fast a part goes.
type pace struct {
	began time.Time
	lines int64   // that are there
	from  float64 // how much of it was there then, 0 to 1
	done  float64 // and is now
}

// at notes how much of a part is there: lines, and their part of all, 0 to 1.
func (m *meter) at(name string, lines int64, done float64) {
	m.mu.Lock()
	defer m.mu.Unlock()
	now := m.now()
	if m.parts == nil {
		m.parts, m.said = map[string]*pace{}, now
	}
	if m.parts[name] == nil {
		m.parts[name] = &pace{began: now, from: done}
	}
	m.parts[name].lines, m.parts[name].done = lines, done
	if now.Sub(m.said) >= sayEvery {
		m.said = now
		m.say("%s", m.text(now))
	}
}

func (m *meter) ended(name string) {
	m.mu.Lock()
	defer m.mu.Unlock()
	delete(m.parts, name)
}

// text says how far each part is, and when the last of them will be there.
func (m *meter) text(now time.Time) string {
	var all []string
	var left time.Duration
	for _, name := range slices.Sorted(maps.Keys(m.parts)) {
		p := m.parts[name]
		all = append(all, fmt.Sprintf("%s %d (%.0f%%)", name, p.lines, 100*p.done))
		if p.done-p.from >= tellingPart {
			left = max(left, time.Duration(float64(now.Sub(p.began))*(1-p.done)/(p.done-p.from)))
		}
	}
	text := strings.Join(all, ", ")
	if left > 0 {
		text += fmt.Sprintf("; about %v left for these", left.Round(time.Second))
	}
	return text
}
